#ifndef BACKENDS_HOSTUPDATE_H
#define BACKENDS_HOSTUPDATE_H

#include "backends/step/taskrun.h"

/* The steps of a rolling update that work on the `host` itself. */

/* Writes `mark` there, for its `hostname`. Without `mark` it removes it. */
taskrun_step hostupdate_step_mark;
/* Waits for apt's locks, and runs the shell line `command` there, to its end.
 * It refuses a host that has guests. */
taskrun_step hostupdate_step_run;
/* On the step's host, which may run VMs. packages: words for apt-get. */
int
hostupdate_install(struct taskrun *t, const char *packages, struct err *err);
/* Reboots it, waits until it accepts a login after a new boot, and writes
 * `mark`. It refuses a host that has guests, or that is this machine. */
taskrun_step hostupdate_step_reboot;

/* Whether that is this machine's boot ID. */
bool hostupdate_is_own_boot(const char *id);

/* Prints the inventory's lines about this machine: its boot ID, and its UUID if
 * it runs under Xen. */
void hostupdate_list(void);

#endif
