/* Decides whether a backup is routine. The cache's file "routine" has all that
 * the last backup has depended on. Each backup removes it first, and writes it
 * last. So after any failure, borg is asked about everything again. */
#include "backends/backup/backup_routine.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/repostate.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/model/hourly.h"

#define ROUTINE "routine"
#define NOTE    "backup facts"

bool
backup_routine_is_hourly(struct taskrun *t)
{
	const uint32_t cluster = conf_find_cluster(t->conf, t->args.cluster);
	struct conf_backup rule;

	if (cluster == CONF_NO_CLUSTER)
		return false;
	rule = confstore_vm_rule(t->conf, cluster, t->args.vm,
	    taskrun_store_name(t));
	return rule.hourly || rule.every_ms == HOURLY_MS;
}

static uint64_t
hash_settings(const struct conf *conf)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	uint64_t hash;

	conf_print_public(conf, &text);
	hash = hash_more(HASH_START, text.p, text.len);
	buf_free(&text);
	return hash;
}

/* The date is among them, so each day's first backup is never routine. */
static const char *
all_facts(struct taskrun *t, const char *facts)
{
	const struct backup_args *a = &t->args.backup;
	const time_t now = clock_wall_s();
	struct tm tm = { 0 };

	tzset();
	localtime_r(&now, &tm);
	return taskrun_text(t,
	    "day %d %d\nsettings %016" PRIx64 "\nkeep %s\n"
	    "surges %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 "\n"
	    "differences %" PRId64 " %" PRId64 "\n%s",
	    tm.tm_year, tm.tm_yday, hash_settings(t->conf), a->keep, a->hold_s,
	    a->held_s, a->acked_s, a->reverted_s, a->differed_held_s,
	    a->differed_s, facts);
}

static const char *
text_of(const struct repository *r, const char *seal, const char *facts)
{
	return taskrun_text(r->t, "%s\n%s\n%s", r->backups[r->nbackups - 1].id,
	    seal, facts);
}

static bool
is_in_doubt(const struct repository *r)
{
	const struct backup_args *a = &r->t->args.backup;

	return a->read_back || a->was_full || !a->has_past ||
	    repository_read_cache(r, "damaged") != NULL ||
	    !str_same(repository_last_good(r), r->backups[r->nbackups - 1].id);
}

int
backup_routine_begin(struct repository *r, const char *facts, struct err *err)
{
	const char *last = repository_read_cache(r, ROUTINE);
	struct glance now;

	unlink(repository_cache_file(r, ROUTINE));
	if (!r->t->args.backup.can_wait || !backup_routine_is_hourly(r->t))
		return 0;
	facts = all_facts(r->t, facts);
	if (taskrun_note(r->t, NOTE, facts, err) != 0)
		return -1;
	if (last == NULL || !repository_load(r) || r->nbackups == 0 ||
	    is_in_doubt(r))
		return 0;
	now = backup_browse_glance(r);
	return now.seal != NULL && repostate_matches(r, now.state) &&
	    str_same(last, text_of(r, now.seal, facts));
}

void
backup_routine_end(const struct repository *r, const char *seal)
{
	const char *facts;
	struct err ignored;

	if (seal != NULL && r->nbackups > 0 &&
	    taskrun_recall(r->t, NOTE, &facts, &ignored) == 0 && facts != NULL)
		repository_write_cache(r, ROUTINE, text_of(r, seal, facts),
		    NULL);
}
