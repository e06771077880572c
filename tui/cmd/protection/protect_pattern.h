#ifndef TUI_CMD_PROTECTION_PROTECT_PATTERN_H
#define TUI_CMD_PROTECTION_PROTECT_PATTERN_H

#include "core/config/confkey.h"
#include "tui/session/target.h"

/* The rules that `protect` writes for a pattern, and so for future VMs. */
struct protect_pattern {
	const char *text; /* "db*" */
	uint32_t cluster;
	struct targets vms; /* that it matches now, in any cluster */
};

/* As protect_key: returns whether that rule exists already. */
bool protect_pattern_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct protect_pattern *pattern, const struct conf *conf);
/* Appends the pattern's own changes to `all`. It takes out those of each VM
 * that would only repeat them, so that the VM follows the pattern's rule. */
void protect_pattern_add(struct buf *all, const char *own,
    const struct protect_pattern *pattern, const struct model *m);

#endif
