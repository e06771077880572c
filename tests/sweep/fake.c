/* The fake hosts' files. A content never changes once it is written, so a trial
 * needs only the tables back. */
#include "tests/sweep/fake.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "core/base/hash.h"

enum { WORDS = FAKE_CHUNK / 8 };

/* The first is all zeros. */
static struct content {
	uint64_t data[WORDS];
} * contents;

struct fake_world *fake;

void
fake_init(void *(*map_shared)(size_t bytes))
{
	contents = map_shared(FAKE_CONTENTS * sizeof *contents);
}

void
fake_reset(void)
{
	static const char *const names[] = { "alpha", "beta", "gamma" };

	fake = sweep_shared(sizeof *fake);
	fake->nchunks = fake->ncontents = 1;
	for (size_t i = 0; i < FAKE_HOSTS; i++)
		fake->hosts[i] =
		    (struct fake_host){ names[i], .sector = 512, .fill = 1 };
}

int
fake_run(const struct sweep_call *c)
{
	static const struct sweep_fake *const tables[] = {
		fake_volume_ops,
		fake_domain_ops,
		fake_record_ops,
		fake_data_ops,
	};

	for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++)
		for (const struct sweep_fake *f = tables[i]; f->name != NULL;
		     f++)
			if (strcmp(f->name, c->words[0]) == 0)
				return f->run(c);
	sweep_fail("no fake for %s", c->words[0]);
	return 1;
}

int
fake_die(const struct sweep_call *c, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vfprintf(c->err, fmt, ap);
	va_end(ap);
	fputc('\n', c->err);
	return 1;
}

struct fake_host *
fake_host(const char *name)
{
	for (size_t i = 0; i < FAKE_HOSTS; i++)
		if (strcmp(fake->hosts[i].name, name) == 0)
			return &fake->hosts[i];
	abort();
}

/* --- Names --- */

struct fake_file *
fake_match(const char *host, const char *pattern)
{
	struct fake_file *last = NULL;

	FOR_EACH_FAKE (f, host)
		if (fnmatch(pattern, f->path, 0) == 0 &&
		    (last == NULL || strcmp(f->path, last->path) > 0))
			last = f;
	return last;
}

size_t
fake_count(const char *host, const char *pattern)
{
	size_t n = 0;

	FOR_EACH_FAKE (f, host)
		n += fnmatch(pattern, f->path, 0) == 0;
	return n;
}

struct fake_file *
fake_find(const char *host, const char *path)
{
	FOR_EACH_FAKE (f, host)
		if (strcmp(f->path, path) == 0)
			return f;
	return NULL;
}

struct fake_file *
fake_create(const char *host, const char *path, int64_t bytes)
{
	struct fake_file *f = fake_find("", "");

	if (f == NULL || bytes > FAKE_CHUNKS * FAKE_CHUNK)
		abort();
	*f = (struct fake_file){ .id = ++fake->ids, .bytes = bytes };
	snprintf(f->host, sizeof f->host, "%s", host);
	fake_rename(f, path);
	return f;
}

struct fake_file *
fake_snapshot(const struct fake_file *of, const char *path)
{
	struct fake_file *f = fake_create(of->host, path, of->bytes);

	memcpy(f->chunks, of->chunks, sizeof f->chunks);
	f->origin = of->id;
	f->thick = of->thick;
	return f;
}

void
fake_rename(struct fake_file *f, const char *path)
{
	snprintf(f->path, sizeof f->path, "%s", path);
}

void
fake_remove(struct fake_file *f)
{
	if (f != NULL)
		memset(f, 0, sizeof *f);
}

/* --- Contents --- */

static uint16_t
take_place(unsigned *used, unsigned places)
{
	unsigned i = __atomic_fetch_add(used, 1, __ATOMIC_RELAXED);

	if (i >= places)
		abort();
	return (uint16_t)i;
}

static uint16_t
new_chunk(uint16_t content)
{
	uint16_t i = take_place(&fake->nchunks, FAKE_POOL);

	fake->content_of[i] = content;
	return i;
}

/* Another process finds a content by its hash, so that is set last. */
static uint16_t
content_with(const struct content *bytes)
{
	uint64_t hash;
	uint16_t i;

	if (memcmp(bytes, contents, sizeof *bytes) == 0)
		return 0;
	hash = XXH3_64bits(bytes, sizeof *bytes);
	for (unsigned k = 1; k < fake->ncontents; k++)
		if (fake->hashes[k] == hash)
			return (uint16_t)k;
	i = take_place(&fake->ncontents, FAKE_CONTENTS);
	contents[i] = *bytes;
	__atomic_store_n(&fake->hashes[i], hash, __ATOMIC_RELEASE);
	return i;
}

/* Every word differs from that of any other scribble. */
static uint16_t
scribbled_content(void)
{
	uint16_t i = take_place(&fake->ncontents, FAKE_CONTENTS);

	for (uint64_t k = 0; k < WORDS; k++)
		contents[i].data[k] =
		    (k << 16 | i) * UINT64_C(0x9e3779b97f4a7c15);
	fake->hashes[i] = XXH3_64bits(&contents[i], sizeof *contents);
	return i;
}

static uint16_t
scribbled_chunk(void)
{
	return new_chunk(scribbled_content());
}

static uint16_t
content_at(const struct fake_file *f, int64_t chunk)
{
	return fake->content_of[f->chunks[chunk]];
}

static bool
has_double_chunks(const struct fake_file *f)
{
	return fake_host(f->host)->unzeroed && !f->thick &&
	    strncmp(f->path, "/dev/", 5) == 0;
}

static void
map_chunk(struct fake_file *f, int at, uint16_t chunk)
{
	if (has_double_chunks(f) && f->chunks[at ^ 1] == 0)
		f->chunks[at ^ 1] = scribbled_chunk();
	f->chunks[at] = chunk;
}

void
fake_read(const struct fake_file *f, int64_t at, void *data, size_t n)
{
	for (size_t part; n > 0; n -= part, at += (int64_t)part) {
		const struct content *c =
		    &contents[content_at(f, at / FAKE_CHUNK)];
		size_t skip = (size_t)(at % FAKE_CHUNK);

		part = n < FAKE_CHUNK - skip ? n : FAKE_CHUNK - skip;
		memcpy(data, (const char *)c->data + skip, part);
		data = (char *)data + part;
	}
}

void
fake_write(struct fake_file *f, int64_t at, const void *data, size_t n)
{
	for (size_t part; n > 0; n -= part, at += (int64_t)part) {
		size_t skip = (size_t)(at % FAKE_CHUNK);
		struct content c = contents[content_at(f, at / FAKE_CHUNK)];

		part = n < FAKE_CHUNK - skip ? n : FAKE_CHUNK - skip;
		memcpy((char *)c.data + skip, data, part);
		map_chunk(f, (int)(at / FAKE_CHUNK),
		    new_chunk(content_with(&c)));
		data = (const char *)data + part;
	}
}

void
fake_scribble(struct fake_file *f, int first, int n)
{
	for (int i = first; i < first + n; i++)
		map_chunk(f, i, scribbled_chunk());
}

/* A pool frees only whole chunks of its own. */
void
fake_discard(struct fake_file *f, int first, int n)
{
	for (int i = first; i < first + n; i++)
		if (!has_double_chunks(f) ||
		    ((i ^ 1) >= first && (i ^ 1) < first + n))
			f->chunks[i] = 0;
}

void
fake_decay(const struct fake_file *f, int chunk)
{
	if (f->chunks[chunk] == 0)
		abort();
	fake->content_of[f->chunks[chunk]] = scribbled_content();
}

uint64_t
fake_chunk_hash(const struct fake_file *f, int chunk)
{
	return fake->hashes[content_at(f, chunk)];
}

bool
fake_is_zeros(const struct fake_file *f, int chunk)
{
	return content_at(f, chunk) == 0;
}

void
fake_copy_chunk(struct fake_file *to, const struct fake_file *from, int chunk)
{
	map_chunk(to, chunk, new_chunk(content_at(from, chunk)));
}

uint64_t
fake_hash(const struct fake_file *f, int64_t at, int64_t bytes)
{
	uint64_t hash = hash_more(HASH_START, &bytes, sizeof bytes);

	if (f == NULL)
		return 0;
	for (int64_t end = at + bytes; at < end; at += FAKE_CHUNK)
		hash = hash_more(hash,
		    &fake->hashes[content_at(f, at / FAKE_CHUNK)], sizeof hash);
	return hash;
}

uint64_t
fake_digest(const struct fake_file *f)
{
	return f != NULL ? fake_hash(f, 0, f->bytes) : 0;
}

void
fake_put_text(const char *host, const char *path, const char *text)
{
	struct fake_file *f = fake_find(host, path);

	if (f == NULL)
		f = fake_create(host, path, 0);
	if (strlen(text) >= FAKE_CHUNK)
		abort();
	f->bytes = (int64_t)strlen(text);
	f->chunks[0] = 0;
	fake_write(f, 0, text, strlen(text));
}

const char *
fake_text(const char *host, const char *path)
{
	const struct fake_file *f = fake_find(host, path);

	return f != NULL ? (const char *)contents[content_at(f, 0)].data : NULL;
}
