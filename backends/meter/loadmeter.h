#ifndef BACKENDS_METER_LOADMETER_H
#define BACKENDS_METER_LOADMETER_H

#include "core/xen/obs.h"
#include "core/xen/obsload.h"

/* Makes load samples from files of dom0, for the agent and for the agentless
 * observer alike. It does no I/O. The caller reads the files that the patterns
 * below name, relative to the root, and passes their lines as `grep -H ''`
 * prints them: "PATH:LINE". */

/* For every sample. Of LOADMETER_CPU_TIMES, the first line is enough. */
#define LOADMETER_COUNTERS                                                     \
	"proc/diskstats proc/net/dev proc/self/mountstats "                    \
	"sys/block/dm-*/dm/suspended"
#define LOADMETER_CPU_TIMES "proc/stat"

struct loadmeter;

struct loadmeter *loadmeter_new(void);
void loadmeter_free(struct loadmeter *m);

/* Whether an observation at that time should end a span. */
bool loadmeter_is_due(const struct loadmeter *m, int64_t t_ns);

/* Ends a span at that observation, and begins the next. Returns false for
 * the first counters, and after a gap: there was no span. */
bool loadmeter_take_counters(struct loadmeter *m, const struct obs *o,
    const char *text, size_t n);

/* The patterns of the files that say which device lies on which, if those
 * should be read now; else NULL. That is after a change, and once a minute. */
const char *loadmeter_wanted_layout(const struct loadmeter *m);
void loadmeter_take_layout(struct loadmeter *m, const char *text, size_t n);

/* Returns the sample of the span that has just ended, in the arena; NULL if
 * there was none, or no layout yet. o must be the same observation.
 *
 * Its doms are in the order of o's. The caller adds what no file has: waits,
 * caps, pins, memory, and the busiest of several vCPUs. The strings hold until
 * the next call for m. */
struct obs_load *loadmeter_sample(const struct loadmeter *m,
    const struct obs *o, struct arena *a);

#endif
