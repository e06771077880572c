#ifndef BACKENDS_HA_READINESS_H
#define BACKENDS_HA_READINESS_H

#include "core/base/err.h"
#include "core/base/version.h"
#include "core/config/conf.h"

/* Health rows, which disk_reserve.c passes on to the observers. */
#define READINESS_REPORT "/run/xendeck-ready"

/* Writes the names of the other hosts and of all fence devices to /etc/hosts.
 */
int readiness_pin_names(const struct conf *conf, struct err *err);
/* Adds missing names, tests the login, the clock and any new fence device of
 * each peer, and writes the report. It also lets an older Pacemaker rejoin. */
int readiness_check(const struct conf *conf, struct err *err);
/* Whether the last check found another version of xendeck on that peer. */
bool readiness_other_version(char out[VERSION_TEXT], const char *peer);

#endif
