#ifndef BACKENDS_HADETOUR_H
#define BACKENDS_HADETOUR_H

/* Routes this host's TCP to each peer over Corosync's second link while only
 * that link works. Returns when the descriptor `parent` closes. */
void hadetour_keep(int parent);

#endif
