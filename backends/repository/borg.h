#ifndef BACKENDS_BORG_H
#define BACKENDS_BORG_H

#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/base/arena.h"
#include "core/base/ranges.h"

/* Runs borg 1.2 or a later 1.x, and reads what it prints. */

/* For commands that read or rewrite a whole repository in silence. */
enum { BORG_LONG_MS = 48 * 60 * 60 * 1000 };

/* borg create may first have to rebuild its cache, in silence. */
enum { BORG_CREATE_MS = 30 * 60 * 1000 };

enum borg_fault {
	BORG_OTHER,      /* no evidence about the data */
	BORG_ABSENT,     /* there is no repository */
	BORG_LOCKED,     /* another borg is using it */
	BORG_DAMAGED,    /* stored data is wrong or missing */
	BORG_FULL,       /* its file system lacks space */
	BORG_UNWRITABLE, /* not even a lock can be written there */
	/* A file of its data is gone or gives an I/O error, perhaps only now.
	 */
	BORG_UNREADABLE,
	BORG_BAD_KEY,     /* it is gone, broken, or has another passphrase */
	BORG_ROLLED_BACK, /* it is older than borg remembers it */
	BORG_EXISTS,      /* the new archive or repository */
	BORG_APPEND_ONLY, /* the server refuses to destroy anything */
	BORG_NOT_ALLOWED, /* the login is restricted to other paths */
};

enum borg_directory { BORG_CACHE, BORG_CONFIG, BORG_DIRECTORIES };

struct borg_archive {
	const char *name;
	const char *comment; /* NULL if it was not asked for */
	const char *id;      /* a hash of all that it holds */
};

struct borg_listing {
	struct borg_archive *v; /* the oldest first */
	size_t n;
	bool encrypted;
	const char *id; /* of the repository; NULL if it was not listed */
};

/* An archive's compressed size, and the part that no other archive has. */
struct borg_usage {
	int64_t bytes, new_bytes;
};

/* A chunk that is missing, or that a repair has replaced with zeros. */
struct borg_gap {
	char backup[32];   /* its archive's name, up to the dot */
	int64_t segment;   /* its file; -1 if the disk is one file */
	struct range part; /* of that file */
};

/* The variable from which borg key change-passphrase gets the new one. */
#define BORG_NEXT_PASSPHRASE "BORG_NEW_PASSPHRASE"

/* Sets the error for encrypted backups without a passphrase. Returns -1. */
int borg_ask_for_passphrase(struct err *err);
/* Sets this process's environment for borg. "": no passphrase. */
void borg_set_passphrase(const char *passphrase);
/* Whether borg opens its new files to their group from now on. If so, this
 * creates the user's own directories of borg first, to keep them private. */
void borg_set_shared(struct taskrun *t, bool shared);
/* Where borg keeps that for this user; NULL if HOME is not set. */
const char *borg_directory(struct taskrun *t, enum borg_directory which);
/* Where borg remembers the repository with that ID; NULL if that is no ID. */
const char *borg_security_directory(struct taskrun *t, const char *id);

/* Whether that is a local path in which borg cannot even make its lock. */
bool borg_is_unwritable(const char *location);

/* remote: what ssh runs as borg, or NULL. words: the command and its arguments.
 * Call tool_free in any case. */
int borg_start(struct tool *tool, const char *remote, const char *const *words,
    struct err *err);
/* After a tool_* call has failed: puts the cause that borg logged into err, and
 * returns whether there was one. */
bool
borg_explain(const struct tool *tool, enum borg_fault *fault, struct err *err);

/* Reads the output of `borg list --json`. */
int borg_parse_listing(struct borg_listing *l, struct arena *mem,
    const char *json, struct err *err);
/* Reads the output of `borg info --json` about one archive; -1 if it is
 * malformed. */
int borg_parse_usage(struct borg_usage *u, const char *json);
/* Returns the new data in a line of `borg diff --json-lines`; -1 if it is
 * malformed, or segment 0 is new: the archives then have no path in common. */
int64_t borg_parse_written(const char *line);
/* The bytes that `borg create --progress` has read so far, by its log. */
int64_t borg_progress(const struct buf *log);
/* Takes the next file's status out of the log of `borg create --list`, and
 * leaves all other messages there. Returns its letter; NUL if there is none
 * yet. */
char borg_take_status(struct buf *log);
/* The same for the next file of `borg extract --list`. Returns whether there is
 * one. *segment is as segments_of_file returns it. */
bool borg_take_listed(int64_t *segment, struct buf *log);
/* Whether that line of the log of `borg check --info` reports a gap. */
bool borg_parse_gap(struct borg_gap *gap, const char *line);

#endif
