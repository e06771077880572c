#ifndef BACKENDS_JOURNAL_DB_H
#define BACKENDS_JOURNAL_DB_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

#include "core/config/conf.h"
#include "core/xen/defs.h"
#include "core/base/err.h"
#include "core/jobs/ledger.h"

/* The database, for the child that writes and for verbs that read. Whatever
 * fails is one sentence about the journal in err. */

/* How far journal_db_prune has come. It begins with zeroes. */
struct journal_sweep {
	int64_t below_id;   /* the next job to look at; 0: the newest */
	int64_t round_steps, hourly_steps, other_steps; /* of the routine that it has seen */
	bool is_over;
};

struct journal_db {
	sqlite3 *db;        /* NULL: not open */
	char *path;
	bool memory;        /* nobody else has it */
	bool reads;         /* nothing hangs on it: errors say what is wrong */
	int64_t version;    /* of the schema */
	/* Of one that writes: */
	const struct conf *conf;
	const char *key;    /* of this console */
	const char *operator;
	int64_t began_ms;
	int32_t pid;
	int64_t max_pages;  /* 0: as many as there is room for */
	struct journal_sweep sweep;
};

enum {
	JOURNAL_DB_APPLICATION = 0x786e646b, /* "xndk" */
	/* The schema's number, and the first ones that know of maintenance, of
	 * what hosts said, and of journal_migrate.sql. */
	JOURNAL_DB_SCHEMA = 5,
	JOURNAL_DB_MAINTENANCE = 2,
	JOURNAL_DB_HEARD = 3,
	JOURNAL_DB_MIGRATED = 5,
	/* What a program must know to use the journal: its user_version. The
	 * last release must, since its guard runs on during an upgrade. */
	JOURNAL_DB_NEEDED = 4,
	JOURNAL_DB_BUSY_MS = 5000, /* how long a lock is waited for */
	JOURNAL_DB_MAX_BYTES = 500 << 20,
	JOURNAL_DB_PRUNE_MS = 600000, /* between two sweeps */
};

/* Makes what is missing. */
int journal_db_open(struct journal_db *d, struct err *err);
/* That has called this, which journal_db_read needs. */
void journal_db_add_step_functions(struct journal_db *d);
/* 1: there is no such file yet. */
int journal_db_open_read(struct journal_db *d, const char *path,
    struct err *err);
/* The same for who leaves no trace: no file is made or written for it. still:
 * without a lock, since nobody wrote it; who begins to meanwhile may have
 * spoilt what is read. */
int journal_db_open_quiet(struct journal_db *d, const char *path, bool *still,
    struct err *err);
/* For a reader of an older schema: d becomes a temporary copy with today's. */
int journal_db_upgrade_copy(struct journal_db *d, struct err *err);
/* Masks the secret URLs in a table with the columns of `step`. */
int journal_db_mask_urls(struct journal_db *d, const char *table,
    struct err *err);
void journal_db_close(struct journal_db *d);

/* Sees to it that some room is kept on its disk; -1: there is none to keep. */
int journal_db_reserve(const struct journal_db *d, struct err *err);
/* Gives it away; false: none was kept. */
bool journal_db_give_reserve(const struct journal_db *d);
/* Says that its disk is full; -1. */
int journal_db_full(const struct journal_db *d, struct err *err);

/* The sentence for what the library said last; -1. */
int journal_db_fail(const struct journal_db *d, struct err *err);
/* The same for a code of its; looks at errno. */
int journal_db_fail_by(const struct journal_db *d, int code, struct err *err);
int journal_db_exec(struct journal_db *d, const char *sql, struct err *err);

/* A statement with its parameters: 's' char *, 'i' int64_t; NULL and why.
 * As many as there are in types. */
sqlite3_stmt *journal_db_prepare(struct journal_db *d, struct err *err,
    const char *sql, const char *types, ...);
/* Runs one that has no rows and ends it; takes NULL: then -1. */
int journal_db_run(struct journal_db *d, sqlite3_stmt *st, struct err *err);
/* The next row: 1, 0 at the end, -1. */
int journal_db_step(struct journal_db *d, sqlite3_stmt *st, struct err *err);
/* A copy of a text, NULL as it is; at most max bytes, clean where it is for
 * people. */
char *journal_db_text(sqlite3_stmt *st, int column);
static inline const char *
or_empty(const char *s)
{
	return s != NULL ? s : "";
}

/* What a statement without parameters says, 0 for nothing. */
int journal_db_number(struct journal_db *d, const char *sql, int64_t *value,
    struct err *err);
/* Its schema's number, 0 of one that is still empty; -1: it is none of ours, or
 * too new. */
int journal_db_version(struct journal_db *d, int64_t *version, struct err *err);

/* --- Consoles ------------------------------------------------------------- */

char *journal_db_lock_path(const struct journal_db *d, const char *key);
/* Our own, for as long as any copy of the descriptor is open; -1. */
int journal_db_lock(const struct journal_db *d, struct err *err);
/* Whether that console is still there. One of whom that cannot be told is. */
bool journal_db_alive(const struct journal_db *d, const char *key);
/* This console's row, in the running transaction. */
int journal_db_enter(struct journal_db *d, struct err *err);

/* --- Jobs ----------------------------------------------------------------- */

/* In the running transaction; each may come twice. */
/* As journal_note_outside. */
int journal_db_put_outside(struct journal_db *d, const struct ledger_job *l,
    struct err *err);
int journal_db_put_job(struct journal_db *d, const struct ledger_job *l,
    struct err *err);
int journal_db_put_intent(struct journal_db *d, const char *key, uint32_t step,
    const struct ledger_step *s, struct err *err);
int journal_db_put_outcome(struct journal_db *d, const char *key,
    uint32_t step, const struct ledger_step *s, struct err *err);
int journal_db_put_pause(struct journal_db *d, const struct ledger_job *l,
    struct err *err);
int journal_db_put_end(struct journal_db *d, const struct ledger_job *l,
    struct err *err);
/* Nobody here can tell what became of a job: its steps are unknown and its
 * claims end. */
int journal_db_put_unknown(struct journal_db *d, const char *key,
    const char *why, struct err *err);
/* 0: nobody else works on its VMs. What was left to nobody is closed. */
int journal_db_claim(struct journal_db *d, const struct ledger_job *l,
    struct err *err);

/* Calls with each job, the newest first; stops at its -1. */
int journal_db_read(struct journal_db *d, const struct ledger_filter *f,
    int (*fn)(void *arg, struct ledger_job *l), void *arg, struct err *err);

/* Takes over what is open of consoles that are gone, and is not told already:
 * `fn` gets each, `cannot` each that this configuration cannot have. In a
 * transaction of its own; fn is called after it. again: also what this console took
 * over before, of which it may not have heard. */
int journal_db_adopt(struct journal_db *d, bool again,
    void (*fn)(void *arg, struct ledger_job *l),
    void (*cannot)(void *arg, const char *key, const char *sentence),
    void *arg, struct err *err);

/* --- What else is kept ------------------------------------------------------ */

struct journal_definition;
int journal_db_put_def(struct journal_db *d,
    const struct journal_definition *def, struct err *err);
/* As journal_note_listing, with the paths in its text. */
int journal_db_put_listing(struct journal_db *d,
    const struct journal_definition *all, struct err *err);
/* As journal_read_definition. */
struct journal_known;
int journal_db_get_def(struct journal_db *d, const char *cluster,
    const char *host, const char *name, struct journal_known *out,
    struct err *err);
/* Those of that host now: 0, or -1. */
int journal_db_get_defs(struct journal_db *d, const char *cluster,
    const char *host, void (*fn)(void *arg, const struct def_file *def), void *arg,
    struct err *err);
int journal_db_get_defined(struct journal_db *d, const char *cluster,
    const char *host, void (*fn)(void *arg, const char *name), void *arg,
    struct err *err);

/* What a host said last: an observation, as wire.h has it, and the definitions that
 * it had. fn gets each of these; *obs is to be freed. 1; 0: nothing; -1. */
int journal_db_put_heard(struct journal_db *d, const char *cluster,
    const char *host, const char *obs, int64_t heard_ms, struct err *err);
int journal_db_get_heard(struct journal_db *d, const char *cluster,
    const char *host, void (*fn)(void *arg, const struct def_file *def), void *arg,
    char **obs, int64_t *heard_ms, struct err *err);

int journal_db_put_ready(struct journal_db *d, const char *alarm,
    int64_t until_ms, const char *by, struct err *err);
/* Those that changed since *change, which becomes the newest. */
int journal_db_get_ready(struct journal_db *d, int64_t *change,
    void (*fn)(void *arg, const char *alarm, int64_t until_ms, const char *by),
    void *arg, struct err *err);

int journal_db_put_maintenance(struct journal_db *d,
    const struct maintenance_record *r, struct err *err);
/* As journal_db_get_ready. */
int journal_db_get_maintenance(struct journal_db *d, int64_t *change,
    void (*fn)(void *arg, const struct maintenance_record *r), void *arg,
    struct err *err);

/* Does a short part of a sweep, which deletes old routine and what is too much.
 * 1: call it again; 0: the sweep is over; -1. */
int journal_db_prune(struct journal_db *d, int64_t now_ms, int64_t max_bytes,
    struct err *err);

#endif
