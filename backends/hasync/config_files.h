#ifndef BACKENDS_HAFILES_H
#define BACKENDS_HAFILES_H

#include "core/base/arena.h"
#include "core/base/bytes.h"
#include "core/base/err.h"
#include "core/config/conf.h"

/* The cluster's settings: the text files in CONF_HA_FOLDER. Their history has a
 * line with a checksum for each state that they have had. */

enum { HAFILES_MAX = 200, HAFILES_BYTES = 4 << 20 };

struct hafile {
	const char *name, *text;
	bool executable;
};

/* Starts zeroed. */
struct hafiles {
	struct hafile v[HAFILES_MAX];
	size_t n;
	const char *history;
	struct arena mem;
};

void hafiles_free(struct hafiles *f);
int hafiles_add(struct hafiles *f, struct hafile file, struct err *err);
void hafiles_drop(struct hafiles *f, const char *name);

int hafiles_pack(struct buf *out, const struct hafiles *f);
int hafiles_unpack(struct hafiles *f, struct bytes_in *in, struct err *err);

/* Where they are on this machine, and how a configuration is checked. */
struct hafolder {
	const char *path;
	void (*check)(const struct conf *c, struct conf_errors *e);
};

/* A change since the last call enters the history, unless it has errors. */
int
hafiles_load(struct hafiles *f, const struct hafolder *folder, struct err *err);
/* Replaces them if their history is still `expected`, or that is NULL. Each old
 * file is kept as NAME.old. */
int hafiles_store(const struct hafiles *f, const struct hafolder *folder,
    const char *expected, struct err *err);

/* A typo must not stop a failover: this sets a configuration with errors aside,
 * and restores the last valid one. */
void hafiles_rescue(const struct hafolder *folder);

/* Of the first history. EQUAL: the same state, reached in different ways. */
enum hafiles_order {
	HAFILES_SAME,
	HAFILES_EQUAL,
	HAFILES_NEWER,
	HAFILES_OLDER,
	HAFILES_FORKED
};
enum hafiles_order hafiles_compare(const char *a, const char *b);

#endif
