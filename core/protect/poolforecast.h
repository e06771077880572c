#ifndef CORE_POOLFORECAST_H
#define CORE_POOLFORECAST_H

#include "core/model/notice.h"
#include "core/protect/health.h"

/* When a pool will be full. Guard works it out, and shares it as a notice. */

enum { POOLFORECAST_TEXT = 80 };

/* "HOST/POOL". Returns out. */
const char *
poolforecast_name(char out[NOTICE_KEY], const char *host, const char *pool);
/* days is -1 if it does not grow. */
void poolforecast_put(const struct model *m, uint32_t cluster, const char *name,
    int64_t days, const struct notice_sink *to);
/* Likewise. */
int64_t
poolforecast_days(const struct model *m, uint32_t host, const char *pool);
/* "full in 9 days". Returns out. */
const char *poolforecast_text(char out[POOLFORECAST_TEXT], int64_t days);
/* Passes on each pool of that host that is full, or will be within two weeks.
 */
void poolforecast_faults(const struct model *m, uint32_t host,
    health_found *found, void *arg);

#endif
