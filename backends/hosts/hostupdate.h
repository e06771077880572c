#ifndef BACKENDS_HOSTUPDATE_H
#define BACKENDS_HOSTUPDATE_H

#include "backends/step/taskrun.h"

/* The steps of a rolling update that work on the `host` itself. */

/* On the step's host, which may run VMs. packages: words for apt-get. */
int
hostupdate_install(struct taskrun *t, const char *packages, struct err *err);

/* Whether that is this machine's boot ID. */
bool hostupdate_is_own_boot(const char *id);

/* Prints the inventory's lines about this machine: its boot ID, and its UUID if
 * it runs under Xen. */
void hostupdate_list(void);

#endif
