/* The step that brings a boot file of a backup to a host. */
#include "backends/pool/bootfile.h"
#include "backends/restore/backup_read.h"

int
backups_step_restore_boot(struct taskrun *t, struct err *err)
{
	const struct disk copy = { t->args.host, t->args.path, "raw" };
	int rc = bootfile_exists(t, &copy, err);
	struct source *from;

	if (rc != 0)
		return rc > 0 ? 0 : -1;
	from = backup_read_source(t, err);
	rc = from != NULL ?
	    bootfile_put(t, from, t->args.backup.sum, &copy, err) :
	    -1;
	mover_free_source(from);
	return rc;
}
