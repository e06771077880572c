#ifndef TUI_KNOWN_H
#define TUI_KNOWN_H

#include "tui/session/session.h"

/* What hosts that do not answer defined, out of the journal: for verbs, which
 * begin with nothing known of a host that is dead already. May wait for a
 * disk. */

/* Lets the model have the last known definitions of the VMs that the words may
 * mean, as their hosts'. Only where that host has said nothing in this session
 * and does not answer. Returns whether there was any; *seen_ms, unless NULL, is
 * when one was last seen, by the wall clock. */
bool known_recall(struct session *s, const char *const *names, size_t n,
    int64_t *seen_ms);

/* The same for all that hosts which do not answer said last. */
void known_recall_hosts(struct session *s);

/* For hosts without a stored report: their definitions of the VMs that run nowhere. */
void known_recall_idle(struct session *s);

/* Prints on stderr how old the knowledge of a host is that was dead before, and which
 * of its VMs were stopped then. */
void known_tell(const struct session *s, uint32_t host);
/* The same for a plan that is only shown. Without a report of the host, it adds the VMs
 * that may have run there, and how to bring them back. */
void known_tell_ways(const struct session *s, uint32_t host);

#endif
