/* Columns of what a VM is made from and has: its template, first disk, first
 * network interface. What there is more of is in its details. */
#include "core/model/backupstate.h"
#include "core/model/mirror.h"
#include "core/protect/verdict.h"
#include "tui/table/columns.h"

#include <stdio.h>
#include <string.h>

#include "core/protect/replicaduty.h"
#include "tui/term/text.h"

/* The first of n, and how many more there are. */
static void
say_first(struct cell_text *out, const char *first, size_t n)
{
	column_say(out, first, STYLE_NORMAL);
	if (first != NULL && n > 1 && strlen(first) < sizeof out->buf / 2) {
		snprintf(out->buf, sizeof out->buf, "%.*s +%zu",
		    (int)sizeof out->buf / 2, first, n - 1);
		out->s = out->buf;
	}
}

/* --- Disk --------------------------------------------------------------------- */

/* "/dev/vgs/web1" is known by "vgs/web1". */
static const char *
disk_of(const struct item *it)
{
	const char *target;

	if (it->vm == NULL || it->vm->detail.ndisks == 0)
		return NULL;
	target = it->vm->detail.disks[0].target;
	if (target == NULL)
		return it->vm->detail.disks[0].vdev;
	if (strncmp(target, "/dev/", 5) == 0)
		target += 5;
	return strncmp(target, "mapper/", 7) == 0 ? target + 7 : target;
}

void
column_disk(const struct item *it, struct cell_text *out)
{
	say_first(out, disk_of(it), it->vm != NULL ? it->vm->detail.ndisks :
	    0);
}

struct sort_key
column_key_disk(const struct item *it)
{
	return column_by_text(disk_of(it));
}

/* --- Network -------------------------------------------------------------------- */

static const char *
mac_of(const struct item *it)
{
	return it->vm != NULL && it->vm->detail.nnics > 0 ?
	    it->vm->detail.nics[0].mac : NULL;
}

void
column_mac(const struct item *it, struct cell_text *out)
{
	say_first(out, mac_of(it), it->vm != NULL ? it->vm->detail.nnics : 0);
}

struct sort_key
column_key_mac(const struct item *it)
{
	return column_by_text(mac_of(it));
}

/* --- Template ------------------------------------------------------------------- */

static const char *
template_of(const struct item *it)
{
	return it->vm != NULL && it->vm->conf != NULL ?
	    it->vm->conf->template : NULL;
}

void
column_template(const struct item *it, struct cell_text *out)
{
	column_say(out, template_of(it), STYLE_NORMAL);
}

struct sort_key
column_key_template(const struct item *it)
{
	return column_by_text(template_of(it));
}

void
column_backup(const struct item *it, struct cell_text *out)
{
	int64_t ms = it->vm != NULL ?
	    backupstate_newest_ms(it->f->model, it->vm) : INT64_MAX;
	struct gap gap;

	if (ms == INT64_MAX && it->vm != NULL && notice_is_followed(it->f->model))
		column_say(out, "never", STYLE_FAINT);
	if (ms == INT64_MAX)
		return;
	text_age(out->buf, ms);
	column_say(out, out->buf, verdict_alarm(&gap, GAP_ALARM_BACKUP,
	    it->f->model, it->vm) ? STYLE_WARN : STYLE_NORMAL);
}

struct sort_key
column_key_backup(const struct item *it)
{
	return column_by(backupstate_newest_ms(it->f->model, it->vm));
}

static int64_t
replica_age_ms(const struct item *it)
{
	return it->vm != NULL ?
	    replicaduty_age_ms(it->f->model, it->vm, MODEL_NONE) : INT64_MAX;
}

void
column_replica(const struct item *it, struct cell_text *out)
{
	int64_t ms = replica_age_ms(it);
	char why[NOTICE_TEXT];
	bool late = it->vm != NULL &&
	    replicaduty_trouble(why, it->f->model, it->vm, MODEL_NONE) != NULL;
	struct mirror mirror;

	if (it->vm != NULL && mirror_of(&mirror, it->f->model, it->vm) != MIRROR_NONE) {
		column_say(out, mirror.state == MIRROR_RESYNC ? "resync" : "mirror",
		    late || mirror.state > MIRROR_PARTIAL ? STYLE_WARN : STYLE_NORMAL);
	} else if (ms != INT64_MAX) {
		text_age(out->buf, ms);
		column_say(out, out->buf, late ? STYLE_WARN : STYLE_NORMAL);
	} else if (late) {
		column_say(out, "none", STYLE_WARN);
	}
}

struct sort_key
column_key_replica(const struct item *it)
{
	return column_by(replica_age_ms(it));
}
