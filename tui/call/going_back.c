/* Says how far a VM goes back, and plans its return to disks that were set
 * aside. Times are local, so this is no part of core. */
#include "tui/call/going_back.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/quote.h"
#include "core/base/words.h"
#include "core/model/defdiff.h"
#include "core/pools/copies.h"
#include "core/restore/wayback.h"
#include "core/safety/controller_risk.h"
#include "core/storage/aside_return.h"
#include "core/storage/backup.h"
#include "core/storage/trash.h"
#include "tui/term/text.h"
#include "tui/term/zone.h"

enum { WHEN_TEXT = TEXT_MAX + ZONE_LETTERS + 48 };

/* Rounded down, in the largest unit of which two have passed. */
static void
put_age(char *out, size_t size, int64_t s)
{
	static const struct {
		const char *name;
		int64_t s;
	} units[] = { { "day", 86400 }, { "hour", 3600 }, { "minute", 60 },
		{ "second", 1 } };
	size_t i = 0;

	while (units[i].s > 1 && s < 2 * units[i].s)
		i++;
	snprintf(out, size, ", %" PRId64 " %s%s ago", s / units[i].s,
	    units[i].name, words_plural((size_t)s));
}

/* "14:00 CET, 3 hours ago", with the date unless it is today's. Returns out. */
static const char *
when_of(char out[WHEN_TEXT], int64_t ms, const struct model *m)
{
	enum { DAY = sizeof "2026-01-31 " - 1, CLOCK = sizeof "14:00" - 1 };
	const int64_t now = model_wall_ms(m);
	char date[TEXT_MAX], today[TEXT_MAX], zone[ZONE_LETTERS];
	int skip, n;

	text_date(date, ms);
	text_date(today, now);
	skip = strncmp(date, today, DAY) == 0 ? DAY : 0;
	n = snprintf(out, WHEN_TEXT, "%.*s %s", DAY + CLOCK - skip, date + skip,
	    zone_letters(zone, ms));
	if (ms <= now)
		put_age(out + n, WHEN_TEXT - (size_t)n, (now - ms) / 1000);
	return out;
}

void
going_back_warn(struct verb_result *out, const struct going_back *g,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char when[WHEN_TEXT];

	if (g->vdev != NULL)
		buf_printf(&text, "Disk %s of ", g->vdev);
	if (g->ms >= 0)
		buf_printf(&text, "%s goes back to %s (%s %s). ", g->vm,
		    when_of(when, g->ms, m), g->kind, g->name);
	else
		buf_printf(&text,
		    "%s goes back to %s %s, whose time is unknown. ", g->vm,
		    g->kind, g->name);
	if (g->loss != NULL) {
		buf_printf(&text, "This cannot be undone: %s.", g->loss);
	} else {
		buf_printf(&text, "Its present %s kept; undo with: ",
		    g->vdev != NULL ? "content is" : "disks are");
		quote_argv(&text,
		    (const char *const[]){
			"xendeck", "rewind", g->vm, "--undo", NULL });
	}
	verb_warn(out, "%s", text.p);
	buf_free(&text);
}

void
going_back_name_backup(struct verb_result *out, const char *id,
    const struct model *m)
{
	char when[WHEN_TEXT], named[TEXT_MAX];

	snprintf(named, sizeof named, "(backup %s", id);
	if (strstr(out->warning, named) == NULL)
		verb_warn(out, "This is backup %s, from %s.", id,
		    when_of(when, backup_id_ms(id), m));
}

void
going_back_name_surge(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct model *m)
{
	const struct timeline_point *held = wayback_before_surge(t, p);
	char when[WHEN_TEXT];

	if (held != NULL)
		verb_warn(out,
		    "Warning: this point may hold a surge of changes. The last "
		    "backup before that is %s, from %s.",
		    held->name, when_of(when, held->ms, m));
	else if (p->is_surge)
		verb_warn(out,
		    "Warning: this point holds a surge of changes, which may "
		    "have begun some backups earlier.");
}

void
going_back_name_skipped(struct verb_result *out, const struct timeline *t,
    const struct timeline_choice *c, const struct model *m)
{
	const struct timeline_point *p = c->skipped;
	char when[WHEN_TEXT];

	if (p == NULL)
		return;
	if (p->obstacle != NULL)
		verb_warn(out, "The newer %s %s, from %s, is %s.",
		    timeline_kind_name(p->kind), p->name,
		    when_of(when, p->ms, m), p->obstacle);
	else
		verb_warn(out,
		    "%s has a newer%s point, from %s. To take that, run: "
		    "xendeck rewind %s --to %s",
		    t->name, p->lacks_volume ? ", partial" : "",
		    when_of(when, p->ms, m), t->name, p->name);
}

int
going_back_to_deleted(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct model *m, struct err *err)
{
	struct buf listed = BUF_INIT(TASK_MAX);
	char when[WHEN_TEXT] = "an unknown time";
	int rc;

	if (p->aside->former == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has no definition of %s; first run: xendeck undelete "
		    "%s",
		    p->name, t->name, t->name);
	if (p->obstacle != NULL)
		return err_set(err, ERR_FAILED,
		    "%s is %s; choose another point from: xendeck rewind %s",
		    p->name, p->obstacle, t->name);
	rc = trash_recover(&out->plan, &listed,
	    model_conf(m)->clusters[t->cluster].name, p->name, m, err);
	if (p->ms >= 0)
		when_of(when, p->ms, m);
	if (rc == 0)
		verb_warn(out,
		    "%s comes back on %s as it was at %s (%s)%s. This "
		    "recovers:%.850s",
		    t->name, p->place, when, p->name,
		    p->lacks_volume ? ", but lacks a disk" : "", listed.p);
	buf_free(&listed);
	out->harmless = true;
	return rc;
}

int
going_back_to_aside(struct verb_result *out, const struct vm *vm,
    const struct aside_point *point, const struct model *m, struct err *err)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	struct downtime down;
	int rc;

	going_back_warn(out,
	    &(struct going_back){
		vm->name, "the set-aside state", point->name, .ms = point->ms },
	    m);
	if (verb_stop_checked(&down, out, true, vm, m, err) != 0)
		return -1;
	rc = aside_return(&out->plan, &told, vm, point, m, err);
	if (told.len > 0)
		verb_warn(out, "%.*s", (int)told.len - 1, told.p);
	buf_free(&told);
	if (rc != 0)
		return -1;
	controller_risk_declare(&out->plan.risks,
	    controller_of(m, vm, MODEL_NONE), vm->name);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	return verb_restart(&down, out, m, err);
}
