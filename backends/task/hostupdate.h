#ifndef BACKENDS_HOSTUPDATE_H
#define BACKENDS_HOSTUPDATE_H

#include "backends/task/taskrun.h"
#include "core/base/uuid.h"

/* The steps of a rolling update that work on the `host` itself. */

/* Writes `mark` there, for its `hostname`. Without `mark` it removes it. */
taskrun_step hostupdate_step_mark;
/* Waits for apt's locks, and runs the shell line `command` there, to its end.
 * It refuses a host that has guests. */
taskrun_step hostupdate_step_run;
/* Reboots it, waits until it accepts a login after a new boot, and writes
 * `mark`. It refuses a host that has guests, or that is this machine. */
taskrun_step hostupdate_step_reboot;

/* The boot ID of this machine, or "". */
void hostupdate_own_boot_id(char out[UUID_STR]);
/* Whether this machine is a Xen guest, and its UUID. */
bool hostupdate_own_guest(struct uuid *out);

#endif
