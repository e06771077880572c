#ifndef CORE_POOLKIND_H
#define CORE_POOLKIND_H

#include <stdbool.h>

#include "core/config/conf_schema.h"

/* The kinds of storage pool. A kind is one row in poolkind.c and one driver in
 * backends/pool. All other code asks a row what the kind can do. */

/* How a volume gets from its store to the host that runs its VM. */
enum pool_access {
	POOL_DIRECT,   /* the host has the store, alone or with others */
	POOL_MIRRORED, /* each host of a pair has a copy, on a volume group */
	POOL_SERVED,   /* a storage server offers it, from a volume group */
};

struct pooldriver {
	const char *title;  /* in sentences */
	const char *prefix; /* of its volumes' paths */
	enum pool_access access;
	bool files;        /* and not block devices */
	bool groups;       /* its store is a volume group, maybe on a SAN */
	bool exclusive;    /* no two hosts can have one of its volumes */
	bool chunks;       /* a write may change the rest of a larger block */
	bool old_holes;    /* its lists of changes repeat every hole */
	bool needs_newest; /* it rolls back only to its newest snapshot */
	/* For previews: a part of what runs on the host, word for word. A size
	 * is given in KiB, between its option and its unit. */
	struct pooldriver_command {
		const char *words, *size_option, *size_unit;
	} create, create_sparse, resize;
	const char *rename, *remove, *snapshot, *remove_snapshot, *rollback;
	/* Before a volume's name: it gives up its reserved space. Or NULL. */
	const char *unreserve;
};

struct poolkind {
	const struct pooldriver *driver;
	const char *example; /* of a location */
	const char *format;  /* of new volumes */
	/* A volume takes space only when it is written, and a clone shares it.
	 * So the pool can fill up under its guests. */
	bool sparse;
	bool nested;      /* its location is GROUP/POOL */
	bool exclusive;   /* two hosts would corrupt it */
	bool keeps_marks; /* a snapshot may stay without slowing its volume */
	bool
	    rollback_orphans; /* a rollback parts the other snapshots from it */
};

/* The word of each kind, with its number. */
extern const struct conf_word poolkind_words[];

const struct poolkind *poolkind_of(const struct conf_pool *p);
/* NULL for an unknown word. */
const struct poolkind *poolkind_named(const char *word);
const char *poolkind_word(const struct poolkind *kind);

/* The driver of a volume, whether or not it is in a pool. */
const struct pooldriver *pooldriver_of(const char *path);

#endif
