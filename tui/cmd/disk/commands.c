/* The commands of the noun disk. */
#include "tui/cmd/vm/commands.h"
#include "core/actions/action.h"
#include "tui/call/noun.h"

static const struct verb verb_disk_add = {
	.name = "disk add",
	.title = "Add a disk",
	.operands = { OPERAND_VM_LIST,
	    { "SIZE", .option = "--add-disk", .alias = "--size" },
	    { "POOL", .type = IS_POOL | IS_OPTIONAL, .option = "--pool" } },
	.help = "add a disk",
	.callings = "disk, attach disk, attach volume, add storage",
	.examples = "disk add web1 20G",
	.use_of = &verb_set,
};

static const struct verb verb_disk_remove = {
	.name = "disk remove",
	.title = "Remove a disk",
	.operands = { OPERAND_VM_LIST,
	    { "DISK", .option = "--remove-disk", .alias = "--disk" } },
	.help = "remove a disk",
	.callings = "detach disk",
	.examples = "disk remove web2 xvdb",
	.use_of = &verb_set,
};

static const struct verb verb_disk_resize = {
	.name = "disk resize",
	.also = ALSO("vm resize"),
	.title = "Grow a disk",
	.operands = { OPERAND_VM_LIST,
	    { "DISK", .type = IS_OPTIONAL, .option = "--grow-disk",
		.alias = "--disk" },
	    { "SIZE", .option = "--grow-disk", .alias = "--size" } },
	.help = "grow a disk",
	.callings = "resize, grow, extend, expand, disk size",
	.examples = "disk resize web1 +10G\n"
		    "disk resize web2 xvdb 200G",
	.use_of = &verb_set,
};

static const struct verb verb_disk_attach = {
	.name = "disk attach",
	.also = ALSO("block-attach"),
	.title = "Attach a disk until the VM stops",
	.operands = { OPERAND_VM_LIST, { "SPEC", .type = IS_FIELD } },
	.help = "attach a disk, until the VM stops",
	.details = "See xl-disk-configuration(5) for SPEC.",
	.examples = "disk attach web1 phy:/dev/vgs/scratch,xvdc,w\n"
		    "block-attach web1 phy:/dev/vgs/scratch xvdc w",
	.action = &action_infos[ACTION_DISK_ATTACH],
	.rare = true,
	.subjects = FOR_VM,
};

static const struct verb verb_disk_detach = {
	.name = "disk detach",
	.also = ALSO("block-detach"),
	.title = "Detach a disk until the VM stops",
	.operands = { OPERAND_VM_LIST, { .name = "DEVICE" } },
	.options = OPTIONS({ "--lose-unwritten",
	    .help =
		"detach a writable disk, which the guest may have mounted" }),
	.help = "detach a disk, until the VM stops",
	.examples = "disk detach web2 xvdb --lose-unwritten",
	.action = &action_infos[ACTION_DISK_DETACH],
	.rare = true,
	.subjects = FOR_VM,
};

static const struct verb verb_disk_move = {
	.name = "disk move",
	.operands = { OPERAND_VM_LIST,
	    { "POOL", .type = IS_POOL, .option = "--pool" } },
	.use_of = &verb_move_pool,
};

const struct noun noun_disk = {
	.name = "disk",
	.within = "vm",
	.commands =
	    COMMANDS(&verb_disk_add, &verb_disk_remove, &verb_disk_resize,
		&verb_disk_attach, &verb_disk_detach, &verb_disk_move),
};
