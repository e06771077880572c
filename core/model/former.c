/* Reads and finds the definitions that are set aside. A host lists each line:
 *
 *	alpha	former	/etc/xen/deleted.db-moved..db.cfg.disabled name = "db"
 */
#include "core/model/former.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/xen/defidentity.h"
#include "core/xen/defread.h"

#define KIND     "\tformer\t"
#define DISABLED ".disabled"

/* Reads "deleted.VM..NAME". */
static bool
read_plain_name(struct asidename *n, const char *name)
{
	const char *label = str_after(name, "deleted.");
	const size_t length = asidename_label_length(name);

	if (label == NULL || length == 0 || length >= sizeof n->label)
		return false;
	*n = (struct asidename){ .cause = ASIDE_DELETE,
		.vm_length = length,
		.disk = label + length + strlen("..") };
	memcpy(n->label, label, length);
	return true;
}

/* Returns false if the file names no VM, or was set aside for another cause. */
static bool
read_former(struct former *f, struct arena *mem, const char *path,
    const char *text)
{
	const char *file = str_base_name(path);
	char old[DISK_PATH_MAX];

	if (path[0] != '/' || !globs_fits("deleted.*..?*" DISABLED, file) ||
	    !def_read(&f->def, mem, arena_strdup(mem, text), strlen(text)))
		return false;
	if (!asidename_read(&f->name, file) &&
	    !(read_plain_name(&f->name, file) &&
		asidename_is_for(&f->name, f->def.name)))
		return false;
	snprintf(old, sizeof old, "%.*s%.*s", (int)(file - path), path,
	    (int)(strlen(f->name.disk) - strlen(DISABLED)), f->name.disk);
	f->def.path = arena_strdup(mem, old);
	return true;
}

static void
add_keys(struct inventory *inv, size_t i)
{
	const struct former *f = &inv->formers[i];
	char uuid[UUID_STR];

	uuid_format(uuid, &f->def.uuid);
	nameindex_add(&inv->formers_by_key, f->def.name, i);
	nameindex_add(&inv->formers_by_key, f->name.label, i);
	if (!uuid_is_nil(&f->def.uuid))
		nameindex_add(&inv->formers_by_key, uuid, i);
}

/* The length of "HOST\tformer\tPATH\t" in such a line; else 0. */
static size_t
heading_length(const char *line)
{
	const char *path = str_after(line + strcspn(line, "\t\n"), KIND);

	if (path == NULL || path[strcspn(path, "\t\n")] != '\t')
		return 0;
	return (size_t)(path - line) + strcspn(path, "\t") + 1;
}

/* Appends the file whose first line this is. Returns the line after it. */
static const char *
take_file(struct buf *text, const char *first)
{
	const size_t n = heading_length(first);
	const char *line = first;

	for (; strncmp(line, first, n) == 0; line = str_next_line(line))
		if (text != NULL)
			buf_printf(text, "%.*s\n", (int)strcspn(line + n, "\n"),
			    line + n);
	return line;
}

static const char *
next_file(const char *line)
{
	while (*line != '\0' && heading_length(line) == 0)
		line = str_next_line(line);
	return line;
}

void
former_read_all(struct inventory *inv, const struct conf *conf,
    const char *text)
{
	struct buf file = BUF_INIT(DEFS_FILE_MAX);
	char host[OBS_NAME_MAX + 1], path[OBS_TEXT_MAX + 1];
	size_t n = 0;

	for (const char *s = text; *(s = next_file(s)) != '\0'; n++)
		s = take_file(NULL, s);
	inv->formers = arena_array(&inv->mem, n + 1, sizeof *inv->formers);
	for (const char *s = text; *(s = next_file(s)) != '\0';) {
		struct former *f = &inv->formers[inv->nformers];
		const char *name = strchr(s, '\t') + strlen(KIND);

		snprintf(host, sizeof host, "%.*s", (int)strcspn(s, "\t"), s);
		utf8_clean(path, sizeof path, name, strcspn(name, "\t"));
		buf_clear(&file);
		s = take_file(&file, s);
		*f = (struct former){ .host = conf_find_host(conf, host) };
		if (f->host != CONF_NO_HOST && file.len > 0 &&
		    read_former(f, &inv->mem, arena_strdup(&inv->mem, path),
			file.p))
			add_keys(inv, inv->nformers++);
	}
	buf_free(&file);
}

const struct former *
former_next(const struct model *m, uint32_t cluster, const char *key,
    const struct former *after)
{
	const struct inventory *inv = inventory_of(m);
	size_t at = after != NULL ? (size_t)(after - inv->formers) + 1 : 0;

	while ((at = nameindex_next(&inv->formers_by_key, key, at)) !=
	    NAMEINDEX_END) {
		if (model_host(m, inv->formers[at].host)->cluster == cluster)
			return &inv->formers[at];
		at++;
	}
	return NULL;
}

const struct former *
former_with_label(const struct model *m, uint32_t host, const char *label)
{
	const uint32_t cluster = model_host(m, host)->cluster;
	const struct former *found = NULL;

	for (const struct former *f = NULL;
	     (f = former_next(m, cluster, label, f)) != NULL;)
		if (strcmp(f->name.label, label) == 0 &&
		    (found == NULL || f->host == host))
			found = f;
	return found;
}

bool
former_is_of(const struct former *f, const struct def *d)
{
	if (!uuid_is_nil(&f->def.uuid) || !uuid_is_nil(&d->uuid))
		return uuid_cmp(&f->def.uuid, &d->uuid) == 0;
	return strcmp(f->def.name, d->name) == 0 &&
	    !(asidename_is_deleted(&f->name) && def_is_other_vm(&f->def, d));
}

const struct obs_disk *
former_disk(const struct former *f, const char *name)
{
	char target[DISK_PATH_MAX], path[DISK_PATH_MAX];

	for (size_t i = 0; i < f->def.ndisks; i++) {
		if (!diskspec_path(target, &f->def.disks[i]))
			continue;
		diskspec_canonical(path, target);
		if (strcmp(str_base_name(path), name) == 0)
			return &f->def.disks[i];
	}
	return NULL;
}

bool
former_read_name(struct asidename *n, const struct model *m,
    const struct volume *v)
{
	return asidename_read(n, v->name) ||
	    (read_plain_name(n, v->name) &&
		former_with_label(m, v->host, n->label) != NULL);
}

/* Whether any host lists that disk under its label, as on a shared folder. */
static bool
is_listed(const struct former *f, const char *disk, const struct model *m)
{
	struct asidename n;

	FOR_EACH_KIN (v, inventory_of(m), MODEL_NONE, disk)
		if (former_read_name(&n, m, v) && strcmp(n.disk, disk) == 0 &&
		    strcmp(n.label, f->name.label) == 0)
			return true;
	return false;
}

const struct unlisted *
former_unlisted(const struct former *f, const struct model *m)
{
	char target[DISK_PATH_MAX], path[DISK_PATH_MAX];
	const struct unlisted *u;

	for (const struct obs_disk *d = f->def.disks;
	     d < f->def.disks + f->def.ndisks; d++) {
		if (d->readonly || !diskspec_path(target, d))
			continue;
		diskspec_canonical(path, target);
		u = inventory_unlisted(inventory_of(m), f->host, path);
		if (u != NULL && !is_listed(f, str_base_name(path), m))
			return u;
	}
	return NULL;
}
