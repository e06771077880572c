#ifndef BACKENDS_HASETUP_COROSYNC_NODES_H
#define BACKENDS_HASETUP_COROSYNC_NODES_H

#include "backends/step/taskrun.h"

/* The steps that change Corosync's nodes. Each can be repeated. */

/* Makes every host a node, and starts Pacemaker there. */
taskrun_step corosync_nodes_step_join;
/* Takes the step's host out. It skips each host that is "down". */
taskrun_step corosync_nodes_step_part;

/* On a host, every few seconds: keeps removed nodes out of the CIB. */
void corosync_nodes_prune(void);

#endif
