#ifndef CORE_HOSTSETUP_H
#define CORE_HOSTSETUP_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/xen/obs.h"

/* How a host is set up, beyond its guests' files. Observers send it with the
 * definitions as one virtual file of "KIND\tKEY\tVALUE" lines, so recordings
 * and the journal keep it too. share/doc/internals/wire.md lists the kinds. */

#define HOSTSETUP_PATH "/.xendeck-setup"

enum { HOSTSETUP_MAX = 512 * 1024 };

struct setup_fact {
	const char *kind, *key, *value;
};

/* Where the facts of one kind are. */
struct setup_kind {
	const char *name;
	size_t first, n;
};

struct hostsetup {
	const char *text;     /* NULL: the host reported none */
	struct setup_fact *v; /* sorted by kind, key and value */
	size_t n;
	struct setup_kind *kinds; /* sorted */
	size_t nkinds;
};

/* Everything goes into the arena. Malformed lines are skipped. */
void hostsetup_read(struct hostsetup *s, struct arena *a, const char *text,
    size_t len);

/* The fact after prev (NULL: the first) of that kind and key (NULL: any). */
const struct setup_fact *hostsetup_next(const struct hostsetup *s,
    const char *kind, const char *key, const struct setup_fact *prev);
/* The first such value, or NULL. */
const char *
hostsetup_get(const struct hostsetup *s, const char *kind, const char *key);

bool hostsetup_needs_reboot(const struct hostsetup *s);

/* Adds to a report's text what the previous one knew of the same sbd daemon's
 * watchers. A watcher exits when it loses its disk, but the daemon then either
 * restarts it or lets the watchdog reset the host. */
void hostsetup_keep_sbd(struct buf *text, const struct hostsetup *was);

/* For observers: adds the paths to resolve, each once and ended by '\n'. */
void hostsetup_add_paths(struct buf *paths, const struct obs_disk *v, size_t n);
/* The same for a definition. The paths to look for begin with '?', and the
 * questions for core/commands/needs.sh with '!'. */
struct def;
void hostsetup_add_def(struct buf *paths, const struct def *d);
/* Adds the question whether xl accepts the file at d->path. That starts an xl,
 * so only an observer that stays asks it. */
void hostsetup_add_acceptance(struct buf *paths, const struct def *d);

#endif
