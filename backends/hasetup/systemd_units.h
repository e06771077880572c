#ifndef BACKENDS_HASETUP_SYSTEMD_UNITS_H
#define BACKENDS_HASETUP_SYSTEMD_UNITS_H

#include "backends/step/taskrun.h"

/* Gives the step's host the systemd units and Pacemaker's agents. */
taskrun_step systemd_units_install;
/* The part of that which bounds DRBD's wait at boot. */
int systemd_units_install_drbd(struct taskrun *t, struct err *err);
int systemd_units_install_handler(struct taskrun *t, struct err *err);

#endif
