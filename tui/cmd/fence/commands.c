/* The commands of the noun fence. */
#include "tui/cmd/fence/commands.h"

#include <string.h>

#include "core/base/mem.h"
#include "tui/call/call.h"
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_fence_add;

static const struct verb verb_fence_list = {
	.name = "fence list",
	.title = "List the fence devices",
	.help = "list the fence devices",
	.examples = "fence list",
	.list = verb_entry_list,
	.section = CONF_FENCE,
	.offline = true,
};

static const struct verb verb_fence_show = {
	.name = "fence show",
	.title = "Show a fence device",
	.operands = { OPERAND_HOST },
	.help = "show a fence device",
	.examples = "fence show adler",
	.list = verb_entry_show,
	.section = CONF_FENCE,
	.offline = true,
};

/* The next device takes the number of a removed one. */
static int
plan_remove(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	char *name = x_strndup(call->args.v[0], strcspn(call->args.v[0], "/"));
	uint32_t host = conf_find_host(conf, name);

	x_free(name);
	if (verb_call_flag(call, "--if-needed") && host != CONF_NO_HOST &&
	    conf->hosts[host].nfences > 1)
		return err_set(err, ERR_USAGE,
		    "--if-needed cannot tell whether that change was made "
		    "before, as %s has several devices; leave that option out",
		    conf->hosts[host].name);
	return verb_entry_remove(out, call, m, err);
}

static const struct verb verb_fence_remove = {
	.name = "fence remove",
	.title = "Remove a fence device",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a fence device",
	.examples = "fence remove adler",
	.plan = plan_remove,
	.section = CONF_FENCE,
	.done_if = BECAUSE_ABSENT,
};

static const struct verb verb_fence_status = {
	.name = "fence status",
	.also = ALSO("fence check", "fence test"),
	.operands = { OPERAND_HOST, { .value = "status" } },
	.use_of = &verb_fence,
};

static const struct verb verb_fence_on = {
	.name = "fence on",
	.operands = { OPERAND_HOST, { .value = "on" } },
	.use_of = &verb_fence,
};

static const struct verb verb_fence_off = {
	.name = "fence off",
	.operands = { OPERAND_HOST, { .value = "off" } },
	.use_of = &verb_fence,
};

const struct noun noun_fence = {
	.name = "fence",
	.others = "fence device,fence-device,bmc",
	.within = "host ha",
	.commands = COMMANDS(&verb_fence, &verb_fence_list, &verb_fence_show,
	    &verb_fence_add, &verb_fence_remove, &verb_fence_verify,
	    &verb_fence_status, &verb_fence_on, &verb_fence_off),
};
