/* Backups that store nothing. The first hour without a write is still stored.
 * So the store itself shows which backup may stand for later hours, and the
 * retention and the judge of surges need nothing from this machine. */
#include "backends/backup/backup_unchanged.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "backends/backup/backup_routine.h"
#include "backends/os/clock.h"
#include "backends/pool/hostcall.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/repostate.h"
#include "core/base/str.h"
#include "core/model/surge.h"
#include "core/storage/backup.h"
#include "core/xen/defread.h"
#include "core/xen/needs.h"

/* Files of the cache. */
#define BOOT      "boot"      /* those lines of the last manifest */
#define UNCHANGED "unchanged" /* "ID SECONDS" */

/* The host prints a checksum as cksum(1) does: "CRC BYTES". */
static bool
has_same_file(struct taskrun *t, const struct need *n, const char *boot)
{
	const char *sum = hostcall(t, t->args.backup.def_host,
	    TOOL_ARGV("sum", n->path), NULL);
	const char *blank = sum != NULL ? strchr(sum, ' ') : NULL;

	return blank != NULL &&
	    strstr(boot,
		taskrun_text(t, "boot\t%s\t%s\t%s\n", needs_noun(n), blank + 1,
		    sum)) != NULL;
}

static bool
has_same_boot_files(const struct repository *r, const char *def)
{
	const char *boot = repository_read_cache(r, BOOT);
	struct def d;

	if (boot == NULL)
		return false;
	def_read(&d, &r->t->mem, def, strlen(def));
	for (size_t i = 0; i < d.nneeds; i++)
		if (needs_is_carried(&d.needs[i]) &&
		    !has_same_file(r->t, &d.needs[i], boot))
			return false;
	return true;
}

bool
backup_unchanged_is_possible(const struct repository *r, const char *def)
{
	struct surge_record last;

	surge_read(&last, r->backups[r->nbackups - 1].change);
	return surge_is_idle(&last) && has_same_boot_files(r, def);
}

void
backup_unchanged_begin(const struct repository *r, const char *boot)
{
	if (repository_write_cache(r, BOOT, boot, NULL) != 0)
		unlink(repository_cache_file(r, BOOT));
}

int
backup_unchanged_confirm(struct repository *r, const char *id, int64_t at_ms,
    struct err *err)
{
	const struct glance now = backup_browse_glance(r);

	if (!repository_load(r) || !repostate_matches(r, now.state) ||
	    r->nbackups == 0 || !str_same(r->backups[r->nbackups - 1].id, id) ||
	    !str_same(repository_last_good(r), id))
		return err_set(err, ERR_FAILED,
		    "cannot verify that %s still has backup %s; run the backup "
		    "again",
		    r->location, id);
	if (repository_write_cache(r, UNCHANGED,
		taskrun_text(r->t, "%s %" PRId64, id, at_ms / 1000), err) != 0)
		return -1;
	backup_routine_end(r, now.seal);
	return 0;
}

int64_t
backup_unchanged_until_ms(const struct repository *r, const char *id)
{
	const char *text = repository_read_cache(r, UNCHANGED);
	const int64_t own_ms = backup_id_ms(id);
	int64_t until_s = 0;

	if (own_ms < 0 || text == NULL ||
	    ranges_number(&until_s,
		str_after(text, taskrun_text(r->t, "%s ", id)), '\0') == NULL ||
	    until_s > clock_wall_s())
		return own_ms;
	return until_s * 1000 > own_ms ? until_s * 1000 : own_ms;
}
