/* Prints what became of an order, and asks for its confirmation. */
#include "tui/cli/verb_order.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/actions/migrate.h"
#include "core/base/mem.h"
#include "core/base/suggest.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/order_consent.h"
#include "tui/session/preflight.h"

void
verb_order_print_lines(const char *lead, const char *lines)
{
	while (lines != NULL && *lines != '\0') {
		size_t n = strcspn(lines, "\n");

		fprintf(stderr, "xendeck: %s%.*s\n", lead, (int)n, lines);
		lines += n + (lines[n] == '\n');
	}
}

/* --- Planning --- */

/* Why the best host is that, or why no host will do. */
static void
explain_choice(const struct action *a, const struct model *m)
{
	const struct migrate_target *best;
	struct migrate_targets t;
	struct buf out = BUF_INIT(ACTION_WARNINGS_MAX);

	migrate_targets(&t, a, m);
	best = migrate_best(&t, m);
	if (best != NULL && !host_kept_empty(model_host(m, best->host)))
		buf_printf(&out, "xendeck: %s goes to %s%s%s\n",
		    model_vm(m, a->vm)->name, model_host(m, best->host)->name,
		    best->merit != NULL ? ": " : "",
		    best->merit != NULL ? best->merit : "");
	else if (best == NULL && t.here.can)
		migrate_text(&out, &t, a, m);
	fputs(out.len > 0 ? out.p : "", stderr);
	buf_free(&out);
	migrate_targets_free(&t);
}

static void
explain_choices(const struct order *o, const struct model *m,
    const struct probes *probes)
{
	struct plan before;

	plan_init(&before);
	for (size_t i = 0; i < o->n; i++) {
		struct action a = order_action(o, i, probes);

		a.before = &before;
		explain_choice(&a, m);
		action_plan(&before, &a, m, NULL);
	}
	plan_free(&before);
}

static void
advise_on_targets(const struct order *o, const struct verb *v,
    const struct session *s)
{
	bool *unreachable = x_calloc(s->conf.nclusters, sizeof *unreachable);

	for (const struct order_target *t = o->v; t < o->v + o->n; t++) {
		const struct vm *vm = model_vm(s->model, t->vm);
		bool helps =
		    t->may_confirm_down && verb_has_option(v, "--confirm-down");

		if (vm == NULL)
			continue;
		if (helps)
			fprintf(stderr,
			    "xendeck: make sure that it runs nowhere%s, then "
			    "add "
			    "--confirm-down %s\n",
			    o->action.kind == ACTION_MOVE ? " else" : "",
			    vm->name);
		unreachable[vm->cluster] |=
		    helps || t->refused == ERR_UNREACHABLE;
	}
	for (uint32_t i = 0; i < s->conf.nclusters; i++)
		if (unreachable[i])
			session_complain_of(s, i);
	x_free(unreachable);
	if (o->n > 1)
		fprintf(stderr, "xendeck: nothing was done\n");
}

static void
advise_on_hosts(const struct planning *p, const struct model *m)
{
	for (uint32_t i = 0; i < p->r.fleet.nhosts; i++) {
		const struct host *h = model_host(m, p->r.fleet.hosts[i].id);

		if (h->health != HOST_LIVE && !planning_is_confirmed(p, h->id))
			fprintf(stderr,
			    "xendeck: make sure that %s is off, then add "
			    "--confirm-down %s\n",
			    h->name, h->name);
	}
}

/* The first operand, if it was refused as the name of no VM; or NULL. */
static const char *
unknown_operand(const struct order *o)
{
	const char *word = o->call->args.n > 0 ? o->call->args.v[0] : "";
	char unknown[128];

	snprintf(unknown, sizeof unknown, "no VM is called '%.100s'", word);
	return strcmp(o->refusals, unknown) == 0 ? word : NULL;
}

/* The command that the word resembles, if it may have followed a noun without a
 * verb; or NULL. */
static const char *
meant_command(const struct verb *v, const char *word)
{
	const struct noun *n = noun_of(nouns, v);
	struct suggest s;

	if (n == NULL || n->name == NULL || noun_command(nouns, n->name) != v)
		return NULL;
	suggest_start(&s, word);
	FOR_EACH_VERB_OF (other, n)
		suggest_offer(&s, noun_verb_word(n, other));
	return s.best != NULL ? noun_verb(nouns, n, s.best)->name : NULL;
}

/* A leading option tells a form which field is meant. If it was not typed, it
 * is the way out, and belongs at the end. */
static void
print_refusal_of_call(const struct order *o)
{
	const char *text = o->refusals, *colon = strstr(text, ": ");
	const char *word = unknown_operand(o);
	const char *meant =
	    word != NULL ? meant_command(o->call->verb, word) : NULL;
	char option[32] = "";

	if (colon != NULL && o->refused == ERR_REFUSED)
		snprintf(option, sizeof option, "%.*s", (int)(colon - text),
		    text);
	if (verb_has_option(o->call->verb, option) &&
	    !verb_call_flag(o->call, option))
		fprintf(stderr, "xendeck: %s (%s)\n", text + strlen(option) + 2,
		    option);
	else if (meant != NULL)
		fprintf(stderr, "xendeck: %s; did you mean \"%s\"?\n", text,
		    meant);
	else
		fprintf(stderr, "xendeck: %s\n", text);
}

static int
print_refusals(const struct order *o, const struct verb *v,
    const struct session *s)
{
	const struct vm *stuck = model_vm(s->model, o->stuck);
	const struct planning *p = o->planning;

	if (o->call != NULL && o->refused == ERR_USAGE)
		return verb_usage(v, "%s", o->refusals);
	if (o->call != NULL && o->refused == ERR_UNREACHABLE && o->n == 0)
		session_complain(s);
	if (o->call != NULL)
		print_refusal_of_call(o);
	else if (stuck != NULL && verb_has_option(v, "--without"))
		fprintf(stderr,
		    "xendeck: %s; --without %s applies the rest of the plan\n",
		    o->refusals, stuck->name);
	else
		verb_order_print_lines("", o->refusals);
	if (p == NULL && o->n > 0)
		advise_on_targets(o, v, s);
	else if (p != NULL && p->r.goal.kind == REORG_DOWN && !p->r.failover)
		advise_on_hosts(p, s->model);
	return (int)o->refused;
}

/* Without the journal: a command that may yet be refused takes no jobs over. */
int
verb_order_plan(struct order *o, const struct verb *v, struct session *s)
{
	struct work *asked = NULL;
	struct err err = { 0 };

	if (order_has_questions(o) || preflight_lists(o, s->model)) {
		if ((asked = work_open(s, false, NULL, &err)) == NULL)
			return verb_fail(&err);
		order_ask(o, asked, s->model);
		preflight_wait(asked, s);
		if (o->planning == NULL && !action_writes_memory(&o->action) &&
		    o->action.kind != ACTION_START &&
		    o->action.to == MODEL_NONE)
			explain_choices(o, s->model, work_probes(asked));
	}
	order_plan(o, s->model, asked != NULL ? work_probes(asked) : NULL);
	work_close(asked);
	return o->refusals != NULL ? print_refusals(o, v, s) : 0;
}

/* --- Confirming --- */

void
verb_order_warn(const struct order *o, const struct session *s)
{
	const bool is_output =
	    o->built.is_answer && !verb_call_flag(o->call, "--json");
	struct buf lines = BUF_INIT(ACTION_WARNINGS_MAX);

	if (o->built.explains && o->built.preview[0] != '\0')
		fprintf(is_output ? stdout : stderr, "%s\n", o->built.preview);
	order_warnings(&lines, o, s->model);
	if (lines.len > 0 && o->call != NULL)
		fputs(lines.p, stderr);
	else
		verb_order_print_lines("warning: ", lines.p);
	buf_free(&lines);
}

static void
print_way_to_accept(const struct risk_info *risk, const struct verb *v)
{
	fputs("xendeck: nothing was done. To accept that risk, ", stderr);
	if (risk->option == NULL)
		fprintf(stderr, "%s\n", risk->instead);
	else if (verb_has_option(v, risk->option))
		fprintf(stderr, "add %s\n", risk->option);
	else
		fputs("run this at a terminal, without --yes\n", stderr);
	if (risk == &risk_infos[RISK_CONTROLLER] &&
	    verb_has_option(v, "--without"))
		fputs(
		    "xendeck: to go on with the other VMs only, add --without "
		    "VM\n",
		    stderr);
}

int
verb_order_check_risks(const struct order *o, const struct verb *v, bool yes,
    bool dry)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	order_risks(&lines, o);
	fputs(lines.len > 0 ? lines.p : "", stderr);
	buf_free(&lines);
	if (!order_is_risky(o) || (!yes && (dry || isatty(STDIN_FILENO))))
		return 0;
	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if ((risks_open(&o->plan.risks) & RISK_BIT(kind)) != 0)
			print_way_to_accept(&risk_infos[kind], v);
	return ERR_REFUSED;
}

int
verb_order_check_terminal(const struct verb *v)
{
	if (isatty(STDIN_FILENO))
		return 0;
	fprintf(stderr,
	    "xendeck: %s: no terminal to confirm on: add --yes, or "
	    "--dry-run to see what it would do\n",
	    v->name);
	return ERR_REFUSED;
}

int
verb_order_read_word(const char *word)
{
	char line[2 * ORDER_WORD];

	if (fgets(line, sizeof line, stdin) == NULL)
		line[0] = '\0';
	line[strcspn(line, "\n")] = '\0';
	if (strcmp(line, word) == 0)
		return 0;
	fprintf(stderr, "xendeck: nothing was done\n");
	return ERR_REFUSED;
}

int
verb_order_admit(struct order *o, const struct session *s, bool yes)
{
	struct admission *a = &o->admission;

	admission_begin(a, &o->plan, s->model);
	if (a->verdict == ADMISSION_OPEN)
		admission_look(a, &o->plan, s->model);
	if (a->verdict == ADMISSION_FINE)
		return 0;
	fprintf(stderr, "xendeck: %s\n", a->why);
	admission_mark(&o->plan, a, s->model);
	if (yes || !admission_is_strict(&o->plan, s->model))
		return 0;
	if (!isatty(STDIN_FILENO)) {
		fprintf(stderr,
		    "xendeck: no terminal to confirm on: add --yes to do it "
		    "anyway\n");
		return ERR_REFUSED;
	}
	fprintf(stderr, "Type %s to do it anyway: ", admission_word);
	return verb_order_read_word(admission_word);
}

/* A reorganisation's moves are on the screen already. */
static void
print_stakes(const struct order *o, const struct session *s)
{
	const char *production = order_production(o, s->model);
	char text[500];

	if (o->planning != NULL) {
		const struct replan *r = &o->planning->r;
		const struct reorg none = { .goal = r->goal.kind };

		if (reorg_rest(text, sizeof text,
			o->nplanned > 0 ? &r->reorg : &none, &r->fleet,
			&r->want))
			fprintf(stderr, "%s%s.\n",
			    o->nplanned > 0 ? "However, " : "", text);
	} else {
		for (size_t i = 0; i < o->n; i++) {
			struct action a = order_planned_action(o, i, s->model);

			action_loss(text, sizeof text, &a, s->model);
			fprintf(stderr, "%s\n", text);
		}
		if (o->built.summary[0] != '\0')
			fprintf(stderr, "%s\n", o->built.summary);
		verb_act_print_question(&o->plan, s);
	}
	if (production != NULL)
		fprintf(stderr, "%s is a production cluster.\n", production);
}

int
verb_order_confirm(struct order *o, const struct verb *v, struct session *s)
{
	char word[ORDER_WORD];
	int rc = verb_order_check_terminal(v);

	if (rc != 0)
		return rc;
	order_word(word, o, s->model);
	if (word[0] == '\0')
		strcpy(word, "yes");
	print_stakes(o, s);
	if (order_is_risky(o))
		fprintf(stderr, "Type \"%s\" to accept the risk: ", word);
	else
		fprintf(stderr, "Type %s to %s: ", word,
		    o->plan.n > 0 ? "confirm" : "mark it anyway");
	if ((rc = verb_order_read_word(word)) != 0)
		return rc;
	order_accept(o);
	session_refresh(s);
	return 0;
}

static int
confirm(struct order *o, const struct verb_call *call, struct session *s)
{
	bool yes = verb_call_flag(call, "--yes");
	bool dry = verb_call_flag(call, "--dry-run");
	struct err err = { 0 };
	int rc;

	if (wiring_check_access(&s->conf, &o->plan, true, &err) != 0)
		return verb_fail(&err);
	verb_order_warn(o, s);
	if (o->plan.n == 0)
		return 0;
	o->plan.risks.allowed |= verb_call_allowed(call);
	if ((rc = verb_order_check_risks(o, call->verb, yes, dry)) != 0 || dry)
		return rc;
	rc = verb_order_admit(o, s, yes);
	if (rc != 0 || yes || order_is_harmless(o, s->model))
		return rc;
	return verb_order_confirm(o, call->verb, s);
}

int
verb_order_apply(struct order *o, struct session *s, bool demo,
    struct verb_act_end *end)
{
	const struct verb_act_how how = { .keep = !demo,
		.end = end,
		.dry = verb_call_flag(o->call, "--dry-run"),
		.json = verb_call_flag(o->call, "--json") };
	int rc = confirm(o, o->call, s);

	return rc != 0 ? rc : verb_act_apply(s, &o->plan, &how);
}
