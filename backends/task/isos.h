#ifndef BACKENDS_ISOS_H
#define BACKENDS_ISOS_H

#include "backends/step/taskrun.h"

/* Downloads `source` if it is a URL, and checks it. */
taskrun_step isos_step_fetch;
/* Gives `host` the file `path`: that of `iso_host`, else the fetched one. */
taskrun_step isos_step_copy;
taskrun_step isos_step_delete;

#endif
