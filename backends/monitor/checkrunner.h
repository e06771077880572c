#ifndef XENDECK_CHECKRUNNER_H
#define XENDECK_CHECKRUNNER_H

#include "core/base/buf.h"
#include "core/model/backend.h"
#include "core/monitor/checkrun.h"

/* Runs checks and notifications in the poll loop, a limited number at a time.
 */

/* status: the exit status or an enum checkrun_failure. The run is freed
 * afterwards. */
typedef void checkrun_done(void *arg, const struct checkrun *e, int status,
    const char *output, size_t n);

struct backend *checkrunner_new(checkrun_done *done, void *arg);
/* Takes the run over. */
void checkrunner_add(struct backend *b, struct checkrun *e);
/* Those that run or wait. */
size_t checkrunner_count(const struct backend *b);

/* Appends all that the run's command reads. */
int checkrunner_put_input(struct buf *out, const struct checkrun *e,
    struct err *err);

#endif
