/* The order in the console's box: its title, its commands and its word. */
#include "tui/views/act.h"

#include <ctype.h>
#include <stdio.h>

#include "core/base/mem.h"

enum { TEXT_BYTES = 1 << 20 };

void
act_close(struct act *x)
{
	if (x->then != NULL)
		act_close(x->then);
	x_free(x->then);
	order_free(&x->order);
	verb_call_free(&x->call);
	x_free(x->commands);
	*x = (struct act){ .stage = ACT_NONE };
}

static const char *
vm_name(const struct model *m, uint32_t vm)
{
	const struct vm *v = model_vm(m, vm);

	return v != NULL ? v->name : "a VM that is gone";
}

void
act_title(char *out, size_t size, const struct act *x, const struct model *m)
{
	const char *doing = action_infos[x->order.action.kind].doing;

	if (x->call.verb != NULL)
		snprintf(out, size, "%s", x->order.plan.title != NULL ?
		    x->order.plan.title : x->call.verb->name);
	else if (x->order.planning != NULL)
		goal_title(out, size, &x->order.planning->r.goal);
	else if (x->order.n == 1)
		snprintf(out, size, "%s %s", doing, vm_name(m, x->order.v[0].vm));
	else if (x->order.nplanned > 0 && x->order.nplanned < x->order.n)
		snprintf(out, size, "%s %zu of %zu VMs", doing, x->order.nplanned,
		    x->order.n);
	else
		snprintf(out, size, "%s %zu VMs", doing, x->order.n);
	if (size > 0)
		out[0] = (char)toupper((unsigned char)out[0]);
}

void
act_unplan(struct act *x)
{
	order_unplan(&x->order);
	x_replace(&x->commands, NULL);
}

bool
act_plan(struct act *x, const struct model *m, const struct probes *probes)
{
	struct buf text = BUF_INIT(TEXT_BYTES);
	bool can;

	if (x->call.verb != NULL)
		verb_call_order(&x->order, &x->call);
	can = order_plan(&x->order, m, probes);
	plan_text(&text, &x->order.plan, model_conf(m));
	x_replace(&x->commands, text.len > 0 ? text.p : NULL);
	buf_free(&text);
	return can;
}

void
act_word(char out[ORDER_WORD], const struct act *x, const struct model *m)
{
	const struct order *o = &x->order;

	order_word(out, o, m);
	if (out[0] == '\0' && (o->admission.verdict == ADMISSION_UNKNOWN ||
	    (o->admission.verdict == ADMISSION_BREAKS &&
	    admission_is_strict(&o->plan, m))))
		snprintf(out, ORDER_WORD, "%s", admission_word);
	/* Who looks at the cursor takes it for another VM. */
	if (out[0] == '\0' && x->apart[0] != '\0' && o->n == 1)
		snprintf(out, ORDER_WORD, "%s", vm_name(m, o->v[0].vm));
}
