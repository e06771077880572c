#ifndef TUI_GUARDING_H
#define TUI_GUARDING_H

#include "core/guard/guard.h"
#include "core/mirror/auto_repair.h"
#include "tui/guard/backupsched.h"
#include "tui/session/work.h"

/* Guard's work in a session: failover, scheduled backups and replication. The
 * daemon has one, and so has the demo's console. Set the first four members,
 * and zero the rest. */
struct guarding {
	struct session *s;
	struct work *work;
	struct alarms *alarms;
	void (*log)(const char *lead, const char *text); /* or NULL */

	int64_t ending_ms;     /* a reload has waited since then; or 0 */
	struct guard **guards; /* by cluster; NULL: it is not guarded */
	struct backupsched backups;
	struct auto_repair mirrors;
	struct mono replicas_due;
	bool listing_replicas; /* the storage, for them */
	bool quiet;            /* for tests of the demo: it starts no job */
};

void guarding_add(struct guarding *d, uint32_t cluster);
void guarding_close(struct guarding *d);
/* Calls guard_renew for each cluster. */
void guarding_announce(const struct guarding *d);
/* Every GUARD_TURN_MS. With `copies` false, it leaves the inventory alone. */
void guarding_turn(struct guarding *d, bool copies);
/* After new rules, which may make a backup due. */
void guarding_renewed(struct guarding *d);
/* For struct monitoring; arg is the struct guarding. */
int guarding_act(void *arg, enum reaction_type type, const struct alarm *x,
    struct err *err);

#endif
