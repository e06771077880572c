#ifndef TUI_CANCELLING_H
#define TUI_CANCELLING_H

#include "core/jobs/cancel.h"

/* A session's side of core/jobs/cancel.h: what the shell and the console say
 * about a request, and how the job's own process obeys it. */

enum { CANCELLING_TEXT = 600 };

/* What else a request would bring about now, in sentences; or "". */
void cancelling_effects(char out[CANCELLING_TEXT], const struct job *job,
    const struct model *m);

/* Obeys the request for that job, if there is one, and answers it. Returns
 * whether the request was news, which is then in out. */
bool cancelling_obey(char out[CANCELLING_TEXT], struct jobs *jobs,
    const struct job *job, const struct model *m, const struct notice_sink *to);

#endif
