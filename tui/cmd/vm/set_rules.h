#ifndef TUI_CMD_VM_SET_RULES_H
#define TUI_CMD_VM_SET_RULES_H

#include "tui/call/form_fields.h"

/* The options of `set` that change a VM's rules, not its definition. */
/* clang-format off */
#define OPTIONS_OF_RULES \
	{ "--autostart", NULL, "yes|auto|no", "yes: at boot; auto: if it ran before; no: only in a failover" }, \
	{ "--start-order", NULL, "N", "from 1 (first) to 9 (last); the default is 5" }, \
	{ "--apart-from", NULL, "VM,...", "keep it on another host than these; or none" }, \
	{ "--together-with", NULL, "VM,...", "keep it on one host with these; or none" }, \
	{ "--home", NULL, "HOST", "where it normally runs; or none" }, \
	{ "--allowed-hosts", NULL, "HOST,...", "the only hosts that it may run on; or all" }, \
	{ "--forbidden-hosts", NULL, "HOST,...", "the hosts that it may not run on; or none" }, \
	{ "--domain-controller", NULL, "yes|auto|no", "no lets guard use the replica of a Windows guest" }
/* clang-format on */

bool verb_set_is_rule(const char *option);
/* Refuses a rule's priority that the VM's definition would outrank. */
int
verb_set_check_priority(const struct vm *vm, long priority, struct err *err);
/* Adds the step that saves them, after those that the plan has. */
int verb_set_rules(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, const struct model *m, struct err *err);

#endif
