#ifndef TUI_CMD_BACKUP_RESTORE_H
#define TUI_CMD_BACKUP_RESTORE_H

#include "core/storage/revive.h"
#include "tui/call/call.h"

/* What a restore is asked for. Each text is borrowed, and but for vm may be
 * NULL. The inventory has the backup's manifest. */
struct verb_restore {
	const char *vm;
	const char *backup;
	const char *as;   /* the name of a copy */
	const char *vdev; /* the only disk */
	const char *cluster, *host, *pool;
	bool may_stop; /* a running VM, which is then started again */
	bool overwrites, is_full, salvages, is_isolated;
	struct revive revive;
	uint64_t seed;
};

/* From the options that backup restore shares with the commands that use it. */
int verb_restore_read(struct verb_restore *r, const struct verb_call *call,
    const struct model *m, struct err *err);
/* The planner of backup restore. */
int verb_restore_plan(struct verb_result *out, const struct verb_restore *r,
    const struct model *m, struct err *err);

/* Lets a plan of restores first save the changes of core/restore/saved_rule.h,
 * if there are any. */
int verb_restore_save_marks(struct verb_result *out, const struct buf *changes,
    const struct model *m, struct err *err);

#endif
