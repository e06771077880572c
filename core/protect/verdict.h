#ifndef CORE_VERDICT_H
#define CORE_VERDICT_H

#include "core/protect/gap.h"

/* The one judge of whether a VM is safe. Every view, the metrics and the alarms
 * only present it. It knows backups and failover only where the journal is
 * (notice_is_followed), and free memory only after prospects_note. */

enum failover_way {
	FAILOVER_NONE,
	FAILOVER_STOPPED,  /* it needs none */
	FAILOVER_ONE_HOST, /* likewise */
	FAILOVER_MANUAL,
	FAILOVER_AUTOMATIC,
	FAILOVER_BY_PACEMAKER,
};

/* What would happen if its host failed. */
struct verdict_refuge {
	enum failover_way way;
	uint32_t host; /* one that could run it; or MODEL_NONE */
	bool from_replica;
	int64_t loss_ms;    /* that replica's age; INT64_MAX: unknown */
	bool lossless;      /* a mirror keeps every acknowledged write */
	bool unfenced;      /* a mirror can lose some */
	int resync_percent; /* or -1 */
};

struct vm_verdict {
	bool should_run;
	struct gap run; /* why it does not */
	/* The first gap of each, in the order in which to close them. */
	struct gap backup, failover;
	struct verdict_refuge refuge;
};

void
verdict_of(struct vm_verdict *v, const struct model *m, const struct vm *vm);
/* The worse of its gaps in backup and failover; GAP_NONE if it is protected. */
const struct gap *verdict_worst(const struct vm_verdict *v);

/* The parts of verdict_of, for callers that need only one. */
void verdict_run(struct gap *g, const struct model *m, const struct vm *vm);
void verdict_backup(struct gap *g, const struct model *m, const struct vm *vm);
void verdict_failover(struct gap *g, struct verdict_refuge *r,
    const struct model *m, const struct vm *vm);

/* Whether no other host could take the VM. Only then may a view name its
 * refuge: the planner chooses among several, by the loads of that moment. */
bool verdict_is_only_refuge(const struct model *m, const struct vm *vm,
    uint32_t host);

bool verdict_should_run(const struct model *m, const struct vm *vm);

/* The host whose failed or missing pool stops this VM. MODEL_NONE if there is
 * none, or if nothing expects the VM to run. */
uint32_t verdict_failed_pool(const struct model *m, const struct vm *vm);

/* For a VM that the planner can place on no other host: the passing gap that
 * explains this, or else GAP_NONE. */
enum gap_kind verdict_excuse(const struct model *m, const struct vm *vm);

/* Whether a job of the VM has that alarm now, and for which worst gap. A failed
 * job raises one even while the VM is still protected, and so does a copy that
 * waits for a host in maintenance. GAP_ALARM_PROTECTION needs vmgaps.h. */
bool verdict_alarm(struct gap *g, enum gap_alarm alarm, const struct model *m,
    const struct vm *vm);

/* A first copy, a move or a resync may be stuck, so it is an alarm after this
 * time. */
enum { VERDICT_STUCK_MS = 6 * 3600000 };

#endif
