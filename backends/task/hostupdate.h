#ifndef BACKENDS_HOSTUPDATE_H
#define BACKENDS_HOSTUPDATE_H

#include "backends/step/taskrun.h"

/* The steps of a rolling update that work on the `host` itself. */

/* Writes `mark` there, for its `hostname`. Without `mark` it removes it. */
taskrun_step hostupdate_step_mark;
/* Waits for apt's locks, and runs the shell line `command` there, to its end.
 * It refuses a host that has guests. */
taskrun_step hostupdate_step_run;
/* Reboots it, waits until it accepts a login after a new boot, and writes
 * `mark`. It refuses a host that has guests, or that is this machine. */
taskrun_step hostupdate_step_reboot;

/* Prints the inventory's lines about this machine: its boot ID, and its UUID if
 * it runs under Xen. */
void hostupdate_list(void);

#endif
