/* A plan as verbs print it, and how they carry it out after asking. */
#include "core/actions/autostart.h"
#include "core/model/libvirt.h"
#include "tui/cmd/cluster/verb_plan.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/model/bootentry.h"
#include "core/planner/planfile.h"
#include "core/planner/reorg_plan.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/order_consent.h"
#include "tui/term/jsonout.h"

enum { TEXT_MAX = 1 << 26 };

void
verb_plan_init(struct verb_plan *v, const struct verb_ctx *ctx,
    const struct verb_call *call, struct session *s)
{
	*v = (struct verb_plan){ .verb = call->verb, .s = s, .demo = !verb_keeps(ctx),
		.json = verb_call_flag(call, "--json"),
		.out = verb_call_option(call, "-o") };
}

void
verb_plan_free(struct verb_plan *v)
{
	order_free(&v->order);
	planning_close(&v->planning);
}

/* --- Telling ---------------------------------------------------------------------- */

static void
put_autostart(struct buf *out, const struct replan *r, const struct model *m)
{
	char text[500];

	for (size_t i = 0; i < r->reorg.n; i++) {
		const struct move *v = &r->reorg.v[i];
		const char *entry = v->kind != MOVE_LIVE && v->kind != MOVE_COLD ?
		    NULL : bootentry_find(m, r->fleet.hosts[v->from].id,
		    r->fleet.vms[v->vm].name);

		if (entry != NULL)
			buf_printf(out, "  %s: step %zu disables the autostart "
			    "entry %s%s\n", r->fleet.hosts[v->from].name, i + 1, entry,
			    r->with_disks ? "; the new host gets one, unless a "
			    "warning follows" : "");
	}
	for (size_t i = 0; r->goal.kind == REORG_DOWN && i < r->want.nhosts; i++)
		if (bootentry_warning(text, sizeof text, m,
		    r->fleet.hosts[r->want.hosts[i]].id, true))
			buf_printf(out, "Warning: %s\n", text);
}

/* Other plans list such a VM among those that they leave. */
static void
put_libvirt(struct buf *out, const struct fleet *f, const struct model *m)
{
	for (const struct fleet_vm *x = f->vms; x < f->vms + f->nvms; x++) {
		const struct vm *vm = model_vm(m, x->id);

		if (x->claimed != NULL && x->at != FLEET_NONE && vm != NULL &&
		    libvirt_manages(m, vm))
			buf_printf(out, "libvirt manages %s, so it stays on %s.\n",
			    x->name, f->hosts[x->at].name);
	}
}

static void
print_text(const struct replan *r, const char *more, const struct session *s)
{
	char goal[400], sum[400];
	struct buf out = BUF_INIT(TEXT_MAX);

	goal_text(goal, sizeof goal, &r->goal);
	reorg_summary(sum, sizeof sum, &r->reorg);
	if (more[0] == '\0' || r->reorg.n + r->reorg.nleft > 0)
		printf("%s, cluster %s: %s.\n", goal,
		    s->conf.clusters[r->cluster].name, sum);
	if (more[0] != '\0')
		buf_printf(&out, "%s\n", more);
	if (r->reorg.n + r->reorg.nleft > 0)
		reorg_text(&out, &r->reorg, &r->fleet);
	reorg_hosts_text(&out, &r->reorg, &r->fleet);
	if (r->goal.kind == REORG_BALANCE)
		put_libvirt(&out, &r->fleet, s->model);
	if (r->supposed.n == 0)
		put_autostart(&out, r, s->model);
	verb_print(&out);
}

static void
put_move(const struct move *m, const struct fleet *f)
{
	char why[400];

	printf("{ \"do\": \"%s\"", planfile_verbs[m->kind]);
	jsonout_member("vm", f->vms[m->vm].name);
	jsonout_member("from", m->from != FLEET_NONE ?
	    f->hosts[m->from].name : NULL);
	jsonout_member("to", m->to != FLEET_NONE ? f->hosts[m->to].name :
	    NULL);
	printf(", \"after\": [");
	for (size_t i = 0; i < m->nafter; i++)
		printf("%s%u", i > 0 ? ", " : "", m->after[i] + 1);
	printf("]");
	if (m->gate) {
		jsonout_member("ready", f->vms[m->vm].ready);
		jsonout_number("ready_s", f->vms[m->vm].ready_s);
	}
	reorg_move_why(why, sizeof why, m, f);
	jsonout_member("why", why);
	jsonout_number("begin_ms", m->begin_ms);
	jsonout_number("end_ms", m->end_ms);
	printf(" }");
}

static void
print_json(const struct replan *r, const struct session *s)
{
	char text[400];

	goal_text(text, sizeof text, &r->goal);
	printf("{ \"goal\": ");
	jsonout_string(text);
	jsonout_member("cluster", s->conf.clusters[r->cluster].name);
	printf(", \"steps\": [");
	for (size_t i = 0; i < r->reorg.n; i++) {
		printf("%s", i > 0 ? ",\n  " : "\n  ");
		put_move(&r->reorg.v[i], &r->fleet);
	}
	printf("],\n\"left\": [");
	for (size_t i = 0; i < r->reorg.nleft; i++) {
		const struct left *l = &r->reorg.left[i];

		printf("%s{ \"vm\": ", i > 0 ? ",\n  " : "\n  ");
		jsonout_string(r->fleet.vms[l->vm].name);
		reorg_left_why(text, sizeof text, l, &r->fleet);
		jsonout_number("priority", r->fleet.vms[l->vm].priority);
		jsonout_member("why", text);
		printf(" }");
	}
	printf("]");
	jsonout_number("ms", r->reorg.ms);
	printf(" }\n");
}

static int
write_file(const struct replan *r, const struct session *s, const char *path)
{
	struct buf out = BUF_INIT(TEXT_MAX);
	FILE *f = fopen(path, "w");
	bool bad = f == NULL;

	bad = bad || planfile_write(&out, s->conf.clusters[r->cluster].name,
	    &r->goal, &r->reorg, &r->fleet) != 0 ||
	    fwrite(out.p, 1, out.len, f) != out.len;
	if (f != NULL && fclose(f) != 0)
		bad = true;
	if (bad)
		fprintf(stderr, "xendeck: the plan cannot be written to %s: "
		    "%s\n", path, strerror(errno));
	buf_free(&out);
	return bad ? ERR_FAILED : 0;
}

int
verb_plan_tell(const struct verb_plan *v)
{
	if (v->planning.dry && !v->json)
		verb_act_print_scripts(&v->order.plan, v->s);
	if (v->json)
		print_json(&v->planning.r, v->s);
	else
		print_text(&v->planning.r, v->order.built.summary, v->s);
	return v->out != NULL ? write_file(&v->planning.r, v->s, v->out) : 0;
}

/* --- Carrying out -------------------------------------------------------------------- */

/* "web1 and web2 would be shut down and FATE", or nothing. */
static void
put_cut_off(struct buf *out, const struct replan *r, enum move_kind kind,
    const char *fate)
{
	struct words_list vms = { 0 };

	for (size_t i = 0; i < r->reorg.n; i++)
		if (r->reorg.v[i].kind == kind)
			words_list_add(&vms,
			    r->fleet.vms[r->reorg.v[i].vm].name);
	if (vms.n == 0)
		return;
	buf_puts(out, out->len > 0 ? ", and " : "");
	words_put(out, &vms);
	buf_printf(out, " would be shut down and %s", fate);
}

/* Who is asked has seen in the plan whose users are cut off. A script has not,
 * and expects what a plan does as a rule: live migrations. A file says what it
 * does. */
static int
check_cold(const struct verb_plan *a)
{
	const struct replan *r = &a->planning.r;
	struct buf who = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	if (a->planning.cold || !verb_has_option(a->verb, "--cold"))
		return 0;
	put_cut_off(&who, r, MOVE_COLD, "started elsewhere");
	put_cut_off(&who, r, MOVE_STOP, "stay off");
	if (who.len > 0) {
		fprintf(stderr, "xendeck: %s: %s: add --yes --cold to allow "
		    "that\n", a->verb->name, who.p);
		rc = ERR_REFUSED;
	}
	buf_free(&who);
	return rc;
}

int
verb_plan_steps(struct verb_plan *v)
{
	order_reorganise(&v->order, &v->planning);
	return verb_order_plan(&v->order, v->verb, v->s);
}

/* A dry run begins with its long scripts, so that the moves stay in sight. */
int
verb_plan_present(struct verb_plan *v)
{
	int planned = v->planning.dry ? verb_plan_steps(v) : 0;
	int rc = verb_plan_tell(v);

	if (rc != 0)
		return rc;
	return v->planning.dry ? planned : verb_plan_steps(v);
}

static void
warn_of_autostart(const struct verb_plan *v)
{
	struct buf out = BUF_INIT(TEXT_MAX);

	autostart_warn(&out, &v->order.plan, v->s->model);
	if (out.len > 0)
		verb_order_print_lines("warning: ", out.p);
	buf_free(&out);
}

int
verb_plan_ask(struct verb_plan *v)
{
	const struct plan *p = &v->order.plan;
	int rc;

	warn_of_autostart(v);
	rc = verb_order_check_risks(&v->order, v->verb, v->planning.yes,
	    v->planning.dry);
	if (rc != 0 || v->planning.dry || (p->n == 0 && !p->mark.set))
		return rc;
	if (!v->planning.r.failover &&
	    (rc = verb_order_admit(&v->order, v->s, v->planning.yes)) != 0)
		return rc;
	if (v->planning.yes)
		return p->n > 0 ? check_cold(v) : 0;
	if (p->n == 0 && (!p->mark.empty || v->order.planning == NULL ||
	    order_is_harmless(&v->order, v->s->model)))
		return 0;
	return verb_order_confirm(&v->order, v->verb, v->s);
}

int
verb_plan_apply(const struct verb_plan *v)
{
	const struct plan *p = &v->order.plan;

	if (v->json) {
		printf(", ");
		return verb_act_json(v->s, p, !v->demo, v->planning.dry);
	}
	if (v->planning.dry) {
		verb_act_print_steps(stdout, p, v->s);
		return 0;
	}
	return verb_act_apply(v->s, p, &(struct verb_act_how){ .keep = !v->demo });
}

int
verb_plan_carry_out(struct verb_plan *v)
{
	int rc = verb_plan_ask(v);

	return rc != 0 ? rc : verb_plan_apply(v);
}
