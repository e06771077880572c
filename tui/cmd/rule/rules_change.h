#ifndef TUI_CMD_RULE_RULES_CHANGE_H
#define TUI_CMD_RULE_RULES_CHANGE_H

#include "tui/call/form_fields.h"

/* A change of rules while it is planned: what set_rules.c shares with the files
 * of its groups and its form. */

/* In place of other VMs: the ones that the command names. */
#define RULES_EACH_OTHER "each-other"

struct rules_change {
	struct verb_result *out;
	const struct verb_call *call;
	const struct model *m;
	const struct conf *conf;
	struct targets vms; /* at least one, all of one cluster */
	uint32_t cluster;
	struct words patterns; /* of the operands, without their cluster */
	char subject[2 * OBS_NAME_MAX]; /* "web1", "web*" or "3 VMs" */
	unsigned last_group;            /* the number in a new group's name */
	struct buf changes;             /* of core/config/confedit.h */
};

/* --apart-from and --together-with. */
int rules_groups_change(struct rules_change *r, struct err *err);
/* The group that keeps both VMs in that way; or NULL. */
const struct conf_group *rules_groups_find(enum conf_keep keep,
    const struct vm *a, const struct vm *b, const struct conf *conf);
/* Appends the value of such an option that says what the VMs have now. Appends
 * nothing unless all are in the same groups. */
void rules_groups_present(struct buf *out, const struct rules_change *r,
    enum conf_keep keep);

extern const struct verb_form rules_form;

#endif
