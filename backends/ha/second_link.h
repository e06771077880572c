#ifndef BACKENDS_HA_SECOND_LINK_H
#define BACKENDS_HA_SECOND_LINK_H

/* Routes this host's TCP to each peer over Corosync's second link while only
 * that link works. Returns when the descriptor `parent` closes. */
void second_link_keep(int parent);

#endif
