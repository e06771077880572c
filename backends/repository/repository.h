#ifndef BACKENDS_REPOSITORY_H
#define BACKENDS_REPOSITORY_H

#include "backends/repository/borg.h"
#include "backends/step/taskrun.h"

/* One VM's borg repository, and what this machine caches about it. Every text
 * lives in the step's arena. */

struct repository_backup {
	const char *id;
	const char *kb, *consistency;
	/* Rises whenever the clock was set back. IDs order the backups of one
	 * epoch. */
	long epoch;
	const char *vm; /* its name then, encoded; "": the repository's */
	bool partial;
	const char
	    *note; /* encoded, from the archive ID.keep; NULL: it has none */
	const char *change; /* a text of core/model/surge.h; "": it has none */
};

/* The unencrypted repository that an encrypted one succeeds: successor.h. */
struct repository_earlier {
	const char *location; /* NULL: there is none */
	const char *names;    /* of its archives, each between newlines */
	const char *id;       /* after repository_refresh */
};

struct repository {
	struct taskrun *t;
	const char *home;     /* STORE/CLUSTER/VM */
	const char *location; /* of new archives: home, or its successor */
	struct repository_earlier earlier;
	const char *cache;
	const char *passphrase; /* "": none */
	const char *host_borg;  /* NULL unless the store is on a host */
	int lock;
	bool is_patient;       /* it waits for another machine's borg */
	bool is_unwritable;    /* so it is read without a lock: borglock.h */
	bool is_abandoned;     /* likewise: a dead borg has its lock */
	enum borg_fault fault; /* of the last failure */
	struct borg_listing archives; /* after repository_refresh */
	struct borg_archive created;  /* since then; its ID is unknown */
	/* After repository_refresh or repository_load; the oldest first. */
	struct repository_backup *backups;
	size_t nbackups;
};

struct repository_names {
	const char **v; /* sorted, each once */
	size_t n;
};

/* borg's option for how long to wait for another machine's borg. */
const char *repository_lock_wait(const struct repository *r);

/* Any name as one harmless part of a path, and back. */
const char *repository_encode(struct taskrun *t, const char *name);
const char *repository_decode(struct taskrun *t, const char *name);
void repository_add_name(struct repository_names *names, struct taskrun *t,
    const char *name);
bool
repository_has_name(const struct repository_names *names, const char *name);
/* Adds the entries of the directory, if it can be read. */
void repository_add_entries(struct repository_names *names, struct taskrun *t,
    const char *directory);

/* The step's VM and store, as backup_label has them. */
const char *repository_subject(struct taskrun *t);

/* Opens the default store to the group, if the journal is shared. */
void repository_share_store(struct taskrun *t);

/* STORE/CLUSTER/VM in the step's store, from encoded names. */
const char *
repository_path(struct taskrun *t, const char *cluster, const char *vm);
/* Whether its cluster is read-only. */
bool repository_is_read_only(const struct repository *r);
/* Takes encoded names, and no lock. Drops what is cached about another store.
 */
int repository_select(struct repository *r, struct taskrun *t,
    const char *cluster, const char *vm, struct err *err);
/* Another one of r's cluster and store. */
struct repository
repository_beside(const struct repository *r, const char *name);
/* Selects the one of the step's `cluster`, and `repository` or else `vm`. */
int
repository_select_own(struct repository *r, struct taskrun *t, struct err *err);
/* The same, and locks it. Call repository_close in any case. */
int repository_open(struct repository *r, struct taskrun *t, bool wait,
    struct err *err);
int repository_lock(struct repository *r, bool wait, struct err *err);
void repository_close(struct repository *r);

/* Runs borg to its end, and sets r->fault. input and out may be NULL. */
int repository_run_once(struct repository *r, const char *const *words,
    const char *input, struct buf *out, int64_t stall_ms, struct err *err);
/* The same, but it mends a key that fails, and accepts a rollback. */
int repository_run(struct repository *r, const char *const *words,
    const char *input, struct buf *out, int64_t stall_ms, struct err *err);
/* Creates the archive of that name, whose one file has the text (or NULL). */
int repository_create(struct repository *r, const char *name,
    const char *comment, const char *text, struct err *err);
/* "LOCATION::ID.PART" */
const char *repository_archive(const struct repository *r, const char *id,
    const char *part);
bool
repository_has(const struct repository *r, const char *id, const char *part);
int repository_read_manifest(struct repository *r, const char *id,
    struct buf *out, struct err *err);

/* Lists the archives, and renews the cached index. An archive on a server has
 * its comment only if commentcache.c knows it as one that xendeck reads. */
int repository_refresh(struct repository *r, struct err *err);
/* The same, but borg loads each archive, and so checks its signature. */
int repository_refresh_fully(struct repository *r, struct err *err);
/* As repository_refresh, but creates a repository that has never existed, or
 * that a host's store has lost. */
int repository_prepare(struct repository *r, struct err *err);
/* After repository_refresh, under the lock: begins an encrypted successor if
 * the store's setting or an encrypted disk asks for one. repository_prepare
 * does that too. */
int repository_encrypt(struct repository *r, struct err *err);
/* Reads the cached index; false if there is none. */
bool repository_load(struct repository *r);
/* The epoch that makes a backup with that ID the newest. */
long repository_epoch(const struct repository *r, const char *id);
/* What the comment of its manifest's archive says of a backup. */
const char *
repository_comment(struct taskrun *t, const struct repository_backup *b);
/* Adds a new backup to the cached index, after repository_refresh. */
int repository_add(struct repository *r, struct repository_backup b,
    struct err *err);
/* Whether this machine has seen the repository in this store. */
bool repository_is_known(const struct repository *r);

/* what: "verified" or "tested". */
int repository_record(const struct repository *r, const char *id,
    const char *what, bool passed, struct err *err);
/* Until a good verification, each new archive is read back. Restores pass over
 * that backup; id may be NULL. */
int repository_mark_damaged(const struct repository *r, const char *id,
    struct err *err);
/* Replaces that file of the cache. */
int repository_write_cache(const struct repository *r, const char *name,
    const char *text, struct err *err);
/* NULL if it cannot be read. */
char *repository_read_cache(const struct repository *r, const char *name);
/* "ok DATE", "FAILED DATE" or "". */
const char *
repository_result(const struct repository *r, const char *id, const char *what);
/* The newest backup that has not failed verification, or "". */
const char *repository_last_good(const struct repository *r);
const char *repository_cache_file(const struct repository *r, const char *name);

#endif
