/* The commands of the noun backup. */
#include "tui/cmd/backup/commands.h"

#include "tui/call/noun.h"
#include "tui/cmd/protection/commands.h"

extern const struct verb verb_backup_list, verb_backup_create,
    verb_backup_delete, verb_backup_restore, verb_backup_ls, verb_backup_get,
    verb_backup_test, verb_backup_keep, verb_backup_sheet,
    verb_backup_restore_all, verb_backup_run, verb_backup_repair,
    verb_backup_missing, verb_backup_extract, verb_backup_key,
    verb_backup_rekey, verb_backup_settings;

static const struct verb verb_backup_set = {
	.name = "backup set",
	.also = ALSO("backup schedule"),
	.operands = { OPERAND_VM_LIST,
	    { "INTERVAL", .type = IS_INTERVAL | IS_OPTIONAL,
		.option = "--backup", .alias = "--interval --every" } },
	.use_of = &verb_protect,
};

const struct noun noun_backup = {
	.name = "backup",
	.within = "vm",
	.commands = COMMANDS(&verb_backup_list, &verb_backup_create,
	    &verb_backup_delete, &verb_backup_restore, &verb_backup_ls,
	    &verb_backup_get, &verb_backup_test, &verb_backup_verify,
	    &verb_backup_prune, &verb_backup_keep, &verb_backup_sheet,
	    &verb_backup_restore_all, &verb_backup_run, &verb_backup_repair,
	    &verb_backup_missing, &verb_backup_extract, &verb_backup_key,
	    &verb_backup_rekey, &verb_backup_settings, &verb_backup_set),
};
