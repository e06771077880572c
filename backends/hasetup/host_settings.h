#ifndef BACKENDS_HASETUP_HOST_SETTINGS_H
#define BACKENDS_HASETUP_HOST_SETTINGS_H

#include "backends/hasync/config_files.h"
#include "backends/step/taskrun.h"
#include "core/config/confdoc.h"

/* Changes a host's entry to what its peers need, and adds its passwords. */
int host_settings_translate_host(struct config_files *f, struct conf_host *h,
    const struct conf_cluster *cluster, struct taskrun *t, struct err *err);
/* The document's texts replace the files of the same names. */
void
host_settings_take_edits(struct config_files *f, const struct confdoc *doc);

/* The steps that give every host the same settings. */

/* This machine's, with its journal's standing decisions. */
taskrun_step host_settings_step_send;
/* Those of the other hosts, to a host that has none. */
taskrun_step host_settings_step_complete;
/* Those of the step's host. */
taskrun_step host_settings_step_choose;

#endif
