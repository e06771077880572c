/* See advice.h. The __wrap functions are linked in by ld --wrap. */
#include "tests/deaths/advice.h"

#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/urgency.h"
#include "core/base/str.h"
#include "core/doctor/status.h"
#include "tests/deaths/trial.h"
#include "tui/guard/guarding.h"

static const struct guarding *guard;
static struct advice *of_status;

void __real_guarding_announce(const struct guarding *g);
void __wrap_guarding_announce(const struct guarding *g);
void __real_status_judge(struct status *s);
void __wrap_status_judge(struct status *s);

static bool
calls_vm_down(const struct alarm *x)
{
	return x->kind == ALARM_VM_DOWN ||
	    (x->kind == ALARM_HA_TROUBLE && str_same(x->item, pair_vm()));
}

/* Where the note leaves the host to the operator, that is the survivor. */
static void
read_note(struct advice *a, const char *note)
{
	static const char lead[] = "run: xendeck ";
	const char *command = strstr(note, lead), *host;

	a->then[0] = '\0';
	if (command == NULL)
		return;
	command += strlen(lead);
	if ((host = strstr(command, "HOST")) == NULL)
		snprintf(a->then, sizeof a->then, "%s", command);
	else
		snprintf(a->then, sizeof a->then, "%.*s%s",
		    (int)(host - command), command,
		    pair_host(pair_is_on(ADLER) ? ADLER : FALKE));
}

/* The step is that of the first urgent alarm that sends a mail of its own. */
static void
read_alarms(struct advice *a, const struct alarms *all, const struct model *m)
{
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n = alarms_list(all, v, ALARMS_LIVE_MAX);
	char text[REMEDY_TEXT];

	*a = (struct advice){ .is_urgent = false };
	for (size_t i = 0; i < n; i++) {
		struct remedy r;

		if (!v[i]->on)
			continue;
		alarm_sentence(v[i], text, sizeof text);
		if (calls_vm_down(v[i])) {
			a->calls_vm_down = true;
			lockstep_say("down: %s", text);
		}
		if (a->is_urgent || urgency_of(all, v[i], m) != URGENCY_ACT_NOW)
			continue;
		a->is_urgent = true;
		r = alarm_remedy(all, v[i], m);
		if (remedy_is_step(r.id))
			remedy_command(a->command, &r, m);
		lockstep_say("Act now: %s", text);
		read_note(a, remedy_note(text, &r, m));
		lockstep_say("Next: %s", remedy_text(text, &r, "xendeck ", m));
	}
}

void
__wrap_guarding_announce(const struct guarding *g)
{
	guard = g;
	__real_guarding_announce(g);
}

void
advice_of_guard(struct advice *a)
{
	*a = (struct advice){ .is_urgent = false };
	if (guard != NULL)
		read_alarms(a, guard->alarms, guard->s->model);
}

void
advice_forget_guard(void)
{
	guard = NULL;
}

/* The operator takes the step of the first problem with the VM. */
void
__wrap_status_judge(struct status *s)
{
	__real_status_judge(s);
	if (of_status == NULL)
		return;
	read_alarms(of_status, s->alarms, s->m);
	of_status->command[0] = of_status->then[0] = '\0';
	for (const struct status_line *l = s->v; l < s->v + s->n; l++)
		if (l->grade == GRADE_PROBLEM && l->topic == STATUS_VMS) {
			snprintf(of_status->command, REMEDY_TEXT, "%s",
			    l->next);
			read_note(of_status, l->note);
			return;
		}
}

void
advice_of_status(struct advice *a)
{
	const struct command_run *run = lockstep_command("status");

	of_status = a;
	expect(lockstep_await(&run->over, COMMAND_MS), "status takes too long");
	of_status = NULL;
}
