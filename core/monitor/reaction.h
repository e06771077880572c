#ifndef XENDECK_REACTION_H
#define XENDECK_REACTION_H

#include "core/config/conf.h"

/* Names an action in the history, wherever it stands in the configuration. */

enum { REACTION_ID = 18 };

/* "TARGET.RULE": checksums of where it delivers to, and of when it runs. So no
 * URL, which may hold a token, reaches the history. */
void reaction_id(char out[REACTION_ID], const struct conf_reaction *r);

/* The notification with that target. Failing that, the one with that rule: its
 * address has been corrected. NULL if there is neither. */
const struct conf_reaction *
reaction_receiver(const struct conf *conf, const char id[REACTION_ID]);
/* Whether the id has this action's own address. */
bool
reaction_is_target(const struct conf_reaction *r, const char id[REACTION_ID]);

#endif
