/* Gives a task the size of its snapshots, and the operator their limit. */
#include "tui/cmd/snapshot/snapshot_size.h"

#include "core/base/units.h"

int
verb_snapshot_size(struct verb_result *out, struct task *t,
    const struct volume *const *v, size_t n, enum snapsize_use use,
    const struct model *m, struct err *err)
{
	char size[UNITS_TEXT];
	struct snapsize s;

	if (snapsize_choose(&s, v, n, use, m, err) != 0)
		return -1;
	STEP_PUT(&t->args, .snap.percent = s.percent);
	if (s.pool == NULL || s.percent == 100)
		return 0;
	for (size_t i = 0; i < n; i++)
		if (snapsize_kb(m, v[i], s.percent) > 0)
			verb_warn(out,
			    "The snapshot is lost once %s of %s has changed "
			    "(%d %%).",
			    units_text_kb(size, v[i]->kb / 100 * s.percent),
			    v[i]->name, s.percent);
	if (s.kb > s.pool->free_kb / 2)
		verb_warn(out,
		    "Only %s stays free in %s, so backups may fail until you "
		    "delete the snapshot.",
		    units_text_kb(size, s.pool->free_kb - s.kb), s.pool->name);
	return 0;
}
