#ifndef BACKENDS_HAUNITS_H
#define BACKENDS_HAUNITS_H

#include "backends/step/taskrun.h"

/* Gives the step's host the systemd units and Pacemaker's agents. */
taskrun_step haunits_install;
/* The part of that which bounds DRBD's wait at boot. */
int haunits_install_drbd(struct taskrun *t, struct err *err);
int haunits_install_handler(struct taskrun *t, struct err *err);

#endif
