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

/* That of a thin pool which the group has already, or else a new one. */
static const char *
default_name(const struct server *s)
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
thinpool_exists(const struct server *s)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "volume", NULL, f)) != NULL)
		if (f->value[0] == 't')
			return true;
	return false;
}

bool
thinpool_is_active(const struct server *s)
{
	enum { STATE = 4 };

	return strlen(attributes(s)) > STATE && attributes(s)[STATE] == 'a';
}

/* Returns whether the pool fits. */
static bool
choose_sizes(struct thinpool *out, const struct server_goal *g, int64_t free_kb)
{
	*out = (struct thinpool){ .data_kb = g->pool_kb,
		.chunk_kb = CHUNK_MIN_KB };
	if (out->data_kb == 0)
		out->data_kb = free_kb * DEFAULT_PERCENT / 100 / MIB * MIB;
	while (out->data_kb / out->chunk_kb / CHUNKS_PER_KB > METADATA_MAX_KB)
		out->chunk_kb *= 2;
	out->metadata_kb = out->data_kb / out->chunk_kb / CHUNKS_PER_KB;
	if (out->metadata_kb < METADATA_MIN_KB)
		out->metadata_kb = METADATA_MIN_KB;
	/* LVM keeps a spare of the metadata's size, for repairs. */
	return (g->pool_kb > 0 || out->data_kb >= DATA_MIN_KB) &&
	    out->data_kb <= free_kb - 2 * out->metadata_kb;
}

/* Lists the groups ("free") or disks ("blank") that would hold the pool.
 * Returns the largest, or NULL. */
static const char *
find_places(char list[SERVER_LIST], const struct server *s, const char *kind)
{
	const struct setup_fact *f = NULL;
	const char *best = NULL;
	char size[UNITS_TEXT];
	struct thinpool pool;
	size_t n = 0;

	while ((f = hostsetup_next(&s->facts, kind, NULL, f)) != NULL) {
		int64_t kb = server_number(s, kind, f->key);

		if (!choose_sizes(&pool, &s->goal, kb))
			continue;
		if (best == NULL || kb > server_number(s, kind, best))
			best = f->key;
		if (n + strlen(f->key) + sizeof size + strlen(",  ()") <
		    SERVER_LIST)
			n += (size_t)snprintf(list + n, SERVER_LIST - n,
			    "%s%s (%s)", n > 0 ? ", " : "", f->key,
			    units_text_kb(size, kb));
	}
	list[n] = '\0';
	return best;
}

static const char *
unused_group(char out[SERVER_LIST], const struct server *s)
{
	snprintf(out, SERVER_LIST, "%s", s->goal.group);
	for (unsigned i = 0;
	     strcmp(out, "auto") == 0 || server_has(s, "group", out); i++)
		snprintf(out, SERVER_LIST, "vg%u", i);
	return out;
}

/* Adds a way on that works on this server. */
static int
refuse(const struct server *s, const struct err *why, struct err *err)
{
	char list[SERVER_LIST], group[SERVER_LIST];
	const char *place = find_places(list, s, "free");
	bool is_auto = server_count(s, "group") == 1 && s->goal.disk == NULL;

	if (place != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s. Free space: %s. Use --pool %s", why->msg, list,
		    is_auto ? "auto" : place);
	place = find_places(list, s, "blank");
	if (place != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s. Blank disks: %s. Use --pool %s --disk %s", why->msg,
		    list, unused_group(group, s), place);
	if (s->goal.pool_kb > 0)
		return err_set(err, ERR_REFUSED,
		    "%s. No group or blank disk is large enough; lower "
		    "--pool-size, or add a disk",
		    why->msg);
	return err_set(err, ERR_REFUSED,
	    "%s. It has no blank disk. Add one, or install Debian again and "
	    "give guided LVM only 30 GB of the volume group",
	    why->msg);
}

/* Debian's installer names the group after the host. */
int
thinpool_choose(struct server *s, struct err *err)
{
	const struct setup_fact *only =
	    hostsetup_next(&s->facts, "group", NULL, NULL);
	char groups[SERVER_LIST];
	struct err why;

	if (strcmp(s->goal.group, "auto") == 0) {
		if (only == NULL || server_count(s, "group") > 1) {
			err_set(&why, ERR_REFUSED,
			    "--pool auto needs one volume group, and it has %s",
			    server_list(groups, s, "group"));
			return refuse(s, &why, err);
		}
		s->goal.group = only->key;
	}
	if (s->goal.pool == NULL)
		s->goal.pool = default_name(s);
	return 0;
}

static int
fit(struct thinpool *out, const struct server *s, struct err *err)
{
	const struct server_goal *g = &s->goal;
	bool exists = server_has(s, "group", g->group);
	int64_t free_kb = exists ? server_number(s, "free", g->group) :
				   server_number(s, "disk", "blank");
	bool fits = choose_sizes(out, g, free_kb);
	char size[UNITS_TEXT], groups[SERVER_LIST];

	out->needs_group = !exists;
	if (!exists && g->disk == NULL)
		return err_set(err, ERR_REFUSED,
		    "there is no volume group %s (it has %s)", g->group,
		    server_list(groups, s, "group"));
	if (!exists && !server_has(s, "disk", "blank"))
		return err_set(err, ERR_REFUSED, "cannot use %s: %s", g->disk,
		    server_fact(s, "disk", "used"));
	if (!fits)
		return err_set(err, ERR_REFUSED,
		    "%s has only %s free for the pool and its metadata, and "
		    "xendeck shrinks nothing",
		    exists ? g->group : g->disk, units_text_kb(size, free_kb));
	return 0;
}

int
thinpool_lay_out(struct thinpool *out, const struct server *s, struct err *err)
{
	const struct server_goal *g = &s->goal;
	struct err why;

	if (fit(out, s, &why) != 0)
		return refuse(s, &why, err);
	if (attributes(s)[0] != '\0')
		return err_set(err, ERR_REFUSED,
		    "%s/%s exists, and is no thin pool; choose another name "
		    "with --pool %s/NAME",
		    g->group, g->pool, g->group);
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
