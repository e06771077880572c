#ifndef TESTS_BADDAYS_IMAGE_H
#define TESTS_BADDAYS_IMAGE_H

#include "tests/sweep/fake.h"

/* The content of a disk, as the hashes of its chunks. */

enum { IMAGE_CHUNKS = 48 }; /* three segments of a backup */

struct image {
	uint64_t chunks[IMAGE_CHUNKS];
};

struct image image_of(const struct fake_file *f);
/* What the guest has written, whatever has decayed since. */
struct image image_as_written(struct image i);
/* In how many chunks they differ. */
int image_distance(struct image a, struct image b);
bool image_same(struct image a, struct image b);

/* As fake_decay. */
void image_decay(const struct fake_file *f, int chunk);

#endif
