/* Builds the graph of dom0's storage. */
#include "backends/meter/stack.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/meter/lines.h"
#include "core/base/str.h"
#include "core/xen/obs.h"

/* No real stack is deeper, but invalid input can make a cycle. */
enum { DEPTH_MAX = 16 };

struct builder {
	struct stack s;
	struct arena *a;
	const struct counters *c;
	const struct devfacts *l;
};

static struct stack_node *
named(const struct builder *b, const char *name)
{
	return lines_find(name, b->s.v, b->c->ndevices, sizeof *b->s.v);
}

struct stack_node *
stack_numbered(const struct stack *s, int64_t major, int64_t minor)
{
	for (struct stack_node *n = s->v; n < s->v + s->n; n++)
		if (n->counted != NULL && n->counted->major == major &&
		    n->counted->minor == minor)
			return n;
	return NULL;
}

const struct stack_node *
stack_volume(const struct stack_node *n)
{
	for (int depth = 0; n != NULL && depth < DEPTH_MAX;
	     depth++, n = n->lower)
		if (n->location != NULL)
			return n;
	return NULL;
}

static struct stack_node *
group_of(struct stack_node *n)
{
	while (n->group != n)
		n = n->group = n->group->group;
	return n;
}

static void
lay(struct stack_node *upper, struct stack_node *lower)
{
	if (upper == NULL || lower == NULL || upper == lower)
		return;
	if (upper->lower == NULL)
		upper->lower = lower;
	lower->has_upper = true;
	group_of(upper)->group = group_of(lower);
}

/* Sets the location and the volume from a path. */
static void
place(const struct builder *b, struct stack_node *n, const char *path)
{
	n->volume = str_base_name(path);
	n->location = n->volume > path + 1 ?
	    arena_strndup(b->a, path, (size_t)(n->volume - path) - 1) :
	    "/";
}

/* --- LVM ------------------------------------------------------------------ */

/* Writes "vg0/db1-root" for "vg0-db1--root". It omits a layer, such as
 * "-tpool". */
static void
lv_path(char out[OBS_NAME_MAX + 1], const char *dm_name)
{
	bool has_group = false;
	size_t n = 0;

	for (const char *s = dm_name; *s != '\0' && n < OBS_NAME_MAX; s++) {
		if (*s != '-' || s[1] == '-') {
			out[n++] = *s;
			s += *s == '-';
		} else if (!has_group) {
			out[n++] = '/';
			has_group = true;
		} else {
			break;
		}
	}
	out[n] = '\0';
}

static void
name_lv(const struct builder *b, struct stack_node *n)
{
	const char *name = devfacts_value(b->l, DEVFACT_DM_NAME, n->name);
	const char *below = n->lower == NULL ?
	    NULL :
	    devfacts_value(b->l, DEVFACT_DM_NAME, n->lower->name);
	char path[OBS_NAME_MAX + 1];

	if (name == NULL)
		return;
	lv_path(path, name);
	place(b, n, arena_strdup(b->a, path));
	if (below != NULL &&
	    str_follows(below, strchr(below, '\0'), "-tpool")) {
		lv_path(path, below);
		n->location = arena_strdup(b->a, path);
	}
}

/* --- ZFS ------------------------------------------------------------------ */

/* Returns the pool of that dataset, and adds it if it is new. */
static struct stack_node *
zfs_pool(struct builder *b, const char *dataset)
{
	const char *name = arena_strndup(b->a, dataset, strcspn(dataset, "/"));
	struct stack_node *n = b->s.v + b->c->ndevices;

	while (n < b->s.v + b->s.n && strcmp(n->name, name) != 0)
		n++;
	if (n == b->s.v + b->s.n) {
		*n = (struct stack_node){ .name = name, .group = n };
		b->s.n++;
	}
	return n;
}

static void
add_zfs(struct builder *b, struct stack_node *n)
{
	const char *zvol, *label;
	char numbers[48];

	snprintf(numbers, sizeof numbers, "%" PRId64 ":%" PRId64,
	    n->counted->major, n->counted->minor);
	zvol = devfacts_value(b->l, DEVFACT_ZVOL, numbers);
	label = devfacts_value(b->l, DEVFACT_LABEL, numbers);
	if (zvol != NULL && n->lower == NULL) {
		place(b, n, zvol);
		n->is_in_file_system = true;
		lay(n, zfs_pool(b, zvol));
	} else if (label != NULL && !str_begins(n->name, "zd") &&
	    stack_volume(n) == NULL &&
	    devfacts_value(b->l, DEVFACT_ZFS_MEMBER, numbers) != NULL) {
		/* On a volume, the label would be a guest's. */
		lay(zfs_pool(b, label), n);
	}
}

/* --- Files ---------------------------------------------------------------- */

static const struct counted_mount *
mount_of(const struct counters *c, const char *path)
{
	const struct counted_mount *best = NULL;

	for (size_t i = 0; i < c->nmounts; i++) {
		const struct counted_mount *m = &c->mounts[i];
		const char *rest = str_after(path, m->point);

		if (rest != NULL && (*rest == '/' || str_same(m->point, "/")) &&
		    (best == NULL || strlen(m->point) >= strlen(best->point)))
			best = m;
	}
	return best;
}

static struct stack_node *
source_of(struct builder *b, const struct counted_mount *m)
{
	const char *dm_name = str_after(m->source, "/dev/mapper/");
	const char *device = str_after(m->source, "/dev/");

	if (str_same(m->type, "zfs"))
		return zfs_pool(b, m->source);
	if (dm_name == NULL)
		return named(b, device != NULL ? device : m->source);
	FOR_EACH_DEVFACT (f, b->l, DEVFACT_DM_NAME)
		if (str_same(f->value, dm_name))
			return named(b, f->name);
	return NULL;
}

static void
add_file(struct builder *b, struct stack_node *loop, const char *path)
{
	const struct counted_mount *m = mount_of(b->c, path);

	place(b, loop, path);
	loop->is_in_file_system = true;
	if (m != NULL)
		lay(loop, source_of(b, m));
}

/* --- All of it ------------------------------------------------------------ */

struct stack
stack_build(struct arena *a, const struct counters *c, const struct devfacts *l)
{
	/* Each device, and each file, may add a ZFS pool. */
	size_t room = 2 * c->ndevices + l->of[DEVFACT_FILE].n + 1;
	struct builder b = {
		{ arena_array(a, room, sizeof *b.s.v), c->ndevices }, a, c, l
	};
	struct stack_node *n;

	for (size_t i = 0; i < c->ndevices; i++)
		b.s.v[i] = (struct stack_node){ .name = c->devices[i].name,
			.counted = &c->devices[i],
			.group = &b.s.v[i] };
	FOR_EACH_DEVFACT (f, l, DEVFACT_LOWER)
		lay(named(&b, f->name), named(&b, f->value));
	FOR_EACH_DEVFACT (f, l, DEVFACT_PARTITION)
		lay(named(&b, f->name), named(&b, f->value));
	FOR_EACH_DEVFACT (f, l, DEVFACT_DM_UUID)
		if (str_begins(f->value, "LVM-") &&
		    (n = named(&b, f->name)) != NULL)
			name_lv(&b, n);
	FOR_EACH_DEVFACT (f, l, DEVFACT_FILE)
		if ((n = named(&b, f->name)) != NULL)
			add_file(&b, n, f->value);
	for (size_t i = 0; i < c->ndevices; i++)
		add_zfs(&b, &b.s.v[i]);
	for (n = b.s.v; n < b.s.v + b.s.n; n++)
		n->group = group_of(n);
	return b.s;
}
