/* The form of `rule set`. A field starts with the value that all of its VMs
 * have, and is empty if they differ. */
#include "core/base/str.h"
#include "tui/call/choices.h"
#include "tui/call/form.h"
#include "tui/call/name_operands.h"
#include "tui/cmd/rule/rules_change.h"

/* To be freed. */
static struct targets
vms_of(const struct verb_call *call, const struct model *m)
{
	struct words names = verb_names_operands(call, m);
	struct targets t = { 0 };
	bool many;

	for (size_t i = 0; i < names.n; i++)
		targets_add(&t, m, names.v[i], &many, NULL);
	words_free(&names);
	return t;
}

/* What the VM has for the field's option; "" is the field's own default. */
static const char *
value_of(const char *option, const struct vm *vm)
{
	static const char *const digits[] = { "", "1", "2", "3", "4", "5", "6",
		"7", "8", "9" };
	const struct conf_vm *c = vm->conf;
	const char *text = NULL;

	if (str_same(option, "--priority"))
		return digits[vm_priority(vm)];
	if (c == NULL)
		return "";
	if (str_same(option, "--start-order"))
		text = digits[c->start_order];
	else if (str_same(option, "--autostart") && c->autostart != TRI_AUTO)
		text = c->autostart == TRI_YES ? "yes" : "no";
	else if (str_same(option, "--domain-controller") &&
	    c->domain_controller != TRI_AUTO)
		text = c->domain_controller == TRI_YES ? "yes" : "no";
	else if (str_same(option, "--home"))
		text = c->home;
	else if (str_same(option, "--allowed-hosts"))
		text = c->allowed_hosts;
	else if (str_same(option, "--forbidden-hosts"))
		text = c->forbidden_hosts;
	return text != NULL ? text : "";
}

static void
offer_present(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct targets t = vms_of(call, m);

	for (size_t i = 0; i < t.n; i++) {
		const char *value =
		    value_of(out->field->option, model_vm(m, t.v[i]));

		if (value[0] == '\0')
			value = out->field->initial;
		if (i == 0)
			field_initial(out, "%s", value);
		else if (!str_same(out->initial, value))
			out->initial[0] = '\0';
	}
	targets_free(&t);
}

static void
offer_autostart(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	field_choice(out, "auto", "if it ran until its host went down");
	field_choice(out, "yes", "at boot, and after a crash");
	field_choice(out, "no", "only in a failover");
	offer_present(out, call, m);
}

static void
offer_controller(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	field_choice(out, "auto", "a Windows guest may be one");
	field_choice(out, "yes", "only a person takes it back in time");
	field_choice(out, "no", "or the only one; it can fail over");
	offer_present(out, call, m);
}

/* Its first choice is the one that sets no hosts. */
static void
offer_places(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct targets t = vms_of(call, m);

	field_choice(out, out->field->initial, "%s", "");
	FOR_EACH_HOST (h, m)
		if (t.n > 0 && h->cluster == model_vm(m, t.v[0])->cluster)
			field_choice(out, h->name, "%s", "");
	targets_free(&t);
	offer_present(out, call, m);
}

static void
offer_partners(struct field_offer *out, enum conf_keep keep,
    const struct targets *vms, const struct verb_call *call,
    const struct model *m)
{
	struct rules_change r = { .call = call,
		.m = m,
		.conf = model_conf(m),
		.vms = *vms,
		.patterns = verb_names_operands(call, m) };
	struct buf list = BUF_INIT(BUF_UNLIMITED);

	rules_groups_present(&list, &r, keep);
	if (list.len > 0 && list.len < sizeof out->initial &&
	    list.len < FORM_VALUE)
		field_initial(out, "%s", list.p);
	buf_free(&list);
	words_free(&r.patterns);
}

static void
offer_others(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	enum conf_keep keep = str_same(out->field->option, "--apart-from") ?
	    KEEP_APART :
	    KEEP_TOGETHER;
	struct targets t = vms_of(call, m);
	const struct vm *vm = t.n > 0 ? model_vm(m, t.v[0]) : NULL;

	offer_partners(out, keep, &t, call, m);
	field_choice(out, "none", "no such rule");
	if (t.n > 1)
		field_choice(out, RULES_EACH_OTHER, "these %zu VMs", t.n);
	FOR_EACH_VM (other, m) {
		if (vm == NULL || out->n == FORM_CHOICES)
			break;
		if (other != vm && other->cluster == vm->cluster)
			field_choice(out, other->name, "%s",
			    rules_groups_find(keep, vm, other, model_conf(m)) !=
				    NULL ?
				"has that rule already" :
				"");
	}
	targets_free(&t);
}

static const struct verb_field fields[] = {
	{ "VM", .help = "one VM, several with commas, or a pattern such as db*",
	    .offer = offer_vms },
	{ "Autostart", "--autostart",
	    "when guard starts it; a failover restarts it in any case",
	    .initial = "auto", .offer = offer_autostart },
	{ "Apart from", "--apart-from",
	    "the VMs that should run on other hosts, with commas; or none",
	    .flags = FIELD_LIST | FIELD_REPLACES | FIELD_ERASABLE,
	    .offer = offer_others },
	{ "Together", "--together-with",
	    "the VMs that should run on its host, with commas; or none",
	    .flags = FIELD_LIST | FIELD_REPLACES | FIELD_ERASABLE,
	    .offer = offer_others },
	{ "Priority", "--priority", .initial = "5", .offer = offer_present },
	{ "Start order", "--start-order", .initial = "5",
	    .offer = offer_present },
	{ "Home host", "--home", .initial = "none", .offer = offer_places },
	{ "Allowed on", "--allowed-hosts",
	    "the only hosts that it may run on, with commas; or all",
	    .flags = FIELD_LIST, .initial = "all", .offer = offer_places },
	{ "Never on", "--forbidden-hosts",
	    "the hosts that it may not run on, with commas; or none",
	    .flags = FIELD_LIST, .initial = "none", .offer = offer_places },
	{ "Controller", "--domain-controller",
	    "whether it is one of several domain controllers", FIELD_MORE,
	    .initial = "auto", .offer = offer_controller },
	{ .label = NULL },
};

const struct verb_form rules_form = { "Start and placement", fields, true };
