/* A VM's verdict in words, for tables and details. It judges nothing. */
#include "core/protect/protection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/units.h"
#include "core/config/conf_schema.h"
#include "core/model/hourly.h"
#include "core/model/lost.h"
#include "core/model/vmrule.h"

/* Whether it only lacks a first backup, which guard is about to make. */
static bool
awaits_guard(const struct gap *g)
{
	return (g->kind == GAP_NO_BACKUP || g->kind == GAP_FIRST_BACKUP) &&
	    g->level == GAP_IS_PASSING && g->away == NULL;
}

static void
describe_gap(struct protection *p, const struct model *m)
{
	if (awaits_guard(&p->cause))
		p->cause.remedy.id = REMEDY_NONE;
	gap_text(p->gap, &p->cause, m);
	remedy_command(p->fix, &p->cause.remedy, m);
}

/* --- Backups --- */

/* A schedule is in the zone of guard's machine, which is named for a reader in
 * another one. Without m, the time is as the settings have it. */
static void
put_time(struct buf *out, const char *at, const struct model *m)
{
	const struct conf *conf = m != NULL ? model_conf(m) : NULL;
	int32_t ahead_s;

	buf_printf(out, " at %s", at);
	if (conf == NULL || conf->ahead_s == NULL ||
	    conf->reader_ahead_s == NULL)
		return;
	ahead_s = conf->ahead_s(model_wall_ms(m));
	if (ahead_s == conf->reader_ahead_s(model_wall_ms(m)))
		return;
	buf_puts(out, " UTC");
	if (ahead_s != 0)
		buf_printf(out, "%c%02d:%02d", ahead_s < 0 ? '-' : '+',
		    abs(ahead_s) / 3600, abs(ahead_s) / 60 % 60);
}

const char *
protection_schedule(char out[PROTECTION_SCHEDULE], int64_t every_ms,
    const char *at, const struct model *m)
{
	const char *word = conf_word_of(conf_intervals, every_ms);
	struct buf text;

	buf_init(&text, PROTECTION_SCHEDULE - 1);
	if (every_ms == 0) {
		buf_puts(&text, "no schedule");
	} else if (word != NULL) {
		buf_puts(&text, word);
	} else {
		buf_puts(&text, "every ");
		units_put_ms(&text, every_ms);
	}
	if (every_ms > 0 && at != NULL)
		put_time(&text, at, m);
	snprintf(out, PROTECTION_SCHEDULE, "%s", text.p);
	buf_free(&text);
	return out;
}

const char *
protection_interval(char out[PROTECTION_SCHEDULE], int64_t every_ms)
{
	return protection_schedule(out, every_ms, NULL, NULL);
}

const char *
protection_backup_schedule(char out[PROTECTION_SCHEDULE],
    const struct conf_backup *b, const struct model *m)
{
	return b->hourly ? protection_interval(out, HOURLY_MS) :
			   protection_schedule(out, b->every_ms, b->at, m);
}

/* "3 h ago" or "never". Returns out. */
static const char *
ago(char out[PROTECTION_SCHEDULE], int64_t ms)
{
	char age[UNITS_TEXT];

	if (ms == INT64_MAX)
		snprintf(out, PROTECTION_SCHEDULE, "never");
	else
		snprintf(out, PROTECTION_SCHEDULE, "%s ago",
		    units_text_age(age, ms));
	return out;
}

static void
describe_stores(struct protection *p, const struct conf_backup *rule,
    const struct model *m, const struct vm *vm)
{
	const struct confstore_list stores = confstore_of(model_conf(m), rule);
	char age[PROTECTION_SCHEDULE], schedule[PROTECTION_SCHEDULE];
	struct buf text;

	buf_init(&text, sizeof p->text - 1);
	for (size_t i = 0; i < stores.n; i++) {
		const struct conf_backup b =
		    hourly_rule(m, vm->cluster, vm->name, stores.v[i]);

		buf_puts(&text, i > 0 ? "; " : "");
		if (i > 0 || !confstore_is_main(stores.v[i]))
			buf_printf(&text, "in %s ", stores.v[i]);
		buf_printf(&text, "%s, %s",
		    ago(age,
			backupstate_age_ms(m, NOTICE_BACKUP, vm, stores.v[i])),
		    protection_backup_schedule(schedule, &b, m));
	}
	if (rule != NULL && rule->exclude != NULL && rule->exclude[0] != '\0')
		buf_printf(&text, "; without %.60s", rule->exclude);
	snprintf(p->text, sizeof p->text, "%s", text.p);
	buf_free(&text);
}

bool
protection_test(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	const struct notice *n =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);
	char age[PROTECTION_SCHEDULE];

	*p = (struct protection){ .brief = "never", .text = "never" };
	if (n == NULL)
		return false;
	snprintf(p->brief, sizeof p->brief, "%.*s", (int)strcspn(n->text, ":"),
	    n->text);
	snprintf(p->text, sizeof p->text, "%.20s, %.350s",
	    ago(age, notice_age_ms(m, NOTICE_VERDICT, vm)), n->text);
	return true;
}

/* Cron may make the backups, so a missing guard shows only once one is overdue.
 */
void
protection_backup(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	enum remedy_id remedy;
	size_t len;

	*p = (struct protection){ .brief = "" };
	verdict_backup(&p->cause, m, vm);
	ago(p->brief, backupstate_newest_ms(m, vm));
	describe_stores(p, vmrule_backup(model_conf(m), vm), m, vm);
	describe_gap(p, m);
	remedy = gap_infos[p->cause.kind].remedy;
	len = strlen(p->gap);
	if ((remedy == REMEDY_BACK_UP || remedy == REMEDY_TEST_BACKUP) &&
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") == NULL)
		snprintf(p->gap + len, sizeof p->gap - len,
		    "; guard is not running");
}

/* --- Failover --- */

static void
describe(struct protection *p, const char *brief, const char *text)
{
	snprintf(p->brief, sizeof p->brief, "%s", brief);
	snprintf(p->text, sizeof p->text, "%s", text);
}

static void
describe_refuge(struct protection *p, const struct verdict_refuge *r,
    const struct model *m, const struct vm *vm)
{
	char age[UNITS_TEXT], from[100] = "";

	if (r->from_replica && r->loss_ms == INT64_MAX)
		snprintf(from, sizeof from, ", from a replica of unknown age");
	else if (r->from_replica)
		snprintf(from, sizeof from, ", from a replica %s old",
		    units_text_age(age, r->loss_ms));
	snprintf(p->brief, sizeof p->brief, "to %.64s, %s",
	    verdict_is_only_refuge(m, vm, r->host) ?
		model_host(m, r->host)->name :
		"another host",
	    r->way == FAILOVER_AUTOMATIC ? "automatic" : "manual");
	snprintf(p->text, sizeof p->text, "%s%s", p->brief, from);
}

/* In a table it takes the place of "automatic", for lack of width. */
static void
add_loss(struct protection *p, const char *loss)
{
	size_t brief = strcspn(p->brief, ","), text = strlen(p->text);

	snprintf(p->brief + brief, sizeof p->brief - brief, ", %s", loss);
	snprintf(p->text + text, sizeof p->text - text, "; %s", loss);
}

void
protection_failover(struct protection *p, const struct model *m,
    const struct vm *vm)
{
	char none[sizeof p->brief] = "none";
	struct verdict_refuge r;

	verdict_failover(&p->cause, &r, m, vm);
	describe_gap(p, m);
	if (r.resync_percent >= 0)
		snprintf(none, sizeof none, "resync %d %%", r.resync_percent);
	switch (r.way) {
	case FAILOVER_NONE: describe(p, none, none); break;
	case FAILOVER_STOPPED:
		describe(p, "stopped", "not needed while it is stopped");
		break;
	case FAILOVER_ONE_HOST:
		describe(p, "one host", "none: its cluster has one host");
		break;
	case FAILOVER_BY_PACEMAKER:
		describe(p, "by Pacemaker", "by Pacemaker");
		break;
	case FAILOVER_MANUAL:
	case FAILOVER_AUTOMATIC: describe_refuge(p, &r, m, vm); break;
	}
	if (r.unfenced)
		add_loss(p, "can lose writes");
	if (r.lossless)
		add_loss(p, "mirrored, loses nothing");
	p->lossless = r.lossless;
}

/* --- Both --- */

bool
protection_has_gap(const struct model *m, const struct vm *vm)
{
	struct verdict_refuge refuge;
	struct gap g;

	if (!notice_is_followed(m) ||
	    (vm->ncopies == 0 && !vm->defined && !lost_is(m, vm)))
		return false;
	verdict_backup(&g, m, vm);
	if (g.kind == GAP_NONE)
		verdict_failover(&g, &refuge, m, vm);
	return g.kind != GAP_NONE;
}

unsigned
protection_count_gaps(const struct model *m)
{
	unsigned n = 0;

	for (size_t i = 0; i < model_nvms(m); i++)
		n += protection_has_gap(m, model_vm_at(m, i));
	return n;
}
