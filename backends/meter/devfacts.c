/* The parser of dom0's layout. Its input:
 *
 *   sys/block/dm-4/slaves/dm-2/dev:253:2
 *   sys/block/dm-4/dm/name:vg0-db1--root
 *   sys/bus/xen-backend/devices/vbd-3-51712/physical_device:fd:4
 *   sys/class/net/xenbr0/lower_vif3.0/ifindex:7
 *   run/udev/data/b230:0:S:zvol/tank/db1 */
#include "backends/meter/devfacts.h"

#include <stdlib.h>

#include "backends/meter/lines.h"
#include "core/base/mem.h"
#include "core/base/str.h"

/* A fact's name and value are two of the parts that lines_match() gives. */
static const struct {
	const char *pattern;
	int name, value;
} forms[DEVFACT_KINDS] = {
	[DEVFACT_LOWER] = { "sys/block/*/slaves/*/dev:", 0, 1 },
	[DEVFACT_PARTITION] = { "sys/block/*/*/partition:", 1, 0 },
	[DEVFACT_DM_NAME] = { "sys/block/*/dm/name:", 0, 1 },
	[DEVFACT_DM_UUID] = { "sys/block/*/dm/uuid:", 0, 1 },
	[DEVFACT_FILE] = { "sys/block/*/loop/backing_file:", 0, 1 },
	[DEVFACT_WWID] = { "sys/block/*/device/wwid:", 0, 1 },
	[DEVFACT_VBD] = { "sys/bus/xen-backend/devices/vbd-*/physical_device:",
	    0, 1 },
	[DEVFACT_VIF] = { "sys/bus/xen-backend/devices/vif-*/net/*/ifindex:", 1,
	    0 },
	[DEVFACT_PORT] = { "sys/class/net/*/lower_*/ifindex:", 0, 1 },
	[DEVFACT_SPEED] = { "sys/class/net/*/device/net/*/speed:", 1, 2 },
	[DEVFACT_ZVOL] = { "run/udev/data/b*:*:S:zvol/", 0, 2 },
	[DEVFACT_ZFS_MEMBER] = { "run/udev/data/b*:*:E:ID_FS_TYPE=zfs_member",
	    0, 2 },
	[DEVFACT_LABEL] = { "run/udev/data/b*:*:E:ID_FS_LABEL=", 0, 2 },
};

/* Returns the line's kind, or DEVFACT_KINDS. */
static enum devfact_kind
read_fact(struct devfact *f, char *line)
{
	char *part[LINES_PARTS];
	enum devfact_kind k = 0;

	while (k < DEVFACT_KINDS && !lines_match(line, forms[k].pattern, part))
		k++;
	if (k == DEVFACT_KINDS)
		return k;
	if (k >= DEVFACT_ZVOL)
		part[1][-1] = ':'; /* joins the major and the minor again */
	*f = (struct devfact){ part[forms[k].name], part[forms[k].value] };
	return k;
}

static int
by_name_and_value(const void *va, const void *vb)
{
	const struct devfact *a = va, *b = vb;
	int c = strcmp(a->name, b->name);

	return c != 0 ? c : strcmp(a->value, b->value);
}

void
devfacts_parse(struct devfacts *l, const char *text, size_t n)
{
	size_t count, room[DEVFACT_KINDS + 1] = { 0 };
	struct devfact *facts;
	enum devfact_kind *kinds;
	char **lines;

	arena_reset(&l->mem);
	*l = (struct devfacts){ .mem = l->mem };
	lines = lines_split(&l->mem, text, n, &count);
	facts = x_calloc(count, sizeof *facts);
	kinds = x_calloc(count, sizeof *kinds);
	for (size_t i = 0; i < count; i++)
		room[kinds[i] = read_fact(&facts[i], lines[i])]++;
	for (enum devfact_kind k = 0; k < DEVFACT_KINDS; k++) {
		struct devfact_list *of = &l->of[k];

		of->v = arena_array(&l->mem, room[k], sizeof *of->v);
		for (size_t i = 0; i < count; i++)
			if (kinds[i] == k)
				of->v[of->n++] = facts[i];
		if (of->n > 1)
			qsort(of->v, of->n, sizeof *of->v, by_name_and_value);
	}
	x_free(kinds);
	x_free(facts);
}

const char *
devfacts_value(const struct devfacts *l, enum devfact_kind kind,
    const char *name)
{
	const struct devfact_list *of = &l->of[kind];
	const struct devfact *f = lines_find(name, of->v, of->n, sizeof *of->v);

	return f != NULL ? f->value : NULL;
}
