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
		return alarm_infos[x->kind].meaning;
	if (notice_is_down_as(m, h, NOTICE_OFF))
		return h->ncopies > 0 ? off_with_vms : off;
	if (h->ncopies == 0 && notice_is_booting(m, h))
		return "It was powered on, and is booting.";
	if (h->ncopies == 0 && notice_fenced_ms(m, h) != 0)
		return fenced;
	return h->nsworn > 0 && h->ncopies == 0 ? failed_over :
	    alarm_infos[x->kind].meaning;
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
