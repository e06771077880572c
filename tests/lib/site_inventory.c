/* Writes a site's inventory, as the scripts of backends/pool and the stores
 * would. */
#include <inttypes.h>
#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/xen/diskspec.h"
#include "tests/lib/site_priv.h"
#include "tests/lib/unit.h"

static const char *
without_lead(const char *disk)
{
	return globs_match("omitted:* lacking:* old:*", disk) ?
	    strchr(disk, ':') + 1 :
	    disk;
}

const char *
site_definition(struct arena *a, const struct siteline *line, size_t first)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const char *copy;

	buf_printf(&text, "name = '%s'\nmemory = 1024\ndisk = [",
	    line->words[0]);
	for (size_t i = first; i < line->nwords; i++)
		buf_printf(&text, "%s '%s'", i > first ? "," : "",
		    without_lead(line->words[i]));
	buf_printf(&text, " ]\n%s%s", line->tail,
	    line->tail[0] != '\0' ? "\n" : "");
	copy = siteline_unescape(a, text.p);
	buf_free(&text);
	return copy;
}

const char *
site_volume_id(struct arena *a, const struct siteline *volume)
{
	char id[DISK_PATH_MAX];

	snprintf(id, sizeof id, "%s:%s", volume->host,
	    str_base_name(volume->words[0]));
	return arena_strdup(a, siteline_option(volume, "id", id));
}

static void
put_pool(struct buf *out, struct arena *a, const struct siteline *p)
{
	const char *location = p->words[1];
	const char *sector = siteline_option(p, "sector", NULL);
	char group_id[DISK_PATH_MAX] = "";

	if (globs_match("lvm thin drbd iscsi", p->words[0]))
		snprintf(group_id, sizeof group_id, "%s:%.*s", p->host,
		    (int)strcspn(location, "/"), location);
	buf_printf(out,
	    "%s\tpool\t%s\t%s\t%" PRId64 "\t%" PRId64 "\t%s\t%s\t%s\t%s\n",
	    p->host, p->words[0], location, siteline_kb(p->words[2]),
	    siteline_kb(p->words[3]),
	    siteline_unescape(a, siteline_option(p, "id", group_id)),
	    siteline_option(p, "trait", ""),
	    siteline_option(p, "real", location[0] == '/' ? location : ""),
	    siteline_option(p, "metadata", ""));
	if (sector != NULL)
		buf_printf(out, "%s\tupdate\tsector\t/dev/%s\t%s\n", p->host,
		    location, sector);
}

/* The first one of the volume's group; or "". */
static const char *
usual_thin_pool(const struct sitelines *l, const struct siteline *v)
{
	const char *lv = str_after(v->words[0], "/dev/");
	size_t n = lv != NULL ? strcspn(lv, "/") + 1 : 0;

	for (const struct siteline *p = l->v; n > 0 && p < l->v + l->n; p++)
		if (str_same(p->host, v->host) && str_same(p->kind, "pool") &&
		    str_same(p->words[0], "thin") &&
		    strncmp(p->words[1], lv, n) == 0)
			return p->words[1] + n;
	return "";
}

static void
put_volume(struct buf *out, struct sitelines *l, const struct siteline *v)
{
	const char *path = v->words[0];
	const char *thin = siteline_option(v, "thin", usual_thin_pool(l, v));
	const char *origin = siteline_option(v, "origin", "");
	const char *backing = siteline_option(v, "backing", "");
	bool thick = thin[0] == '\0' && str_begins(path, "/dev/") &&
	    !str_begins(path, "/dev/zvol/");

	buf_printf(out,
	    "%s\tvolume\t%s\t%" PRId64 "\t%s\t%s\t%s\t%" PRId64 "\t%" PRId64
	    "\t%s\t%s\n",
	    v->host, path, siteline_kb(v->words[1]), thin, thick ? origin : "",
	    site_volume_id(&l->mem, v),
	    siteline_kb(siteline_option(v, "used", thick ? "0" : "1G")),
	    siteline_kb(siteline_option(v, "reserves", "0")),
	    siteline_option(v, "block", ""), siteline_option(v, "traits", ""));
	if (origin[0] != '\0')
		buf_printf(out, "%s\tdepends\t%s\t%.*s%s\t%s\n", v->host, path,
		    (int)(str_base_name(path) - path), path, origin,
		    thick ? "snapshot" : "clone");
	if (backing[0] != '\0')
		buf_printf(out, "%s\tdepends\t%s\t%s\toverlay\n", v->host, path,
		    backing);
}

static void
put_mirror(struct buf *out, const struct siteline *v)
{
	const char *below = siteline_option(v, "below", "vg0/thin");
	const char *name = v->words[0];

	buf_printf(out,
	    "%s\tmirror\t/dev/drbd/by-res/%s\t%" PRId64
	    "\t%s\tdrbd:%s\t%" PRId64 "\t%s\t/dev/%.*s/xdrbd.%s\n",
	    v->host, name, siteline_kb(v->words[1]),
	    siteline_option(v, "pair", "h0+h1"), name,
	    siteline_kb(siteline_option(v, "used", "1G")), below,
	    (int)strcspn(below, "/"), below,
	    siteline_option(v, "minor", "100"));
}

static void
put_saved_disk(struct buf *out, struct arena *a, const char *word)
{
	char path[DISK_PATH_MAX];
	struct obs_disk d;

	if (!diskspec_read(&d, a, without_lead(word)) || d.readonly ||
	    !diskspec_path(path, &d) || str_begins(word, "lacking:"))
		return;
	buf_printf(out, "\t%s\t%s\t8589934592\t%s\n",
	    str_begins(word, "omitted:") ? "omitted" : "disk", d.vdev, path);
	if (without_lead(word) == word)
		buf_printf(out, "\tsum\t%s\tsum-of-%s\t1073741824\n", d.vdev,
		    d.vdev);
}

static void
put_backup(struct buf *out, struct arena *a, const struct siteline *b)
{
	const char *vm = b->words[0], *id = b->words[1];

	buf_printf(out, "\tbackup\tc0\t%s\t%s\t1048576\tcrash\n", vm, id);
	buf_printf(out, "\tchosen\tc0\t%s\t%s\n\tformat\t1\n", vm, id);
	for (size_t i = 2; i < b->nwords; i++)
		put_saved_disk(out, a, b->words[i]);
	for (const char *s = site_definition(a, b, 2); *s != '\0';
	     s = str_next_line(s))
		buf_printf(out, "\tdef\t%.*s\n", (int)strcspn(s, "\n"), s);
}

static bool
is_listed(const struct sitelines *l, const char *host)
{
	const struct siteline *is = sitelines_find(l, host, "is", NULL);

	return is == NULL || !globs_match("down off unlisted", is->words[0]);
}

void
site_put_inventory(struct buf *out, struct sitelines *l,
    const struct conf *conf)
{
	for (size_t i = 0; i < conf->nhosts; i++) {
		const char *host = conf->hosts[i].name;

		if (is_listed(l, host))
			buf_printf(out, "%s\tlisted\n", host);
		else if (sitelines_find(l, host, "is", "unlisted") != NULL)
			buf_printf(out, "%s\terror\tlvs timed out\n", host);
	}
	for (const struct siteline *o = l->v; o < l->v + l->n; o++) {
		if (!is_listed(l, o->host))
			continue;
		if (str_same(o->kind, "pool"))
			put_pool(out, &l->mem, o);
		else if (str_same(o->kind, "volume"))
			put_volume(out, l, o);
		else if (str_same(o->kind, "mirror"))
			put_mirror(out, o);
		else if (str_same(o->kind, "saved"))
			put_backup(out, &l->mem, o);
		else if (str_same(o->kind, "list"))
			buf_printf(out, "%s\t%s\n", o->host,
			    siteline_unescape(&l->mem, o->text));
	}
	buf_puts(out, "\tlisted\n");
}
