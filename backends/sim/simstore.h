#ifndef BACKENDS_SIMSTORE_H
#define BACKENDS_SIMSTORE_H

#include "backends/sim/simpool.h"

/* What the simulator keeps on disks: names, sizes and small texts, but no
 * data. A pointer to a record holds until the next one is added. */

enum simstored_kind {
	STORED_GONE,
	STORED_VOLUME,
	STORED_FILE,   /* a definition that was set aside */
	STORED_RECORD, /* of a copy: simrecord.h */
	STORED_TEMPLATE,
	STORED_ISO,
	STORED_DRAFT, /* of a backup */
	STORED_BACKUP
};

struct simstored {
	enum simstored_kind kind;
	/* Of a volume, simpool_id; of a file or a record, the host; of a
	 * backup, the cluster. */
	uint64_t where;
	const char *name; /* path, template, or backup's ID */
	int64_t kb;
	int64_t content; /* for tests: it goes with the data to another host */
	size_t origin;   /* of a snapshot: its index plus 1; else 0 */
	uint32_t taken_on; /* of a snapshot: the host */
	const char *text;  /* a file's; a template's settings; a manifest */
	/* Of a backup. */
	const char *vm, *consistency, *verified, *tested;
	const char *store;          /* "": the main one */
	const char *verdict, *note; /* as in struct backup */
	int64_t made_ms;
};

enum {
	SIMSTORE_DISK_KB = 8 << 20,
	SIMSTORE_TEMPLATE_KB = 2 << 20,
	SIMSTORE_ISO_BYTES = 754 << 20,
};

/* Fills the store at the first call; call it before the others. */
void simstore_stock(struct simworld *w);

struct simstored *simstore_add(struct simworld *w, enum simstored_kind kind,
    uint64_t where, const char *name, const char *text);
/* NULL if there is none. */
struct simstored *simstore_find(struct simworld *w, enum simstored_kind kind,
    uint64_t where, const char *name);

/* Both are NULL for a path in no pool of that host. */
struct simstored *simstore_add_volume(struct simworld *w, uint32_t host,
    const char *path, int64_t kb);
struct simstored *
simstore_volume(struct simworld *w, uint32_t host, const char *path);
/* NULL if the origin does not exist. */
struct simstored *simstore_snapshot(struct simworld *w, uint32_t host,
    const char *path, const char *to);
bool simstore_has_snapshot(const struct simworld *w, const struct simstored *s);

/* Appends the host's part of the inventory (internals/storage.md). */
void simstore_list_host(struct buf *out, struct simworld *w, uint32_t host);
void simstore_list_templates(struct buf *out, const struct simworld *w);

#endif
