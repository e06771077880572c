#ifndef TUI_CMD_BACKUP_LOST_VM_OPTIONS_H
#define TUI_CMD_BACKUP_LOST_VM_OPTIONS_H

#include "core/storage/revive.h"
#include "tui/call/form_fields.h"

/* What the commands that bring a lost VM back have in common. */

/* clang-format off */
#define OPTION_START { "--start", .help = "start the VM afterwards" }
#define OPTION_KEEP_IDENTITY { "--keep-identity", \
	.help = "start it although its copy or original may run" }
#define OPTION_WITHOUT_MISSING { "--without-missing", \
	.help = "remove the PCI devices, NICs and CDs that the new host lacks" }
#define FIELD_START { "Start", "--start", .flags = FIELD_PROPOSES, .offer = verb_revive_offer_start }
#define FIELDS_REVIVE(how) \
	{ "Confirm down", "--confirm-down", .flags = (how) }, \
	{ "Drop devices", "--without-missing", .flags = (how) }
/* clang-format on */

int verb_revive_read(struct revive *how, const struct verb_call *call,
    const struct model *m, struct err *err);
/* The same for a command that needs proofs even without a start. */
int verb_revive_options(struct revive *how, const struct verb_call *call,
    const struct model *m, struct err *err);
/* The lost VM that its only operand names; or NULL. */
const struct vm *
verb_revive_vm(const struct verb_call *call, const struct model *m);
/* Warns of what the VM's old host does if it returns. */
void verb_revive_warn(struct verb_result *out, const struct vm *vm,
    const struct model *m);
/* Proposes to start a lost VM. */
void verb_revive_offer_start(struct field_offer *out,
    const struct verb_call *call, const struct model *m);

#endif
