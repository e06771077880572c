#ifndef CORE_HAMEMBERS_H
#define CORE_HAMEMBERS_H

#include "core/hosts/hastack.h"

/* The hosts of a surveyed stack, against the nodes that Corosync has. */

/* The node whose corosync.conf and key count; h->n if there is no cluster yet.
 */
size_t hamembers_source(const struct hastack *h);
/* Whether that file lacks the node. */
bool hamembers_is_new(const struct hastack *h, size_t node);
/* -1 if the hosts are in several clusters, or are only a part of theirs. */
int hamembers_check(const struct hastack *h, struct err *err);
/* Appends a corosync.conf with exactly the stack's hosts. */
int
hamembers_corosync(struct buf *out, const struct hastack *h, struct err *err);
/* Returns that corosync.conf with HASTACK_PAIR_LINES only for a pair, to be
 * freed. It adds none if the administrator has set consensus or join. */
char *hamembers_fit_consensus(const char *text, bool is_pair);

#endif
