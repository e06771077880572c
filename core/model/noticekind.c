/* The table of all kinds of notice. The journal stores their names. */
#include "core/model/noticekind.h"

#define LASTING NOTICE_LASTING_MS
#define RENEWED NOTICE_RENEWED_MS

const struct noticekind noticekinds[NOTICE_KINDS] = {
	[NOTICE_GUARD] = { "guard", ABOUT_CLUSTER, RENEWED, .shared = true },
	[NOTICE_GUARD_FILE] = { "guard-file", ABOUT_CLUSTER, LASTING,
	    .shared = true },
	[NOTICE_HOLD] = { "hold", ABOUT_CLUSTER, .decision = true },

	[NOTICE_TROUBLE] = { "trouble", ABOUT_HOST, RENEWED, .shared = true },
	[NOTICE_FENCED] = { "fenced", ABOUT_HOST, LASTING },
	[NOTICE_DOWN] = { "down", ABOUT_HOST, LASTING },
	[NOTICE_DISTRUSTED] = { "distrusted", ABOUT_HOST, LASTING },
	[NOTICE_FORECAST] = { "forecast", ABOUT_HOST, LASTING },
	[NOTICE_DISKS] = { "disks", ABOUT_HOST, LASTING, .verbatim = true },
	[NOTICE_POWERED] = { "powered", ABOUT_HOST, NOTICE_POWERED_MS,
	    .shared = true },
	[NOTICE_HALT] = { "halt", ABOUT_HOST, LASTING, .decision = true },

	[NOTICE_WANTED] = { "wanted", ABOUT_VM, LASTING, ENDS_WITH_VM,
	    .decision = true },
	[NOTICE_STOPPED] = { "stopped", ABOUT_VM, LASTING, FOLLOWS_VM,
	    .decision = true },
	[NOTICE_STOP_DUE] = { "stop-due", ABOUT_VM, NOTICE_DECIDED_MS,
	    ENDS_WITH_VM },
	[NOTICE_RESTARTS] = { "restarts", ABOUT_VM, NOTICE_RESTARTS_MS,
	    ENDS_WITH_VM },
	[NOTICE_UNEXPLAINED] = { "unexplained", ABOUT_VM, LASTING,
	    ENDS_WITH_VM },
	[NOTICE_LEFT_DOWN] = { "left-down", ABOUT_VM, RENEWED, ENDS_WITH_VM,
	    .shared = true },
	[NOTICE_RAN] = { "ran", ABOUT_VM, LASTING, FOLLOWS_VM },
	[NOTICE_STARTED] = { "started", ABOUT_VM, LASTING, ENDS_WITH_VM,
	    .verbatim = true },
	[NOTICE_BACKUP_TESTED] = { "backup-tested", ABOUT_VM, LASTING,
	    ENDS_WITH_VM, .shared = true },
	[NOTICE_VERDICT] = { "verdict", ABOUT_VM, LASTING, ENDS_WITH_VM,
	    .shared = true },
	[NOTICE_DELETED] = { "deleted", ABOUT_VM, LASTING, .shared = true },
	[NOTICE_RENAMED] = { "renamed", ABOUT_VM, NOTICE_RENAMED_MS,
	    .shared = true },

	[NOTICE_OUTDATED] = { "outdated", ABOUT_COPY, LASTING, FOLLOWS_VM },
	[NOTICE_REPLICA] = { "replica", ABOUT_COPY, LASTING, .verbatim = true },
	[NOTICE_REPLICATED] = { "replicated", ABOUT_COPY, LASTING, FOLLOWS_VM,
	    .shared = true },
	[NOTICE_REPLICA_TRIED] = { "replica-tried", ABOUT_COPY, LASTING,
	    FOLLOWS_VM, .shared = true },

	[NOTICE_COPY] = { "copy", ABOUT_FILE, LASTING, .verbatim = true },
	[NOTICE_PENDING] = { "pending", ABOUT_FILE, LASTING, FOLLOWS_VM,
	    .verbatim = true, .decision = true },

	[NOTICE_BACKUP] = { "backup", ABOUT_BACKUPS, LASTING, ENDS_WITH_VM,
	    .shared = true },
	[NOTICE_BACKUP_BEGUN] = { "backup-begun", ABOUT_BACKUPS,
	    NOTICE_BEGUN_MS, ENDS_WITH_VM, .shared = true },
	[NOTICE_BACKUP_TRIED] = { "backup-tried", ABOUT_BACKUPS, LASTING,
	    ENDS_WITH_VM, .shared = true },
	[NOTICE_BACKUP_VERIFIED] = { "backup-verified", ABOUT_BACKUPS, LASTING,
	    ENDS_WITH_VM, .shared = true },

	[NOTICE_PINGED] = { "pinged", ABOUT_OTHER, LASTING },
	[NOTICE_LOST_JOBS] = { "lost-jobs", ABOUT_OTHER, NOTICE_LOST_MS },
	[NOTICE_UNFINISHED] = { "unfinished", ABOUT_OTHER, LASTING,
	    .verbatim = true },
	[NOTICE_SNAPSHOT] = { "snapshot", ABOUT_OTHER, LASTING,
	    .shared = true },
	[NOTICE_FULL] = { "full", ABOUT_OTHER, .shared = true },
	[NOTICE_DECIDED] = { "decided", ABOUT_OTHER, NOTICE_DECIDED_MS },
};
