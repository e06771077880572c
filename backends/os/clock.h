#ifndef BACKENDS_CLOCK_H
#define BACKENDS_CLOCK_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "core/base/mono.h"

/* The only reader of this machine's clocks. */

/* It stands still while the machine sleeps. */
struct mono clock_now(void);
/* It goes on then, as /proc/uptime does. */
struct mono clock_since_boot(void);
/* Since 1970. */
int64_t clock_wall_ms(void);
time_t clock_wall_s(void);

/* The rest is what the words of $XENDECK_CLOCK change; CONTRIBUTING.md lists
 * them. These two are for simulated hosts only, which the caller ensures. */

/* How many times faster idle time passes; at least 1. */
int clock_simulator_speed(void);
/* When the demo begins, in seconds since 1970; 0 for now. */
int64_t clock_demo_s(void);

/* The others touch real hosts, so only the builds of the checks heed them. */

/* A limit on the wait for an answer that should come, in any unit. A check may
 * lengthen it. It is not for a pause, nor for a wait whose end is normal or
 * proves something. */
int64_t clock_limit(int64_t usual);
/* How long the first VM that a job restarts must stay up. */
int64_t clock_trial_ms(int64_t usual_ms);
/* Whether the journal gets the hosts' reports. */
bool clock_stores_reports(void);

#endif
