#ifndef TUI_SERVICE_H
#define TUI_SERVICE_H

#include "core/base/err.h"

/* What a daemon needs of its system. */

/* Sends a line of sd_notify(3), if systemd listens. */
void service_notify(const char *state);

/* Locks the file until the returned descriptor is closed; children do not
 * inherit the lock. -1: ERR_REFUSED if another process has it. */
int service_lock(const char *path, struct err *err);

#endif
