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
#include "core/storage/aside_return.h"
#include "core/storage/backup.h"
#include "core/xen/windows.h"
#include "tui/term/text.h"

enum { WHEN_TEXT = TEXT_MAX + 48 };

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

/* "14:00, 3 hours ago", with the date unless it is today's. Returns out. */
static const char *
when_of(char out[WHEN_TEXT], int64_t ms, const struct model *m)
{
	enum { DAY = sizeof "2026-01-31 " - 1, CLOCK = sizeof "14:00" - 1 };
	const int64_t now = model_wall_ms(m);
	char date[TEXT_MAX], today[TEXT_MAX];
	int skip, n;

	text_date(date, ms);
	text_date(today, now);
	skip = strncmp(date, today, DAY) == 0 ? DAY : 0;
	n = snprintf(out, WHEN_TEXT, "%.*s", DAY + CLOCK - skip, date + skip);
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

int
going_back_to_aside(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, const struct aside_point *point, const struct model *m,
    struct err *err)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	struct downtime down;
	int rc;

	going_back_warn(out,
	    &(struct going_back){
		vm->name, "the set-aside state", point->name, .ms = point->ms },
	    m);
	if (verb_stop_checked(&down, out, call, vm, m, err) != 0)
		return -1;
	rc = aside_return(&out->plan, &told, vm, point, m, err);
	if (told.len > 0)
		verb_warn(out, "%.*s", (int)told.len - 1, told.p);
	buf_free(&told);
	if (rc != 0)
		return -1;
	if (copies_keep_content(m, vm) != NULL)
		verb_warn(out, "%s", copies_keep_content(m, vm));
	if (windows_defines(def_of_vm(m, vm, MODEL_NONE)))
		verb_warn(out, WINDOWS_GOES_BACK, vm->name);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	return verb_restart(&down, out, m, err);
}
