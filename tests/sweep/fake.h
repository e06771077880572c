#ifndef TESTS_SWEEP_FAKE_H
#define TESTS_SWEEP_FAKE_H

#include "core/model/copyrecord.h"
#include "tests/sweep/sweep.h"

/* Hosts in memory, which answer the operations of host.sh. Each volume or file
 * is a table of chunks, as in a thin pool: a snapshot shares them, a write maps
 * a new one, and a volume that shrinks keeps those beyond its end. */

enum {
	FAKE_CHUNK = 64 << 10,
	FAKE_CHUNKS = 256, /* of a file */
	FAKE_POOL = 32768, /* chunks that were ever mapped */
	FAKE_CONTENTS = 8192,
	FAKE_FILES = 96,
	FAKE_DOMAINS = 4,
	FAKE_HOSTS = 3,
	FAKE_NAME = 64,
	FAKE_PATH = 192,
};

struct fake_file {
	char host[FAKE_NAME]; /* "": the slot is free */
	char path[FAKE_PATH];
	unsigned id, origin; /* the origin's ID; or 0 */
	bool thick;          /* as a snapshot, it goes with its origin */
	bool invalid;        /* it has overflowed */
	bool open;           /* a guest has it */
	int64_t bytes;
	uint16_t chunks[FAKE_CHUNKS]; /* 0: a hole */
};

struct fake_domain {
	char name[FAKE_NAME]; /* "": the slot is free */
	int id;
	bool paused;
};

struct fake_host {
	const char *name;
	struct fake_domain domains[FAKE_DOMAINS];
	int sector;         /* bytes */
	int fill;           /* of its pool, in percent */
	bool unzeroed;      /* its pool has double chunks, and shows old data */
	bool takes_no_data; /* its end of a copy has died */
	int64_t ahead_s;    /* of its clock */
};

struct fake_world {
	struct fake_host hosts[FAKE_HOSTS];
	struct fake_file files[FAKE_FILES];
	unsigned ids, nchunks, ncontents;
	uint16_t content_of[FAKE_POOL]; /* chunks with equal bytes share one */
	uint64_t hashes[FAKE_CONTENTS];
};

extern struct fake_world *fake;

/* For sweep.c. */
void fake_init(void *(*map_shared)(size_t bytes));
void fake_reset(void);

/* Does what the host would. A scenario's own fake may pass a call on to it. */
int fake_run(const struct sweep_call *c);
/* Complains as `die` does, and returns 1. */
int fake_die(const struct sweep_call *c, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* Each file of fakes has a table, which fake_run lists. */
extern const struct sweep_fake fake_volume_ops[], fake_domain_ops[],
    fake_record_ops[], fake_data_ops[];

struct fake_host *fake_host(const char *name);

/* --- Volumes and files --- */

#define FOR_EACH_FAKE(f, name)                                                 \
	for (struct fake_file *f = fake->files; f < fake->files + FAKE_FILES;  \
	     f++)                                                              \
		if (strcmp(f->host, name) == 0)

/* The last, in the order of their paths, that matches the pattern; or NULL. */
struct fake_file *fake_match(const char *host, const char *pattern);
size_t fake_count(const char *host, const char *pattern);
struct fake_file *fake_find(const char *host, const char *path); /* or NULL */
struct fake_file *
fake_create(const char *host, const char *path, int64_t bytes);
struct fake_file *fake_snapshot(const struct fake_file *of, const char *path);
void fake_rename(struct fake_file *f, const char *path);
void fake_remove(struct fake_file *f); /* or NULL */

void fake_read(const struct fake_file *f, int64_t at, void *data, size_t n);
void fake_write(struct fake_file *f, int64_t at, const void *data, size_t n);
/* These two count in chunks. No two scribbles are alike. */
void fake_scribble(struct fake_file *f, int first, int n);
void fake_discard(struct fake_file *f, int first, int n);
/* The chunk changes beneath its pool: in all files that share it, and with no
 * change in their tables. It must be no hole. */
void fake_decay(const struct fake_file *f, int chunk);
uint64_t fake_chunk_hash(const struct fake_file *f, int chunk); /* zeros: 0 */
bool fake_is_zeros(const struct fake_file *f, int chunk);
/* Gives that chunk the content that it has in the other file. */
void
fake_copy_chunk(struct fake_file *to, const struct fake_file *from, int chunk);
/* A hash of the bytes from `at` on, both whole chunks; 0 without a file. */
uint64_t fake_hash(const struct fake_file *f, int64_t at, int64_t bytes);
uint64_t fake_digest(const struct fake_file *f); /* of all of it */

/* Of one chunk at most. The text holds until that chunk's trial ends. */
void fake_put_text(const char *host, const char *path, const char *text);
const char *fake_text(const char *host, const char *path); /* or NULL */

/* --- Domains and records --- */

struct fake_domain *
fake_domain(const char *host, const char *name); /* or NULL */
/* The guest opens the volumes that match the pattern, and closes them. */
struct fake_domain *
fake_boot(const char *host, const char *name, int id, const char *disks);
void fake_halt(const char *host, const char *name, const char *disks);

/* The host's only record. Its texts hold until the next scenario. False if it
 * has none: *r is then empty. */
bool fake_record(struct copyrecord *r, const char *host);
void fake_put_record(const char *host, const struct copyrecord *r);

#endif
