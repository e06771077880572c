#ifndef BACKENDS_PROGRAMSETUP_H
#define BACKENDS_PROGRAMSETUP_H

#include "backends/step/taskrun.h"
#include "core/hosts/programs.h"

/* Finds this machine's files, surveys each host, and tries the programs and the
 * given packages there. It changes no host. The results live in the arena. */
int programsetup_survey(struct programs *g, const struct conf *conf,
    struct arena *mem, struct err *err);

/* Copies this xendeck, and the xendeck-watch beside it, to the step's host. */
int programsetup_copy_xendeck(struct taskrun *t, struct err *err);

/* The code of a part of core/hosts/programs.h; NULL for any other part. */
taskrun_step *programsetup_find(const char *part);

#endif
