#ifndef CORE_WEEKLY_TIME_H
#define CORE_WEEKLY_TIME_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* When the weekly report is due, and who gets it. */

#define WEEKLY_NEVER INT64_MAX

/* The setting weekly_report, or its default. */
const char *weekly_time_text(const struct conf *conf);
/* -1 unless the setting weekly_report is "never", or like "Mon 08:00". */
int weekly_time_check(const struct conf *conf, struct err *err);
/* When the report after that moment is due, by the wall clock; or WEEKLY_NEVER.
 */
int64_t weekly_time_next_ms(const struct conf *conf, int64_t after_ms);

bool weekly_time_is_for(const struct conf *conf, const struct conf_reaction *r);
bool weekly_time_has_receiver(const struct conf *conf);

#endif
