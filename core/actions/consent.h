#ifndef CORE_CONSENT_H
#define CORE_CONSENT_H

#include <stddef.h>

#include "core/actions/action.h"

/* What operators have to type before an action is done to n VMs, whether a
 * dialog asks them or a verb. */

/* The name of a production cluster of which it interrupts a VM; NULL: of
 * none. */
const char *consent_production(const struct action *v, size_t n,
    const struct model *m);

/* Of several how many they are; in a production cluster the VM's name; else
 * "". */
void consent_word(char *out, size_t size, const struct action *v, size_t n,
    const struct model *m);

/* The same two for any plan, by the VMs that it stops and the hosts that it reboots.
 * For hosts in production, the word is their cluster's name. */
const char *consent_plan_production(const struct plan *p, const struct conf *conf);
void consent_plan_word(char *out, size_t size, const struct plan *p,
    const struct conf *conf);

#endif
