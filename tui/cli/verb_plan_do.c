/* A plan as verbs print it, and how they carry it out after asking. */
#include "core/model/libvirt.h"
#include "tui/cli/verb_plan.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/bootentry.h"
#include "core/planner/planfile.h"
#include "core/planner/reorg_plan.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_act.h"
#include "tui/session/preflight.h"
#include "tui/term/jsonout.h"

enum { TEXT_MAX = 1 << 26 };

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
			    "entry %s\n", r->fleet.hosts[v->from].name, i + 1, entry);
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
print_text(const struct replan *r, const struct session *s)
{
	char goal[400], sum[400];
	struct buf out;

	goal_text(goal, sizeof goal, &r->goal);
	reorg_summary(sum, sizeof sum, &r->reorg);
	printf("%s, cluster %s: %s.\n", goal,
	    s->conf.clusters[r->cluster].name, sum);
	buf_init(&out, TEXT_MAX);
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
	struct buf out;
	FILE *f = fopen(path, "w");
	bool bad = f == NULL;

	buf_init(&out, TEXT_MAX);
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
verb_plan_tell(const struct verb_plan_how *a, const struct replan *r,
    const struct session *s)
{
	if (a->json)
		print_json(r, s);
	else if (!a->dry_run || r->reorg.n == 0)
		print_text(r, s);
	return a->out != NULL ? write_file(r, s, a->out) : 0;
}

/* --- The oath ---------------------------------------------------------------------- */

static bool
is_sworn(const struct verb_plan_how *a, const char *host)
{
	for (size_t i = 0; i < a->nsworn; i++)
		if (strcmp(a->sworn[i], host) == 0)
			return true;
	return false;
}

/* Nobody swears by a slip of the finger: each host that is dead is named, and so is one
 * that is off for maintenance, since a verb has not seen that it is empty. */
static int
read_oath(struct reorg_want *sworn, uint32_t hosts[VERB_PLAN_SWORN],
    const struct verb_plan_how *a, const struct replan *r)
{
	bool right = r->goal.kind == REORG_DOWN;

	*sworn = (struct reorg_want){ .goal = REORG_DOWN, .hosts = hosts,
		.vm = FLEET_NONE };
	for (size_t i = 0; right && i < r->goal.n; i++)
		right = is_sworn(a, r->goal.names[i]);
	for (size_t i = 0; right && i < a->nsworn; i++) {
		uint32_t h = fleet_find_host(&r->fleet, a->sworn[i]);

		right = h != FLEET_NONE;
		hosts[sworn->nhosts++] = h;
	}
	return a->nsworn == 0 || right ? 0 : verb_usage(a->verb, "--confirm-down "
	    "is for a failover plan and must name each failed host; it may "
	    "also name other unreachable hosts");
}

/* Where the operator's word is missing. */
static void
hint_oath(const struct verb_plan_how *a, const struct replan *r,
    const struct model *m)
{
	if (r->goal.kind != REORG_DOWN ||
	    !verb_has_option(a->verb, "--confirm-down"))
		return;
	for (uint32_t i = 0; i < r->fleet.nhosts; i++) {
		const struct host *h = model_host(m, r->fleet.hosts[i].id);
		bool off = host_kept_empty(h) && !reorg_names_host(&r->want, i);

		if (h->health != HOST_LIVE && !is_sworn(a, h->name))
			fprintf(stderr, "xendeck: if you know that %s is %s, "
			    "add --confirm-down %s\n",
			    h->name, off ? "off" : "down",
			    h->name);
	}
}

/* --- Carrying out -------------------------------------------------------------------- */

/* "web1 and 2 more would be shut down and FATE", or nothing. */
static void
put_cut_off(struct buf *out, const struct replan *r, enum move_kind kind,
    const char *fate)
{
	const struct move *first = NULL;
	size_t n = 0;

	for (size_t i = r->reorg.n; i-- > 0;)
		if (r->reorg.v[i].kind == kind) {
			first = &r->reorg.v[i];
			n++;
		}
	if (n == 0)
		return;
	buf_printf(out, "%s%s", out->len > 0 ? ", and " : "",
	    r->fleet.vms[first->vm].name);
	if (n > 1)
		buf_printf(out, " and %zu more", n - 1);
	buf_printf(out, " would be shut down and %s", fate);
}

/* Who is asked has seen in the plan whose users are cut off. A script has not,
 * and expects what a plan does as a rule: live migrations. A file says what it
 * does. */
static int
check_cold(const struct verb_plan_how *a, const struct replan *r)
{
	struct buf who;
	int rc = 0;

	if (a->cold || !verb_has_option(a->verb, "--cold"))
		return 0;
	buf_init(&who, 1024);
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

/* Who is not where he is wanted when the plan is done, or stays since there is none. */
static bool
find_rest(char *out, size_t size, const struct plan *p, const struct replan *r)
{
	const struct reorg none = { .goal = r->goal.kind };

	return reorg_rest(out, size, p->n > 0 ? &r->reorg : &none, &r->fleet,
	    &r->want);
}

/* How many VMs, or in production the cluster's name. */
static int
confirm(const struct verb_plan_how *a, const struct plan *p,
    const struct replan *r, const struct session *s)
{
	const struct conf_cluster *c = &s->conf.clusters[r->cluster];
	char word[100], rest[400];
	bool stay = find_rest(rest, sizeof rest, p, r);
	int rc;

	if (p->n == 0 && (a->yes || !stay || !p->mark.empty))
		return 0;
	if (a->yes)
		return check_cold(a, r);
	rc = verb_act_check_asked(a->verb->name);
	if (rc != 0)
		return rc;
	snprintf(word, sizeof word, "%zu", r->reorg.n);
	if (c->production)
		snprintf(word, sizeof word, "%s", c->name);
	else if (p->n == 0)
		snprintf(word, sizeof word, "yes");
	if (p->n == 0) {
		fprintf(stderr, "%s: type %s to mark it anyway: ", rest,
		    word);
		return verb_act_read_word(word);
	}
	if (stay)
		fprintf(stderr, "However, %s.\n", rest);
	fprintf(stderr, c->production ? "This is a production cluster: type %s "
	    "to apply these %zu steps: " : "Type %s to apply these %zu "
	    "steps: ", word, r->reorg.n);
	return verb_act_read_word(word);
}

/* What the hosts have to be asked before VMs go to them. */
static int
ask_hosts(struct work **asked, const struct replan *r, struct session *s)
{
	struct err err = { 0 };

	*asked = work_open(s, false, NULL, &err);
	if (*asked == NULL)
		return verb_fail(&err);
	preflight_ask_moves(*asked, &r->reorg, &r->fleet, s->model);
	preflight_wait(*asked, s);
	return 0;
}

/* Not in the middle of the night: which one it is, and the rest of the plan. */
static void
hint_without(const struct verb_plan_how *a, uint32_t stuck,
    const struct model *m, struct err *err)
{
	const struct vm *vm = model_vm(m, stuck); /* it may be gone by now */
	size_t n = strlen(err->msg);

	if (vm != NULL && verb_has_option(a->verb, "--without"))
		snprintf(err->msg + n, sizeof err->msg - n, "; --without "
		    "%.100s applies the rest of the plan", vm->name);
}

static int
make_steps(struct plan *p, const struct verb_plan_how *a, const struct replan *r,
    struct session *s)
{
	uint32_t hosts[VERB_PLAN_SWORN];
	struct reorg_want sworn;
	struct err err = { 0 };
	struct work *asked;
	uint32_t stuck;
	int rc = read_oath(&sworn, hosts, a, r);

	if (rc == 0)
		rc = ask_hosts(&asked, r, s);
	if (rc != 0)
		return rc;
	goal_entitle(p, &r->goal, &r->reorg, &r->fleet, &r->want);
	rc = reorg_plan(p, &r->reorg, &r->fleet, s->model, work_probes(asked),
	    a->nsworn > 0 ? &sworn : NULL, &stuck, &err);
	if (a->dry_run && !a->json) {
		if (rc == 0)
			verb_act_print_scripts(p, s);
		print_text(r, s);
	}
	if (rc != 0) {
		if (r->goal.kind != REORG_DOWN || a->nsworn > 0)
			hint_without(a, stuck, s->model, &err);
		rc = verb_fail(&err);
		hint_oath(a, r, s->model);
	}
	work_close(asked);
	return rc;
}

int
verb_plan_steps(struct plan *p, const struct verb_plan_how *a,
    const struct replan *r, struct session *s)
{
	int rc;

	if (r->reorg.n == 0)
		return 0;
	rc = make_steps(p, a, r, s);
	if (rc != 0) {
		plan_free(p); /* half a plan is none */
	} else if (a->dry_run && !a->json) {
		verb_act_print_steps(stdout, p, s);
	}
	return rc;
}

int
verb_plan_ask(struct plan *p, const struct verb_plan_how *a,
    const struct replan *r, struct session *s)
{
	int rc;

	if (p->n == 0 && !p->mark.set)
		return 0;
	rc = verb_act_admit(p, s, a->yes);
	return rc != 0 ? rc : confirm(a, p, r, s);
}

int
verb_plan_apply(const struct plan *p, const struct verb_plan_how *a,
    struct session *s)
{
	if (a->json) {
		printf(", ");
		return verb_act_json(s, p, !a->demo, a->dry_run);
	}
	return p->n == 0 || a->dry_run ? 0 :
	    verb_act_carry_out(s, p, !a->demo, 0, NULL);
}

int
verb_plan_carry_out(const struct verb_plan_how *a, const struct replan *r,
    struct session *s)
{
	struct plan p;
	int rc;

	plan_init(&p);
	rc = verb_plan_steps(&p, a, r, s);
	if (rc == 0 && p.n > 0 && !a->dry_run)
		rc = verb_plan_ask(&p, a, r, s);
	if (rc == 0)
		rc = verb_plan_apply(&p, a, s);
	plan_free(&p);
	return rc;
}
