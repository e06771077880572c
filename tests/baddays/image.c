/* See image.h. No two decays give the same bytes, so each can be traced back.
 */
#include "tests/baddays/image.h"

#include <assert.h>

enum { DECAYS = 256 };

static struct {
	uint64_t before, after;
} decays[DECAYS];
static size_t ndecays;

struct image
image_of(const struct fake_file *f)
{
	struct image i;

	for (int k = 0; k < IMAGE_CHUNKS; k++)
		i.chunks[k] = fake_chunk_hash(f, k);
	return i;
}

struct image
image_as_written(struct image i)
{
	for (size_t d = ndecays; d-- > 0;)
		for (int k = 0; k < IMAGE_CHUNKS; k++)
			if (i.chunks[k] == decays[d].after)
				i.chunks[k] = decays[d].before;
	return i;
}

int
image_distance(struct image a, struct image b)
{
	int n = 0;

	for (int k = 0; k < IMAGE_CHUNKS; k++)
		n += a.chunks[k] != b.chunks[k];
	return n;
}

bool
image_same(struct image a, struct image b)
{
	return image_distance(a, b) == 0;
}

void
image_decay(const struct fake_file *f, int chunk)
{
	assert(ndecays < DECAYS);
	decays[ndecays].before = fake_chunk_hash(f, chunk);
	fake_decay(f, chunk);
	decays[ndecays++].after = fake_chunk_hash(f, chunk);
}
