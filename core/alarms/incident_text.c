/* Incidents in words, for screens and messages alike. Times are local. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/alarms/incident_priv.h"
#include "core/base/units.h"
#include "core/base/utf8.h"

enum { MOMENT = 48 };

/* "02:44" or "02:44:10". Another day than today adds " on 2026-03-01". */
static const char *
moment(char out[MOMENT], const struct model *m, int64_t ms, bool exact)
{
	const struct tm tm = alarm_local_time(m, ms);
	const struct tm today = alarm_local_time(m, model_wall_ms(m));
	size_t n = strftime(out, MOMENT, exact ? "%H:%M:%S" : "%H:%M", &tm);

	if (tm.tm_yday != today.tm_yday || tm.tm_year != today.tm_year)
		strftime(out + n, MOMENT - n, " on %Y-%m-%d", &tm);
	return out;
}

static const char *
take(char out[INCIDENT_TEXT], struct buf *text)
{
	utf8_clean(out, INCIDENT_TEXT, text->len > 0 ? text->p : "", text->len);
	buf_free(text);
	return out;
}

/* --- In one line --- */

const char *
incident_hit_word(const struct incident *i)
{
	if (i->kind == INCIDENT_UPLINK)
		return "cut off";
	return i->kind == INCIDENT_DISK ? "degraded" : "down";
}

const char *
incident_cure_word(const struct incident *i)
{
	return incident_spares_vms(i) ? "recovered" : "restarted";
}

/* Perhaps nobody was watching the host. */
static const char *
preposition(const struct incident *i)
{
	enum { WATCHED_MS = 600000 };

	if (i->failed_ms == i->found_ms)
		return "by";
	return i->found_ms - i->failed_ms > WATCHED_MS ? "after" : "at";
}

const char *
incident_event(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m)
{
	char at[MOMENT];

	moment(at, m, i->failed_ms, false);
	if (i->count > 1 && i->kind != INCIDENT_CRASH)
		snprintf(out, INCIDENT_TEXT, "%s failed %u times, last at %s",
		    i->subject, i->count, at);
	else if (i->kind == INCIDENT_FAILURE)
		snprintf(out, INCIDENT_TEXT, "%s failed %s %s", i->subject,
		    preposition(i), at);
	else if (i->kind == INCIDENT_REBOOT)
		snprintf(out, INCIDENT_TEXT, "%s went down at %s and rebooted",
		    i->subject, at);
	else if (i->kind == INCIDENT_POWER_CUT)
		snprintf(out, INCIDENT_TEXT, "All hosts went down at %s", at);
	else if (i->kind == INCIDENT_POOL)
		snprintf(out, INCIDENT_TEXT, "%s lost a pool by %s", i->subject,
		    at);
	else if (incident_spares_vms(i))
		snprintf(out, INCIDENT_TEXT, "%s lost %s by %s", i->subject,
		    i->kind == INCIDENT_UPLINK ? "its uplink" :
						 "a mirror's disk",
		    at);
	else if (i->count > 1)
		snprintf(out, INCIDENT_TEXT,
		    "%s crashed %u times, last on %s at %s", i->subject,
		    i->count, i->vms->from, at);
	else if (i->cause != NULL)
		snprintf(out, INCIDENT_TEXT, "%s failed to reboot on %s at %s",
		    i->subject, i->vms->from, at);
	else
		snprintf(out, INCIDENT_TEXT, "%s crashed on %s at %s",
		    i->subject, i->vms->from, at);
	return out;
}

/* The VMs that one clause is about. */
struct group {
	size_t n;
	const char *name; /* of one of them */
	const char *to;   /* the host of all; or "" */
};

static void
join(struct group *g, const struct incident_vm *v)
{
	g->to = g->n++ == 0 || strcmp(g->to, v->to) == 0 ? v->to : "";
	g->name = v->name;
}

static void
put_clause(struct buf *out, const struct group *g, const char *one,
    const char *many)
{
	if (g->n == 0)
		return;
	buf_puts(out, out->len > 0 ? ", " : "");
	if (g->n == 1)
		buf_printf(out, "%s %s", g->name, one);
	else
		buf_printf(out, "%zu VMs %s", g->n, many);
}

const char *
incident_result(char out[INCIDENT_TEXT], const struct incident *i)
{
	struct group fates[FATES] = { { 0 } }, losses[LOSSES] = { { 0 } };
	struct group undone = { 0 };
	const struct group *running = &fates[FATE_RUNNING];
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	for (size_t k = 0; k < i->nvms; k++) {
		bool is_hit =
		    incident_spares_vms(i) && i->vms[k].fate == FATE_WAITING;

		join(&fates[is_hit ? FATE_DOWN : i->vms[k].fate], &i->vms[k]);
		if (i->vms[k].fate == FATE_RUNNING)
			join(&losses[i->vms[k].loss], &i->vms[k]);
		if (i->vms[k].undone[0] != '\0')
			join(&undone, &i->vms[k]);
	}
	put_clause(&text, &fates[FATE_DOWN], "is ", "are ");
	if (fates[FATE_DOWN].n > 0)
		buf_puts(&text, incident_hit_word(i));
	put_clause(&text, &fates[FATE_WAITING], "waits to start",
	    "wait to start");
	put_clause(&text, &fates[FATE_STARTING], "is starting", "are starting");
	put_clause(&text, running, incident_cure_word(i),
	    incident_cure_word(i));
	if (running->n > 0 && running->to[0] != '\0' &&
	    (i->kind == INCIDENT_FAILURE || incident_spares_vms(i)))
		buf_printf(&text, " on %s", running->to);
	if (running->n > 0 && losses[LOSS_WRITES].n == running->n)
		buf_puts(&text, " and lost writes");
	else
		put_clause(&text, &losses[LOSS_WRITES], "lost writes",
		    "lost writes");
	put_clause(&text, &undone, "lost a restore or rollback",
	    "lost a restore or rollback");
	put_clause(&text, &losses[LOSS_UNKNOWN], "may have lost writes",
	    "may have lost writes");
	put_clause(&text, &fates[FATE_STOPPED], "was left stopped",
	    "were left stopped");
	return take(out, &text);
}

/* A fate is final, but the VM may have gone down again. */
static bool
all_run(const struct incident *i, const struct model *m)
{
	for (size_t k = 0; k < i->nvms; k++) {
		const struct vm *vm =
		    incident_model_vm(m, i->cluster, i->vms[k].name);

		if (vm != NULL && (!vm_runs(vm) || model_vm_stale(m, vm)))
			return false;
	}
	return i->fates[FATE_RUNNING] == i->nvms;
}

const char *
incident_title(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&text, incident_event(out, i, m));
	if (i->kind == INCIDENT_FAILURE && i->host == MODEL_NONE)
		buf_puts(&text, " and was removed");
	else if (i->kind == INCIDENT_FAILURE &&
	    (i->repaired || incident_absentee(i, m) == NULL))
		buf_puts(&text, " and is back");
	else if (incident_spares_vms(i) && i->repaired)
		buf_puts(&text, " and has it back");
	buf_printf(&text, "; %s", incident_result(out, i));
	if (i->kind != INCIDENT_FAILURE && !incident_spares_vms(i) &&
	    i->repaired && all_run(i, m))
		buf_puts(&text,
		    i->nvms == 1 ? ", and runs again" : ", and all run again");
	return take(out, &text);
}

/* --- A VM --- */

const char *
incident_vm_loss(char out[INCIDENT_TEXT], const struct incident_vm *v,
    const struct model *m)
{
	char at[MOMENT];

	if (v->fate != FATE_RUNNING)
		out[0] = '\0';
	else if (v->loss == LOSS_WRITES)
		snprintf(out, INCIDENT_TEXT, "lost its writes after %s",
		    moment(at, m, v->replica_ms, true));
	else
		snprintf(out, INCIDENT_TEXT, "%s",
		    v->loss == LOSS_NONE ? "lost no writes" :
					   "may have lost writes");
	return out;
}

/* Returns the span of the lost writes; 0 if there are none, or if they went
 * with an earlier failure of its host. */
static int64_t
lost_ms(const struct incident *i, const struct incident_vm *v)
{
	if (v->fate != FATE_RUNNING || v->loss != LOSS_WRITES ||
	    v->since_ms < i->failed_ms)
		return 0;
	return i->failed_ms - v->replica_ms;
}

const char *
incident_vm_line(char out[INCIDENT_TEXT], const struct incident *i,
    const struct incident_vm *v, const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char at[MOMENT];

	if (v->fate == FATE_DOWN)
		buf_puts(&text, v->why);
	else if (v->fate == FATE_WAITING && incident_spares_vms(i))
		buf_printf(&text, "%s is %s", v->name, incident_hit_word(i));
	else if (v->fate == FATE_WAITING)
		buf_printf(&text, "%s is down, and waits to start", v->name);
	else if (v->fate == FATE_STARTING)
		buf_printf(&text, "%s is starting on %s", v->name, v->to);
	else if (v->fate == FATE_STOPPED)
		buf_printf(&text, "%s was stopped or removed on purpose",
		    v->name);
	else
		buf_printf(&text, "%s %s on %s at %s, and %s", v->name,
		    incident_cure_word(i), v->to,
		    moment(at, m, v->since_ms, false),
		    incident_vm_loss(out, v, m));
	if (lost_ms(i, v) > 0)
		buf_printf(&text, ", those of about %s",
		    units_text_age(at, lost_ms(i, v)));
	if (v->kept[0] != '\0')
		buf_printf(&text, " (kept on %s as %s until purged)", v->from,
		    v->kept);
	if (v->undone[0] != '\0')
		buf_printf(&text,
		    ". The failover has undone its last %s: %s runs on the "
		    "data from before, so repeat the %s",
		    v->undone, v->name, v->undone);
	return take(out, &text);
}

/* --- The whole story --- */

static void
put_hosts(struct buf *out, const struct incident *i, const struct model *m)
{
	const struct host *absent =
	    i->repaired ? NULL : incident_absentee(i, m);
	char at[MOMENT];

	if (i->cause != NULL)
		buf_printf(out, " xl did not start it again: %s.", i->cause);
	if (i->kind == INCIDENT_POWER_CUT)
		buf_puts(out,
		    " xendeck did not plan that: they were rebooted, or lost "
		    "power.");
	if (i->kind == INCIDENT_REBOOT)
		buf_puts(out,
		    " xendeck did not plan that: it may have crashed or lost "
		    "power.");
	if (absent != NULL && i->kind == INCIDENT_FAILURE && i->back_ms == 0)
		buf_puts(out,
		    i->confirmed ?
			" An operator has confirmed that it is off." :
			" Its fence device has verified that it is off.");
	else if (absent != NULL)
		buf_printf(out, " %s is unreachable.", absent->name);
	else if (i->kind == INCIDENT_POWER_CUT && i->back_ms != 0)
		buf_printf(out, " They came back at %s.",
		    moment(at, m, i->back_ms, false));
	else if ((i->host != MODEL_NONE || incident_spares_vms(i)) &&
	    i->back_ms != 0)
		buf_printf(out, " It came back at %s.",
		    moment(at, m, i->back_ms, false));
}

/* Whether any VM got other disks while the host was away, as by a restore. The
 * incident lists only the VMs that are known to have run there. */
static bool
has_replaced_disks(const struct incident *i, const struct model *m)
{
	struct notice n = { NOTICE_PROMOTED, i->cluster, .name = "" };

	while (i->kind == INCIDENT_FAILURE && notice_step(m, &n))
		if (incident_precedes(i, &n, m) &&
		    (i->back_ms == 0 || notice_at_ms(&n) <= i->back_ms))
			return true;
	return false;
}

static void
put_losses(struct buf *out, const struct incident *i, const struct model *m)
{
	const struct incident_vm *lost = NULL, *kept = NULL;
	size_t intact = 0;

	for (size_t k = 0; k < i->nvms; k++) {
		const struct incident_vm *v = &i->vms[k];

		intact += v->loss == LOSS_NONE;
		if (v->kept[0] != '\0' && kept == NULL)
			kept = v;
		if (v->kept[0] == '\0' && v->loss == LOSS_WRITES)
			lost = v;
	}
	if ((intact == i->nvms && !has_replaced_disks(i, m)) ||
	    (i->kind == INCIDENT_CRASH && i->fates[FATE_RUNNING] == 0))
		buf_puts(out, "No disk went back to an older state.\n");
	if (lost != NULL)
		buf_printf(out,
		    "A VM that restarts from its replica lacks the later "
		    "writes. They are only on the old disks of %s. When those "
		    "are back, xendeck sets them aside for you.\n",
		    lost->from);
	if (kept != NULL)
		buf_printf(out,
		    "The lost writes are kept on %s, but not merged back. "
		    "Those of %s are in the volumes whose names begin with "
		    "deleted.%s: see xendeck volume list %s.\n"
		    "If you need them, copy such a VOLUME for a VM to read: "
		    "xendeck volume clone VOLUME rescued --on %s\n"
		    "If not, delete them for good: xendeck purge %s\n",
		    kept->from, kept->name, kept->kept, kept->name, kept->from,
		    kept->kept);
}

void
incident_summary(struct buf *out, const struct incident *i,
    const struct model *m)
{
	char text[INCIDENT_TEXT];

	buf_printf(out, "%s.", incident_event(text, i, m));
	put_hosts(out, i, m);
	buf_printf(out, "\n%s.\n",
	    i->nvms > 1 ? incident_result(text, i) :
			  incident_vm_line(text, i, i->vms, m));
	put_losses(out, i, m);
}

enum { RANKS = (int)FATES * (int)LOSSES };

static unsigned
rank_of(const struct incident_vm *v)
{
	static const unsigned ranks[LOSSES] = {
		[LOSS_UNKNOWN] = 1, [LOSS_NONE] = 2
	};

	return (unsigned)v->fate * LOSSES + ranks[v->loss];
}

void
incident_list_vms(struct buf *out, const struct incident *i, size_t most,
    const struct model *m)
{
	char text[INCIDENT_TEXT];
	size_t n = 0;

	for (unsigned rank = 0; rank < RANKS; rank++)
		for (size_t k = 0; k < i->nvms; k++)
			if (rank_of(&i->vms[k]) == rank && n++ < most)
				buf_printf(out, "%s.\n",
				    incident_vm_line(text, i, &i->vms[k], m));
}

void
incident_story(struct buf *out, const struct incident *i, const struct model *m)
{
	enum { FEW = 3 };
	char text[INCIDENT_TEXT];

	buf_printf(out, "%s.\n",
	    i->nvms > 1 ? incident_title(text, i, m) :
			  incident_event(text, i, m));
	incident_list_vms(out, i, FEW, m);
	if (i->nvms > FEW)
		buf_puts(out, "xendeck alarms --incidents lists all VMs.\n");
}
