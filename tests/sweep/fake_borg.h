#ifndef TESTS_SWEEP_FAKE_BORG_H
#define TESTS_SWEEP_FAKE_BORG_H

#include "tests/sweep/fake.h"

/* A borg in memory, with the output of borg 1.2.4 for the commands that the
 * steps use. Each change is one transaction. The stories run the real one. */

/* Each trial of a sweep copies all of it, so only tests/baddays has room for
 * weeks of backups. */
#ifdef STORED_LARGE
enum { STORED_REPOSITORIES = 10, STORED_ARCHIVES = 200, STORED_TEXT = 4096 };
#else
enum { STORED_REPOSITORIES = 6, STORED_ARCHIVES = 20, STORED_TEXT = 1024 };
#endif
enum { STORED_FILES = 8 };

struct stored_file {
	char name[FAKE_PATH];
	int64_t at, bytes, time_s; /* `at` is its place in the data */
};

struct stored_archive {
	char name[FAKE_NAME], comment[STORED_TEXT];
	unsigned id;
	bool is_rotten; /* borg fails on a chunk of it */
	bool has_gap;   /* a repair has put zeros there */
	size_t nfiles;
	struct stored_file files[STORED_FILES];
	struct fake_file data;
};

struct stored_repository {
	char path[FAKE_PATH]; /* without ssh://SERVER; "": the slot is free */
	unsigned id, version;
	bool is_encrypted;
	bool is_locked;      /* by another machine */
	bool is_full;        /* it takes no change while it has a reserve */
	bool is_unwritable;  /* it takes not even a lock */
	bool frees_space;    /* it is writable after one read without a lock */
	bool has_bad_file;   /* that no archive needs */
	bool is_append_only; /* it refuses to repair its files */
	bool hides_log;      /* as a wrapper of borg may */
	char reserve[16];
	struct stored_archive cached, cached_xvdb; /* each disk's files cache */
	size_t n;
	struct stored_archive archives[STORED_ARCHIVES];
};

void fake_borg_init(void); /* in each set_up */
int fake_borg(const struct sweep_call *c);
/* The host's operation read_into_borg. */
int fake_borg_on_host(const struct sweep_call *c);

/* The first whose path or name matches the pattern; or NULL. */
struct stored_repository *stored_repository(const char *pattern);
struct stored_archive *
stored_archive(struct stored_repository *r, const char *pattern);
size_t stored_count(const struct stored_repository *r, const char *pattern);
/* As an intruder would. */
void stored_delete(struct stored_repository *r, const char *pattern);
/* Of a manifest or a catalog. It holds until the next call. */
const char *stored_text(const struct stored_archive *a);

#endif
