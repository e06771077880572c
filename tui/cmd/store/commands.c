/* The commands of the noun store. */
#include "tui/cmd/backup/commands.h"
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_store_list, verb_store_add, verb_store_set,
    verb_store_recipe;

static const struct verb verb_store_show = {
	.name = "store show",
	.title = "Show a backup store",
	.operands = { { "STORE", .type = IS_STORE } },
	.help = "show a backup store",
	.examples = "store show vault",
	.list = verb_entry_show,
	.section = CONF_STORE,
	.offline = true,
};

static const struct verb verb_store_remove = {
	.name = "store remove",
	.title = "Remove a backup store",
	.operands = { { "STORE", .type = IS_STORE } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a backup store",
	.examples = "store remove attic",
	.plan = verb_entry_remove,
	.section = CONF_STORE,
	.done_if = BECAUSE_ABSENT,
};

static const struct verb verb_store_verify = {
	.name = "store verify",
	.operands = { { "STORE", .type = IS_STORE | IS_OPTIONAL,
	    .option = "--store" } },
	.use_of = &verb_backup_verify,
};

static const struct verb verb_store_prune = {
	.name = "store prune",
	.operands = { { "STORE", .type = IS_STORE | IS_OPTIONAL,
	    .option = "--store" } },
	.use_of = &verb_backup_prune,
};

const struct noun noun_store = {
	.name = "store",
	.others = "repository,repo",
	.within = "backup",
	.commands = COMMANDS(&verb_store_list, &verb_store_show,
	    &verb_store_add, &verb_store_set, &verb_store_recipe,
	    &verb_store_remove, &verb_store_verify, &verb_store_prune),
};
