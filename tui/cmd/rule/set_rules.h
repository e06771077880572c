#ifndef TUI_CMD_RULE_SET_RULES_H
#define TUI_CMD_RULE_SET_RULES_H

#include "tui/call/form_fields.h"

/* The options of `set` that change a VM's rules, not its definition. */
/* clang-format off */
#define OPTIONS_OF_RULES \
	{ "--autostart", "yes|auto|no", IS_CHOICE, .help = "yes: at boot; auto: if it ran before; no: only in a failover" }, \
	{ "--start-order", "N", .help = "from 1 (first) to 9 (last); the default is 5" }, \
	{ "--apart-from", "VM,...", IS_VM | IS_SEVERAL, .help = "keep it on another host than these; or none" }, \
	{ "--together-with", "VM,...", IS_VM | IS_SEVERAL, .help = "keep it on one host with these; or none" }, \
	{ "--home", "HOST", IS_HOST, .help = "where it normally runs; or none" }, \
	{ "--allowed-hosts", "HOST,...", IS_HOST | IS_SEVERAL, .help = "the only hosts that it may run on; or all" }, \
	{ "--forbidden-hosts", "HOST,...", IS_HOST | IS_SEVERAL, .help = "the hosts that it may not run on; or none" }, \
	{ "--domain-controller", "yes|auto|no", IS_CHOICE, .help = "no lets guard use the replica of a Windows guest" }
/* clang-format on */

bool verb_set_is_rule(const char *option);
/* The pattern for future VMs that an operand has; or NULL. A filter such as
 * state:stopped stands only for the VMs that it has now. */
const char *verb_rules_pattern(const char *word);
/* Adds the step that saves them, after those that the plan has. It saves
 * `changes` too, which may be NULL. */
int verb_set_rules(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, const char *changes, const struct model *m,
    struct err *err);

#endif
