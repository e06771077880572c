/* The commands of the noun cd. */
#include "tui/cmd/vm/commands.h"
#include "core/actions/action.h"
#include "tui/call/noun.h"

static const struct verb verb_cd_set = {
	.name = "cd set",
	.also = ALSO("iso attach", "iso insert"),
	.title = "Change the CD for good",
	.operands = { OPERAND_VM_LIST,
	    { "ISO", .type = IS_ISO, .option = "--cd", .alias = "--iso" } },
	.help = "change the CD for good",
	.callings = "cd, mount, mount iso, attach iso, insert iso, change iso",
	.examples = "cd set win-ad1 debian-13-netinst.iso",
	.use_of = &verb_set,
};

static const struct verb verb_cd_insert = {
	.name = "cd insert",
	.title = "Insert a CD",
	.operands = { OPERAND_VM_LIST, { .name = "DEVICE" },
	    { .name = "PATH" } },
	.help = "insert an image into a CD drive",
	.examples = "cd insert win-ad1 hdc /srv/debian.iso",
	.action = &action_infos[ACTION_CD_INSERT],
	.rare = true,
	.subjects = FOR_VM,
};

static const struct verb verb_cd_eject = {
	.name = "cd eject",
	.title = "Eject a CD",
	.operands = { OPERAND_VM_LIST, { .name = "DEVICE" } },
	.help = "eject a CD",
	.callings = "eject, unmount, eject iso, unmount iso",
	.examples = "cd eject win-ad1 hdc",
	.action = &action_infos[ACTION_CD_EJECT],
	.rare = true,
	.subjects = FOR_VM,
};

const struct noun noun_cd = {
	.name = "cd",
	.others = "cdrom",
	.within = "vm",
	.is_rare = true,
	.commands = COMMANDS(&verb_cd_set, &verb_cd_insert, &verb_cd_eject),
};
