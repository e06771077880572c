#ifndef BACKENDS_HAFENCE_H
#define BACKENDS_HAFENCE_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Runs a host's fence devices from this one, as Pacemaker's agent does. */

/* Cuts its power and verifies that. During a hold, or with read_only, it only
 * verifies. */
int hafence_off(const struct conf *conf, const char *journal, const char *host,
    struct err *err);
/* -1 unless they report it on. */
int hafence_test(const struct conf *conf, uint32_t host, struct err *err);

#endif
