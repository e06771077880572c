#ifndef XENDECK_REACTION_H
#define XENDECK_REACTION_H

#include "core/config/conf.h"

/* Names an action in the history, wherever it stands in the configuration. */

enum { REACTION_ID = 27 };

/* "TARGET.RULE[.SERVER]": checksums of where it delivers to, of when it runs,
 * and of its SMTP account. So no URL, which may hold a token, is stored. */
void reaction_id(char out[REACTION_ID], const struct conf_reaction *r);

enum { LIKE_RULE = 1, LIKE_SERVER = 2, LIKE_TARGET = 4, LIKE_ALL = 7 };

/* Returns which parts of the ID before name's slash are this notification's. A
 * server alone does not count. */
unsigned reaction_likeness(const struct conf_reaction *r, const char *name);

#endif
