/* The commands of the nouns replica and mirror. */
#include "tui/cmd/protection/commands.h"
#include "tui/call/noun.h"

extern const struct verb verb_replica_list, verb_replicate, verb_replica_delete,
    verb_replica_test, verb_replica_choose;

static const struct verb verb_replica_create = {
	.name = "replica create",
	.also = ALSO("ha add"),
	.operands = { OPERAND_VM_LIST,
	    { "HOST", .type = IS_HOST | IS_OPTIONAL, .option = "--replica",
		.alias = "--host --to --on", .value = "auto" } },
	.use_of = &verb_protect,
};

static const struct verb verb_replica_set = {
	.name = "replica set",
	.operands = { OPERAND_VM_LIST,
	    { "INTERVAL", .type = IS_INTERVAL | IS_OPTIONAL,
		.option = "--every", .alias = "--interval" } },
	.use_of = &verb_protect,
};

static const struct verb verb_mirror_create = {
	.name = "mirror create",
	.operands = { OPERAND_VM_LIST,
	    { "HOST", .type = IS_HOST | IS_OPTIONAL, .option = "--replica",
		.alias = "--host --to --on" },
	    { .option = "--mirror", .value = "" } },
	.use_of = &verb_protect,
};

static const struct verb verb_mirror_delete = {
	.name = "mirror delete",
	.operands = { OPERAND_VMS, { .option = "--mirror", .value = "" } },
	.use_of = &verb_unprotect,
};

const struct noun noun_replica = {
	.name = "replica",
	.others = "replication",
	.within = "vm",
	.commands = COMMANDS(&verb_replica_list, &verb_replicate,
	    &verb_replica_delete, &verb_replica_test, &verb_replica_choose,
	    &verb_replica_create, &verb_replica_set),
};

const struct noun noun_mirror = {
	.name = "mirror",
	.within = "vm",
	.is_rare = true,
	.commands = COMMANDS(&verb_mirror_create, &verb_mirror_delete),
};
