#ifndef CORE_CONFIG_CONFINHERIT_H
#define CORE_CONFIG_CONFINHERIT_H

#include "core/config/conf_schema.h"

/* Rules that follow a more general one. A rule is an entry of vms, backups or
 * replicas. With `inherit = true`, it takes each setting that it lacks from its
 * parent, and an empty value stands for the default. */

#define CONFINHERIT "inherit"

/* Whether a rule can inherit that setting. False in all other sections. */
bool
confinherit_applies(enum conf_section_id section, const struct conf_setting *s);
/* Whether the entry is a rule with `inherit = true`. */
bool confinherit_is_heir(enum conf_section_id section, const void *entry);

/* For the reader: the text of that heir lacks the setting. */
void confinherit_note(enum conf_section_id section, void *entry,
    const struct conf_setting *s);
/* Whether the entry leaves that setting to its parent. */
bool confinherit_takes(enum conf_section_id section, const void *entry,
    const struct conf_setting *s);

/* The first later rule that covers all VMs of an heir; or NULL. */
const void *confinherit_parent(const struct conf *c,
    enum conf_section_id section, const void *entry);

/* Gives all heirs their parents' values. Call it once, after conf_index. */
void confinherit_resolve(struct conf *c);
/* Whether the file leaves that setting out of a rule, which need be no heir. */
bool confinherit_lacks(enum conf_section_id section, const void *entry,
    const struct conf_setting *s);

#endif
