/* An alarm in full: what is wrong, since when, who takes care of it, and what to do
 * about it, for whoever is woken by it. */
#include <stdio.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/buf.h"
#include "core/model/mirror.h"
#include "core/model/notice.h"
#include "tui/views/alarms.h"
#include "tui/views/keymap.h"
#include "tui/term/text.h"

/* What an alarm means. Commands come only from its remedy. */
static const char *const meanings[ALARM_NKINDS] = {
	[ALARM_VM_TWICE] = "Two domains write to the same disks, and each "
	    "second makes it worse. Pause one at once. Then check which of them "
	    "has the right data, and kill the other. Check its file systems "
	    "before it is used again.",
	[ALARM_VM_MAYBE] = "Check by other means, such as its management "
	    "board, whether the unreachable host is still up. If it is, cut "
	    "its power, or kill the reachable domain.",
	[ALARM_VM_CRASHED] = "Its console may show why it crashed. It cannot "
	    "start while its old domain still holds memory.",
	[ALARM_VM_DOWN] = "If it should stay down, stop it.",
	[ALARM_VM_MISSING] = "If it was shut down on purpose, acknowledge "
	    "this. It cannot start for as long as it may run on an unreachable "
	    "host.",
	[ALARM_VM_LOST] = "Its disks went with a host that is off, removed or "
	    "reinstalled. Its actions menu begins with the ways back. If you no "
	    "longer need it, delete it.",
	[ALARM_HOST_DOWN] = "Its VMs may still run. Check by other means, such "
	    "as its management board, whether it is up.",
	[ALARM_HOST_REFUSED] = "There is no automatic retry. Fix the cause, "
	    "then reconnect from the host's actions menu.",
	[ALARM_HOST_MEMORY] = "It may have no memory for more VMs.",
	[ALARM_HOST_CPU] = "Its VMs compete for CPU time.",
	[ALARM_VM_CPU] = "It may need more vCPUs, or have a runaway process: "
	    "check its console.",
	[ALARM_VM_AUTOSTART] = "Two copies destroy its disks, so act before that "
	    "host reboots. If the host is off, boot it without Xen and remove "
	    "the entry from /etc/xen/auto.",
	[ALARM_HA_UNARMED] = "A host that fails now may not be failed over.",
	[ALARM_HA_TROUBLE] = "Guard keeps trying until the cause is removed.",
	[ALARM_HA_HOLD] = "Guard fences, restarts and backs up nothing during a hold.",
	[ALARM_UNFINISHED] = "A job has broken off, and could not clean up.",
	[ALARM_STORE] = "Backups fail once the store is full. Each backup and "
	    "each pruning measures its space again.",
	[ALARM_MONITORING] = "Check guard, its receivers and the history "
	    "database. Guard buffers its records while the database is down.",
	[ALARM_SERVICE] = "Acknowledge the alarm to stop its escalation.",
	[ALARM_HEALTH] = "Nothing repairs this by itself. The host's details show "
	    "every item.",
	[ALARM_DEGRADED] = "Wait for a rebuild to end, or replace the failed part: one "
	    "more fault may stop VMs. Extend a pool that fills up.",
	[ALARM_BACKUP] = "The alarm ends when the job that failed or is overdue "
	    "succeeds.",
	[ALARM_INCIDENT] = "It stays listed until you acknowledge it.",
	[ALARM_PROTECTION] = "It would not survive all that it was set up for.",
	[ALARM_MAINTENANCE] = "No VM can fail over to it.",
	[ALARM_SNAPSHOT] = "The snapshot ties the VM to its host.",
	[ALARM_SURGE] = "Ransomware looks like this, and so does an upgrade. "
	    "Acknowledging it lets pruning delete the last backup from before.",
	[ALARM_REPLICA] = "A failover would lose more than planned.",
	[ALARM_VM_NAME] = "Commands that use the name may hit the wrong VM. "
	    "Rename one of them.",
};

static const char failed_over[] = "Its VMs run elsewhere because it was "
    "confirmed down. If it is still up, they run twice: if in doubt, cut its "
    "power.";

static const char off_with_vms[] = "Its fence device reports that its power is "
    "off, so its VMs are down.";
static const char off[] = "Its fence device has verified that its power is off.";
static const char fenced[] = "It was fenced, and has not answered since.";

static const char *
meaning_of(const struct alarm *x, const struct model *m)
{
	const struct host *h = x->kind == ALARM_HOST_DOWN ?
	    model_host(m, x->host) : NULL;
	const struct vm *vm = model_vm(m, x->vm);

	if (x->kind == ALARM_REPLICA && vm != NULL && mirror_has(m, vm))
		return "The two sides of its mirror may differ.";
	if (x->kind == ALARM_VM_AUTOSTART && x->item != NULL)
		return "Exactly one host, or guard, should start a VM at boot.";
	if (h == NULL)
		return meanings[x->kind];
	if (notice_is_down_as(m, h, NOTICE_OFF))
		return h->ncopies > 0 ? off_with_vms : off;
	if (h->ncopies == 0 && notice_is_booting(m, h))
		return "It was powered on, and is booting.";
	if (h->ncopies == 0 && notice_fenced_ms(m, h) != 0)
		return fenced;
	return h->nsworn > 0 && h->ncopies == 0 ? failed_over : meanings[x->kind];
}

static void
put_times(struct buf *out, const struct alarm *x, const struct frame *f)
{
	struct mono until = x->state == ALARM_ENDED ? x->ended : f->now;
	char since[TEXT_MAX], lasted[TEXT_MAX];

	text_when(since, x->since_wall_ms, f->wall_ms);
	text_uptime(lasted, mono_diff_ms(until, x->since) / 1000);
	if (x->state == ALARM_ENDED)
		buf_printf(out, "It began %s and ended after %s.\n", since,
		    lasted);
	else
		buf_printf(out, "It began %s and has been active for %s.\n",
		    since,
		    lasted);
	if (x->place != NULL && x->kind != ALARM_VM_TWICE)
		buf_printf(out, "The VM is or was on %s.\n", x->place);
}

static void
put_remedy(struct buf *out, const struct alarm *x, const struct frame *f)
{
	const struct remedy r = alarm_remedy(f->alarms, x, f->model);
	char text[REMEDY_TEXT], key[KEYMAP_NAME];

	if (r.id == REMEDY_NONE)
		return;
	buf_printf(out, "Next: %s\n", remedy_text(text, &r, ":", f->model));
	if (remedy_form(text, &r, f->model)[0] != '\0')
		buf_printf(out, "Press %s for that.\n",
		    keymap_first(key, f->keys, "alarm-details"));
	buf_puts(out, "\n");
}

void
alarm_advise(struct buf *out, const struct alarm *x, const struct frame *f)
{
	const struct remedy r = alarm_remedy(f->alarms, x, f->model);
	const struct incident *i = alarms_incident_of(f->alarms, x);
	char text[REMEDY_TEXT], event[INCIDENT_TEXT];

	if (x->state != ALARM_ENDED && r.id != REMEDY_NONE)
		buf_printf(out, "Next: %s\n", remedy_text(text, &r, ":", f->model));
	if (i != NULL && x->kind == ALARM_INCIDENT) {
		incident_report(out, i, f->alarms, f->model);
		return;
	}
	if (i != NULL)
		buf_printf(out, "It follows from an incident: %s.\n",
		    incident_event(event, i, f->model));
	else if (x->cause == CAUSE_ABSENCE)
		buf_puts(out, "It follows from a host's outage or maintenance.\n");
	put_times(out, x, f);
	if (x->state != ALARM_ENDED)
		buf_printf(out, "%s\n", meaning_of(x, f->model));
}

void
alarm_explain(struct buf *out, const struct alarm *x, const struct frame *f)
{
	const struct incident *i = alarms_incident_of(f->alarms, x);
	char text[INCIDENT_TEXT], key[KEYMAP_NAME];

	if (i != NULL && x->kind == ALARM_INCIDENT) {
		put_remedy(out, x, f);
		incident_report(out, i, f->alarms, f->model);
		buf_puts(out, "\n");
	} else {
		alarm_sentence(x, text, sizeof text);
		buf_printf(out, "%s.\n\n", text);
		put_remedy(out, x, f);
		put_times(out, x, f);
	}
	if (i != NULL && x->kind != ALARM_INCIDENT)
		buf_printf(out, "It follows from an incident: %s.\n",
		    incident_event(text, i, f->model));
	else if (x->cause == CAUSE_ABSENCE)
		buf_puts(out, "It follows from a host's outage or maintenance.\n");
	if (x->acked) {
		text_when(text, x->acked_wall_ms, f->wall_ms);
		buf_printf(out, "Acknowledged by %s since %s.\n", x->acked_by,
		    text);
	} else if (x->state != ALARM_ENDED) {
		buf_printf(out, "Not acknowledged yet: press %s.\n",
		    keymap_first(key, f->keys, "acknowledge"));
	}
	if (x->state == ALARM_ENDED)
		return;
	buf_puts(out, "\n");
	buf_printf(out, "%s\n", meaning_of(x, f->model));
}
