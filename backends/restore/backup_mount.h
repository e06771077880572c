#ifndef BACKENDS_BACKUP_MOUNT_H
#define BACKENDS_BACKUP_MOUNT_H

#include "backends/repository/manifest.h"
#include "backends/repository/repository.h"

/* The disks of a backup as NBD servers, which read from the store only what
 * they are asked for. */

enum { BACKUP_MOUNT_DISKS = 26 };

struct backup_mount {
	struct repository *repository;
	const char *directory; /* holds the mount point and the sockets */
	struct tool borg;
	struct served_disk {
		const char *vdev, *socket;
		struct spawn server;
	} disks[BACKUP_MOUNT_DISKS];
	size_t ndisks;
	struct err failure; /* the first; its message is "" until then */
	const char *failed_vdev;
	int64_t failed_segment;
};

/* The repository must be locked. Call backup_mount_close in any case. */
int backup_mount_open(struct backup_mount *m, struct repository *r,
    const char *id, struct err *err);
/* -1 if any read has failed so far. */
int backup_mount_check(struct backup_mount *m, struct err *err);
void backup_mount_close(struct backup_mount *m);
/* After that: if a read has failed for damage, marks the backup, and sets the
 * repository's fault. */
void backup_mount_judge(struct backup_mount *m, const char *id);

#endif
