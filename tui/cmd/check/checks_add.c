/* checks add: a service check for one VM. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/monitor/check.h"
#include "tui/call/choices.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/session/settings.h"

enum { PORT_MAX = 65535, NAME_MAX_BYTES = 48, URL_PATH_MAX = 500 };

struct new_check {
	char key[CONFKEY_TEXT];
	char name[NAME_MAX_BYTES + 1]; /* unless --name gives one */
	char claim[OBS_TEXT_MAX];      /* "port 443 is open" */
	struct buf changes;
};

static void
put(struct new_check *c, const char *setting, const char *value)
{
	confedit_add(&c->changes, c->key, setting, value);
}

static int
put_tcp(struct new_check *c, const struct verb_call *call, struct err *err)
{
	char number[16];
	int port = 0;

	if (verb_call_number(&port, call, "--tcp", PORT_MAX, err) != 0)
		return -1;
	snprintf(number, sizeof number, "%d", port);
	snprintf(c->name, sizeof c->name, "tcp-%d", port);
	snprintf(c->claim, sizeof c->claim, "port %d is open", port);
	put(c, "type", "tcp");
	put(c, "port", number);
	return 0;
}

static int
put_http(struct new_check *c, const char *path, struct err *err)
{
	char command[URL_PATH_MAX + 64];

	if (path[0] != '/' || strpbrk(path, " '\"\\{}") != NULL ||
	    strlen(path) > URL_PATH_MAX)
		return err_set(err, ERR_USAGE,
		    "--http: expected a path such as / or /health");
	/* By default any redirect is ok, as that to https before a dead site.
	 * "sticky" follows it, but only on the VM's own address. */
	snprintf(command, sizeof command,
	    "check_http -H {address} -f sticky --sni -u %s", path);
	snprintf(c->name, sizeof c->name, "http");
	snprintf(c->claim, sizeof c->claim, "the page %.100s loads", path);
	put(c, "type", "plugin");
	put(c, "command", command);
	return 0;
}

static int
put_type(struct new_check *c, const struct verb_call *call, struct err *err)
{
	const char *path = verb_call_option(call, "--http");
	const char *unit = verb_call_option(call, "--service");
	bool tcp = verb_call_flag(call, "--tcp");
	bool ping = verb_call_flag(call, "--ping");

	if (tcp + ping + (path != NULL) + (unit != NULL) != 1)
		return err_set(err, ERR_USAGE,
		    "expected one of --tcp, --http, --service and --ping");
	if (tcp)
		return put_tcp(c, call, err);
	if (path != NULL)
		return put_http(c, path, err);
	if (unit != NULL)
		snprintf(c->claim, sizeof c->claim,
		    "an SSH login finds %.100s running", unit);
	else
		snprintf(c->claim, sizeof c->claim, "a ping is answered");
	snprintf(c->name, sizeof c->name, "%s", unit != NULL ? unit : "ping");
	put(c, "type", unit != NULL ? "service" : "ping");
	return 0;
}

/* Of a VM's checks with one name, only the first would run. */
static int
put_name(struct new_check *c, const char *name, const struct vm *vm,
    const struct conf *saved, struct err *err)
{
	if (name == NULL || name[0] == '\0')
		name = c->name;
	for (size_t i = 0; i < saved->nchecks; i++) {
		const struct conf_check *old = &saved->checks[i];

		if (str_same(old->name, name) &&
		    conf_about(saved, old->cluster, vm->cluster) &&
		    globs_match(old->vms, vm->name)) {
			err_set(err, ERR_FAILED,
			    "%s has a check called %s already; choose another "
			    "with --name, or run: xendeck config unset "
			    "check.%zu",
			    vm->name, name, i + 1);
			return err_because(err, BECAUSE_MADE_BEFORE);
		}
	}
	put(c, "name", name);
	return 0;
}

static void
describe(struct verb_result *out, const struct new_check *c,
    const struct verb_call *call, const struct vm *vm, const struct model *m)
{
	const char *address = verb_call_option(call, "--address");

	if (address == NULL)
		address = check_defined_address(m, vm);
	if (address == NULL) {
		address = vm->name;
		verb_warn(out,
		    "The definition of %s has no IP address. Unless DNS knows "
		    "that name, add --address.",
		    vm->name);
	}
	verb_preview(out,
	    "Check every minute that %s on %.*s. Three failures in a row raise "
	    "an alarm.",
	    c->claim, (int)strcspn(address, " /"), address);
	if (verb_call_flag(call, "--service"))
		verb_warn(out,
		    "Wherever guard may run, root needs an SSH key for %s, and "
		    "its host key.",
		    vm->name);
	verb_warn_unguarded(out, vm->cluster, m);
	out->plan.title = x_asprintf("add a check to %s", vm->name);
	out->harmless = true;
}

static int
put_check(struct new_check *c, const struct verb_call *call,
    const struct vm *vm, const struct conf *saved, struct err *err)
{
	char word[CONFKEY_NAME];

	snprintf(c->key, sizeof c->key, "check.%zu", saved->nchecks + 1);
	confkey_list_word(word, vm->name);
	put(c, "vms", word);
	if (saved->nclusters > 1)
		put(c, "cluster", saved->clusters[vm->cluster].name);
	if (put_type(c, call, err) != 0)
		return -1;
	verb_settings_changes(&c->changes, c->key, call);
	return put_name(c, verb_call_option(call, "--name"), vm, saved, err);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	struct new_check c = { .changes = BUF_INIT(BUF_UNLIMITED) };
	struct conf saved; /* a console's own checks may be older */
	int rc;

	if (vm == NULL)
		return -1;
	conf_init(&saved);
	rc = settings_draft(&saved, model_conf(m), "", err);
	if (rc == 0 && (rc = put_check(&c, call, vm, &saved, err)) == 0) {
		describe(out, &c, call, vm, m);
		rc = settings_plan(out, c.changes.p, vm->host, m, err);
	}
	conf_free(&saved);
	buf_free(&c.changes);
	return rc;
}

static const struct verb_option options[] = {
	{ "--tcp", "PORT", .help = "a port that must be open, such as 443" },
	{ "--http", "PATH", .help = "or a page on port 80, such as /" },
	{ "--service", "UNIT", .help = "or a systemd unit, asked over SSH" },
	{ "--ping", .help = "or only whether it answers a ping" },
	{ "--address", "ADDRESS",
	    .help = "default: the ip= of its definition, else its name" },
	{ "--name", "NAME", .help = "the check's name in alarms" },
	{ .name = NULL },
};

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "TCP port", .option = "--tcp" },
	{ "HTTP path", .option = "--http" },
	{ "Service", .option = "--service" },
	{ "Ping", .option = "--ping" },
	{ "Address", .option = "--address" },
	{ "Name", .option = "--name" },
	{ .label = NULL },
};

const struct verb verb_check_add = {
	.name = "check add",
	.title = "Add a service check",
	.operands = { OPERAND_VM },
	.options = options,
	.help = "raise an alarm when a VM's service fails",
	.details = "Guard runs the check. `settings` lists its number N, and "
		   "`config unset check.N` removes it.",
	.search = "check service monitor port tcp http ping",
	.callings = "check, health check, healthcheck, monitor, probe",
	.examples = "check add web1 --tcp 443\n"
		    "check add web1 --http /health",
	.plan = plan,
	.subjects = FOR_VM,
	.fields =
	    &(const struct verb_form){ "Add a service check", fields, true },
	.done_if = BECAUSE_MADE_BEFORE,
};
