#ifndef XENDECK_ERRANDS_H
#define XENDECK_ERRANDS_H

#include "core/model/backend.h"
#include "core/monitor/errand.h"

/* Runs errands in the poll loop, a limited number at a time. */

/* status: the exit status or an enum errand_failure. The errand is freed
 * afterwards. */
typedef void errand_done(void *arg, const struct errand *e, int status,
    const char *output, size_t n);

struct backend *errands_new(errand_done *done, void *arg);
/* Takes the errand over. */
void errands_add(struct backend *b, struct errand *e);
/* Those that run or wait. */
size_t errands_count(const struct backend *b);

#endif
