/* Reads from the names of volumes how far a task's renames have got. The name
 * under which a task sets a volume aside has the task's time, so only that task
 * can have given it. While an old disk has such a name, any volume under its
 * own name is the new one. Nothing else counts as renamed. */
#include "backends/task/lostnotes.h"

#include <string.h>

#include "backends/pool/volume.h"
#include "backends/task/volumes.h"
#include "core/base/str.h"
#include "core/model/asidename.h"

static bool
sets_aside(const struct renamed_volume *m)
{
	struct asidename name;

	return asidename_read(&name, str_base_name(m->to)) &&
	    name.time[0] != '\0';
}

/* The earlier rename that frees the name which this one gives; or NULL. */
static const struct renamed_volume *
predecessor(const struct renamed_volume *v, const struct renamed_volume *m)
{
	for (; v < m; v++)
		if (strcmp(v->from, m->to) == 0 &&
		    strcmp(v->host, m->host) == 0)
			return v;
	return NULL;
}

/* Whether a volume under the rename's new name can only be its own. A volume
 * without a predecessor follows all old ones. now: what the earlier renames
 * have under their new names. */
static bool
is_telling(const struct renamed_volume *v, const struct renamed_volume *m,
    const struct look *now)
{
	const struct renamed_volume *before = predecessor(v, m);
	bool any = false;

	if (sets_aside(m) || before != NULL)
		return before == NULL || now[before - v].present;
	for (const struct renamed_volume *old = v; old < m; old++) {
		if (sets_aside(old) && !now[old - v].present)
			return false;
		any |= sets_aside(old);
	}
	return any;
}

static int
has_notes(bool *has, struct taskrun *t, struct err *err)
{
	const struct renamed_volume *v = t->args.recovery.renames.v;
	const char *noted = NULL;

	for (size_t i = 0; noted == NULL && i < t->args.recovery.renames.n; i++)
		if (volumes_renamed(t, v[i].host, v[i].from, &noted, err) != 0)
			return -1;
	*has = noted != NULL;
	return 0;
}

/* A look that fails leaves no note, so that the next attempt starts again. */
int
lostnotes_recover(struct taskrun *t, struct err *err)
{
	const struct renamed_volume *v = t->args.recovery.renames.v;
	const size_t n = t->args.recovery.renames.n;
	struct look *now = arena_array(&t->mem, n + 1, sizeof *now);
	bool has;

	if (has_notes(&has, t, err) != 0)
		return -1;
	for (size_t i = 0; !has && i < n; i++)
		if (v[i].to[0] != '\0' && is_telling(v, &v[i], now) &&
		    volume_look(&now[i], t, v[i].host, v[i].to, "raw", err) !=
			0)
			return -1;
	for (size_t i = 0; i < n; i++)
		if (now[i].present &&
		    volumes_note_rename(t, v[i].host, v[i].from, now[i].id,
			err) != 0)
			return -1;
	return 0;
}
