#ifndef BACKENDS_SIMSTORY_H
#define BACKENDS_SIMSTORY_H

#include "core/base/span.h"
#include "core/config/conf.h"

/* What the demo's guard has seen. Times are Unix seconds. */

struct simstory_time {
	int64_t from, to;
};

#define SIMSTORY_RUSHED "db1"
#define SIMSTORY_FAILED "habicht"

struct simstory {
	const struct conf *conf;
	int64_t began, now;
	struct simstory_time rush;    /* last night, of SIMSTORY_RUSHED */
	struct simstory_time failure; /* of SIMSTORY_FAILED */
};

struct simstory simstory(const struct conf *conf, int64_t now);
/* That minute in UTC, so many days before last night. */
int64_t simstory_moment(int64_t now, int days, int minute);
/* The time of the last hourly backup: half past, like the nightly ones. */
int64_t simstory_hourly_ms(int64_t now_ms);
/* When that VM did not run; empty if it always did. */
struct simstory_time
simstory_downtime(const struct simstory *s, const struct conf_sim_vm *vm);
/* Its alarms, marks, uptimes and check results. */
void simstory_spans(const struct simstory *s, const struct span_sink *to);

/* Tells the model of a good backup of that time, in each of the VM's stores. */
struct model;
void simstory_note_backup(struct model *m, uint32_t cluster, const char *vm,
    int64_t ms);

#endif
