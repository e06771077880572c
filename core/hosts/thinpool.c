/* Where a new thin pool goes, and its sizes: see lvmthin(7). */
#include "core/hosts/thinpool.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"

enum {
	MIB = 1024,
	DATA_MIN_KB = 256 * MIB,
	CHUNK_MIN_KB = 64,
	METADATA_MIN_KB = 16 * MIB,
	METADATA_MAX_KB = 15 * 1024 * MIB,
	/* A KiB of metadata maps 16 chunks. Snapshots need their own. */
	CHUNKS_PER_KB = 4,
	/* The rest lets the metadata, or dom0's own volumes, grow. */
	DEFAULT_PERCENT = 90,
};

/* Its lv_attr, or "". */
static const char *
attributes(const struct server *s)
{
	char name[OBS_TEXT_MAX];

	snprintf(name, sizeof name, "%s/%s", s->goal.group, s->goal.pool);
	return server_fact(s, "volume", name);
}

const char *
thinpool_default_name(const struct server *s)
{
	size_t n = strlen(s->goal.group);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "volume", NULL, f)) != NULL)
		if (f->value[0] == 't' &&
		    strncmp(f->key, s->goal.group, n) == 0 && f->key[n] == '/')
			return f->key + n + 1;
	return "pool";
}

bool
thinpool_is_missing(const struct server *s)
{
	return s->goal.group != NULL && attributes(s)[0] != 't';
}

bool
thinpool_is_active(const struct server *s)
{
	enum { STATE = 4 };

	return strlen(attributes(s)) > STATE && attributes(s)[STATE] == 'a';
}

static int
check_place(const struct server *s, struct err *err)
{
	const struct server_goal *g = &s->goal;
	char groups[SERVER_LIST];

	if (attributes(s)[0] != '\0')
		return err_set(err, ERR_REFUSED,
		    "%s/%s exists, and is no thin pool; choose another name "
		    "with --pool %s/NAME",
		    g->group, g->pool, g->group);
	if (server_has(s, "group", g->group))
		return 0;
	if (g->disk == NULL)
		return err_set(err, ERR_REFUSED,
		    "there is no volume group %s (it has %s). Use --pool auto, "
		    "or name a blank disk with --disk",
		    g->group, server_list(groups, s, "group"));
	if (!server_has(s, "disk", "blank"))
		return err_set(err, ERR_REFUSED, "cannot use %s: %s", g->disk,
		    server_fact(s, "disk", "used"));
	return 0;
}

int
thinpool_lay_out(struct thinpool *out, const struct server *s, struct err *err)
{
	const struct server_goal *g = &s->goal;
	bool exists = server_has(s, "group", g->group);
	int64_t free_kb = exists ? server_number(s, "free", g->group) :
				   server_number(s, "disk", "blank");
	char size[UNITS_TEXT];

	*out = (struct thinpool){ .data_kb = g->pool_kb,
		.chunk_kb = CHUNK_MIN_KB,
		.needs_group = !exists };
	if (check_place(s, err) != 0)
		return -1;
	if (out->data_kb == 0)
		out->data_kb = free_kb * DEFAULT_PERCENT / 100 / MIB * MIB;
	while (out->data_kb / out->chunk_kb / CHUNKS_PER_KB > METADATA_MAX_KB)
		out->chunk_kb *= 2;
	out->metadata_kb = out->data_kb / out->chunk_kb / CHUNKS_PER_KB;
	if (out->metadata_kb < METADATA_MIN_KB)
		out->metadata_kb = METADATA_MIN_KB;
	/* LVM keeps a spare of the metadata's size, for repairs. */
	if ((g->pool_kb == 0 && out->data_kb < DATA_MIN_KB) ||
	    out->data_kb > free_kb - 2 * out->metadata_kb)
		return err_set(err, ERR_REFUSED,
		    "%s has only %s free for the pool and its metadata, and "
		    "xendeck shrinks nothing. For a blank disk, use --pool "
		    "NEWGROUP --disk DEVICE",
		    exists ? g->group : g->disk, units_text_kb(size, free_kb));
	return 0;
}

bool
thinpool_is_shared(const struct server *s, const struct server *other)
{
	const char *uuid = server_fact(s, "group", s->goal.group);

	if (uuid[0] != '\0')
		return strcmp(uuid,
			   server_fact(other, "group", s->goal.group)) == 0;
	return server_has(other, "wwn", server_fact(s, "disk", "wwn"));
}
