/* How much an order can lose decides how it is confirmed. */
#include "tui/session/order_consent.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/actions/consent.h"
#include "core/base/mem.h"

bool
order_is_harmless(const struct order *o, const struct model *m)
{
	struct action one;
	char rest[80];

	if (order_is_risky(o))
		return false;
	if (o->call != NULL)
		return o->built.harmless;
	if (o->planning != NULL) {
		const struct replan *r = &o->planning->r;

		return o->n == 0 && o->plan.n == 0 &&
		    !reorg_rest(rest, sizeof rest, &r->reorg, &r->fleet,
			&r->want);
	}
	if (o->n != 1 || o->action.sworn)
		return false;
	one = order_action(o, 0, NULL);
	return action_danger_now(&one, m) == DANGER_NONE;
}

void
order_warnings(struct buf *out, const struct order *o, const struct model *m)
{
	if (o->built.warning[0] != '\0')
		buf_printf(out, "%s\n", o->built.warning);
	for (size_t i = 0; i < o->n; i++)
		if (o->v[i].planned) {
			struct action a = order_planned_action(o, i, m);

			action_warnings(out, &a, m);
		}
	autostart_warn(out, &o->plan, m);
}

void
order_risks(struct buf *out, const struct order *o)
{
	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		for (const char *s = o->plan.risks.why[kind];
		     s != NULL && *s != '\0'; s += strcspn(s, "\n") + 1)
			buf_printf(out, "Risk: %.*s.\n", (int)strcspn(s, "\n"),
			    s);
}

bool
order_is_risky(const struct order *o)
{
	return risks_open(&o->plan.risks) != 0;
}

void
order_accept(struct order *o)
{
	o->plan.risks.allowed |= risks_open(&o->plan.risks);
}

/* To be freed. */
static struct action *
planned_actions(const struct order *o)
{
	struct action *v = x_calloc(o->n + 1, sizeof *v);
	size_t n = 0;

	for (size_t i = 0; i < o->n; i++)
		if (o->v[i].planned)
			v[n++] = order_action(o, i, NULL);
	return v;
}

const char *
order_production(const struct order *o, const struct model *m)
{
	struct action *v;
	const char *name;

	if (o->call != NULL)
		return consent_plan_production(&o->plan, model_conf(m));
	if (o->planning != NULL) {
		const struct conf_cluster *c =
		    &model_conf(m)->clusters[o->planning->r.cluster];

		return c->production && !order_is_harmless(o, m) ? c->name :
								   NULL;
	}
	v = planned_actions(o);
	name = consent_production(v, o->nplanned, m);
	x_free(v);
	return name;
}

/* Their names, as long as they are few. */
static void
name_dead_hosts(char out[ORDER_WORD], const struct replan *r,
    const struct model *m)
{
	enum { NAMED = 3 };
	size_t n, len = 0;
	uint32_t *dead = order_dead_hosts(r, m, &n);

	if (n > NAMED)
		snprintf(out, ORDER_WORD, "%zu hosts", n);
	for (size_t i = 0; n <= NAMED && i < n && len < ORDER_WORD; i++)
		len += (size_t)snprintf(out + len, ORDER_WORD - len, "%s%s",
		    i > 0 ? " " : "", r->fleet.hosts[dead[i]].name);
	x_free(dead);
}

static void
goal_word(char out[ORDER_WORD], const struct order *o, const struct model *m)
{
	const char *production = order_production(o, m);

	if (o->action.sworn || o->planning->r.failover)
		name_dead_hosts(out, &o->planning->r, m);
	else if (production != NULL)
		snprintf(out, ORDER_WORD, "%s", production);
	else if (o->nplanned > 0)
		snprintf(out, ORDER_WORD, "%zu", o->nplanned);
}

static void
action_word(char out[ORDER_WORD], const struct order *o, const struct model *m)
{
	struct action *v = planned_actions(o);

	if (o->action.sworn && model_vm(m, v->vm) != NULL)
		snprintf(out, ORDER_WORD, "%s", model_vm(m, v->vm)->name);
	else
		consent_word(out, ORDER_WORD, v, o->nplanned, m);
	x_free(v);
}

static void
plain_word(char out[ORDER_WORD], const struct order *o, const struct model *m)
{
	out[0] = '\0';
	if (o->planning != NULL)
		goal_word(out, o, m);
	else if (o->call == NULL)
		action_word(out, o, m);
	else if (o->built.word[0] != '\0')
		memcpy(out, o->built.word, ORDER_WORD);
	else if (!o->built.harmless)
		consent_plan_word(out, ORDER_WORD, &o->plan, model_conf(m));
}

void
order_word(char out[ORDER_WORD], const struct order *o, const struct model *m)
{
	struct buf words = BUF_INIT(BUF_UNLIMITED);

	plain_word(out, o, m);
	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if ((risks_open(&o->plan.risks) & RISK_BIT(kind)) != 0)
			buf_printf(&words, "%s%s", words.len > 0 ? " " : "",
			    risk_infos[kind].word);
	if (words.len > 0 && out[0] != '\0')
		buf_printf(&words, " %s", out);
	if (words.len > 0)
		snprintf(out, ORDER_WORD, "%s", words.p);
	buf_free(&words);
}
