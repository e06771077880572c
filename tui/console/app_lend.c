/* The operator's own commands for a VM, and a shell on a host: they get the
 * terminal. */
#include <stdio.h>
#include <string.h>

#include "core/safety/safety.h"
#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command.h"

static void
run_for(struct app *a, const struct conf_command *c, uint32_t id)
{
	const struct vm *vm;
	struct err err = { 0 };

	/* What it does to a VM nobody here knows. */
	if (!app_can_act(a))
		return;
	vm = app_vm_at_hand(a, id, "address", true);
	if (vm == NULL)
		return;
	if (vmcommand_of(&a->lent, c, vm, model_conf(a->model), &err) != 0)
		app_say(a, STYLE_WARN, "%s.", err.msg);
	else
		a->fx.lend = &a->lent;
}

void
app_lend_choose(struct app *a, size_t i)
{
	run_for(a, &model_conf(a->model)->commands[i], app_vm_meant(a));
}

void
app_lend(struct app *a, const char *args)
{
	size_t n = strcspn(args, " ");
	const char *name = args + n + strspn(args + n, " ");
	const struct conf_command *c;
	char word[100];
	struct row_id id = { .kind = ROW_VM, .id = app_vm_meant(a) };

	snprintf(word, sizeof word, "%.*s", (int)n, args);
	c = vmcommand_find(model_conf(a->model), word);
	if (n == 0)
		app_say(a, STYLE_WARN, "Which command, and for which VM?");
	else if (c == NULL)
		app_say(a, STYLE_WARN, "\"commands\" in the configuration has "
		    "no \"%s\".", word);
	else if (name[0] != '\0' && (!name_find(a->model, name, &id) ||
	    id.kind != ROW_VM))
		command_say_unknown(a, "VM", name);
	else
		run_for(a, c, id.id);
}

void
app_host_shell(struct app *a, uint32_t host)
{
	const struct conf *conf = model_conf(a->model);
	const struct conf_host *h = &conf->hosts[host];
	struct err err = { 0 };

	if (!app_can_act(a))
		return;
	if (safety_writable(conf, h->cluster, &err) != 0) {
		app_say(a, STYLE_WARN, "%s", err.msg);
	} else if (h->transport == TRANSPORT_SIM) {
		app_say(a, STYLE_WARN, "%s is simulated: it has no shell.", h->name);
	} else {
		a->fx.login = true;
		a->fx.host = host;
	}
}
