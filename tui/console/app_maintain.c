/* Maintenance mode in the console: the plan that empties the host, or brings back who
 * left it, is made as if the host were marked, or not any more. Only who agrees to it
 * changes the mark, in the journal, and then the first VM moves. */
#include <stdio.h>
#include <string.h>

#include "core/hosts/update.h"
#include "core/jobs/maintenance.h"
#include "core/base/mem.h"
#include "tui/console/app_action.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_plan.h"
#include "tui/term/text.h"

static void
say_so(struct app *a, const struct host *h, bool empty)
{
	if (h->health != HOST_LIVE)
		app_say(a, STYLE_WARN, empty ? "%s is in maintenance. It is "
		    "unreachable: its VMs stay there." : "The "
		    "maintenance of %s has ended. It is unreachable: no VMs "
		    "return yet.", h->name);
	else if (empty &&
	    update_mirrors_of(h, a->model, NULL) >= UPDATE_MIRRORS_RESYNC)
		app_say(a, STYLE_WARN, "%s is in maintenance. Keep it running: "
		    "a mirror is not in sync.", h->name);
	else
		app_say(a, STYLE_STATUS, empty ? "%s is in maintenance." :
		    "%s accepts VMs again.", h->name);
}

/* When it is over nobody remembers them. */
static void
note_stays(struct app *a, uint32_t host)
{
	struct planning *p = &a->ui.planning;

	p->stays = x_calloc(model_naway(a->model) + 1, sizeof *p->stays);
	for (size_t i = 0; i < model_naway(a->model); i++) {
		const struct away *w = model_away(a->model, i);
		const struct vm *vm = model_vm_alike(a->model, w->cluster,
		    &w->uuid, w->name);
		struct planning_stay *s = &p->stays[p->nstays];

		if (vm == NULL || w->host != host ||
		    !away_stays(s->why, sizeof s->why, w, a->model))
			continue;
		s->vm = vm->id;
		p->nstays++;
	}
}

static void
show_plan(struct app *a, struct planning *p)
{
	const struct plan_mark *mark = &a->ui.planning.r.mark;
	const char *name = model_host(a->model, p->r.mark.host)->name;
	char key[KEYMAP_NAME];

	if (!app_plan_open(a, p))
		return;
	if (!mark->empty)
		note_stays(a, mark->host);
	keymap_first(key, &a->keys, "carry-out");
	if (mark->set && !a->ui.planning.dry)
		app_say(a, STYLE_STATUS, mark->empty ? "Nothing has changed "
		    "yet: %s keeps %s empty, and moves its VMs elsewhere." :
		    "Nothing has changed yet: %s opens %s to VMs, and brings "
		    "back those that left.", key, name);
}

void
app_maintain(struct app *a, struct planning *p)
{
	const struct host *h = model_host(a->model, p->r.mark.host);
	struct plan only = { .mark = p->r.mark };

	if (!app_can_act(a))
		return;
	if (a->ui.supposed.n > 0) {
		app_say(a, STYLE_WARN, "This is a what-if scenario: :if alone "
		    "returns to the real state.");
		return;
	}
	snprintf(a->maintaining.why, sizeof a->maintaining.why, "%s",
	    p->reason != NULL ? p->reason : "");
	if (p->state != PLANNING_NONE)
		show_plan(a, p);
	else if (p->dry)
		app_say(a, STYLE_WARN, "%s is unreachable: no VM would move.",
		    h->name);
	else if (only.mark.set) /* there is nothing that could be planned */
		app_maintain_agreed(a, &only);
	else
		say_so(a, h, only.mark.empty);
}

void
app_maintenance_toggle(struct app *a, uint32_t host)
{
	const struct host *h = host != MODEL_NONE ? model_host(a->model, host) : NULL;

	if (h != NULL)
		command_plan_words(a, "maintenance", (const char *const[]){ h->name,
		    host_kept_empty(h) ? "off" : "on", NULL });
}

void
app_maintain_agreed(struct app *a, struct plan *p)
{
	struct app_maintaining *x = &a->maintaining;

	plan_free(&x->plan);
	x->plan = *p;
	plan_init(p);
	x->waits = true;
	a->fx.maintain = true;
	a->fx.host = x->plan.mark.host;
	a->fx.empty = x->plan.mark.empty;
	a->fx.why = x->why[0] != '\0' ? x->why : NULL;
}

void
app_maintained(struct app *a, const char *error)
{
	struct app_maintaining *x = &a->maintaining;
	const struct host *h = model_host(a->model, x->plan.mark.host);

	if (!x->waits)
		return;
	x->waits = false;
	if (host_kept_empty(h) != x->plan.mark.empty) {
		app_say(a, STYLE_WARN, "%s: %s", h->name, error != NULL ? error :
		    "the journal did not record it: nothing has changed.");
		return;
	}
	say_so(a, h, x->plan.mark.empty);
	if (x->plan.n > 0)
		app_carry_out(a, &x->plan);
}

/* --- ":maintenance adler on new disks" ------------------------------------------------ */

void
app_maintenance_show(struct app *a, uint32_t host)
{
	char date[TEXT_MAX], title[200];
	struct buf out = BUF_INIT(APP_OUTPUT_MAX);

	text_date(date, model_host(a->model, host)->kept_ms);
	maintenance_text(&out, a->model, host, date);
	snprintf(title, sizeof title, "maintenance of %s",
	    model_host(a->model, host)->name);
	app_output(a, title, &out, true);
	buf_free(&out);
}

void
app_maintenance_supply(struct app *a, struct verb_call *call)
{
	struct words typed = call->args;
	uint32_t host = app_host_meant(a);
	struct buf reason = BUF_INIT(LINEEDIT_MAX);

	call->args = (struct words){ .v = NULL };
	if (typed.n > 0 && host != MODEL_NONE &&
	    (strcmp(typed.v[0], "on") == 0 || strcmp(typed.v[0], "off") == 0))
		words_append(&call->args, model_host(a->model, host)->name);
	for (size_t i = 0; i < typed.n; i++)
		if (call->args.n < 2)
			words_append(&call->args, typed.v[i]);
		else
			buf_printf(&reason, "%s%s", reason.len > 0 ? " " : "",
			    typed.v[i]);
	if (reason.len > 0) {
		words_append(&call->options, "--reason");
		words_append(&call->options, reason.p);
	}
	buf_free(&reason);
	words_free(&typed);
}
