/* Reads the journal's notices about hourly backups. */
#include "core/model/hourly.h"

#include <stdio.h>

#include "core/base/str.h"

const struct notice *
hourly_shortage(const struct model *m, uint32_t cluster, const char *store)
{
	const struct notice *n =
	    notice_find(m, NOTICE_HOURLY_ROOM, cluster, store);

	return n != NULL && str_begins(n->text, HOURLY_SHORT) ? n : NULL;
}

/* Ransomware fills the VM's pool, so that must not cost the hourly points. */
struct conf_backup
hourly_rule(const struct model *m, uint32_t cluster, const char *vm,
    const char *store)
{
	const struct conf *conf = model_conf(m);
	const struct conf_backup *rule = conf_find_backup(conf, cluster, vm);
	struct conf_backup b = confstore_rule(conf, rule, store);
	const struct notice *why;

	if (!b.hourly)
		return b;
	why = notice_find(m, NOTICE_NOT_HOURLY, cluster, vm);
	if (hourly_shortage(m, cluster, store) != NULL ||
	    (why != NULL && !str_same(why->text, HOURLY_POOL_FULL))) {
		b = *rule;
		b.hourly = false;
		return confstore_rule(conf, &b, store);
	}
	b.keep_hourly = confstore_keep_hourly(&b);
	b.hourly = why == NULL;
	return b;
}

/* By the settings alone, whatever stops its hourly backups now. */
int
hourly_promised_hours(const struct conf *conf, uint32_t cluster, const char *vm,
    const char *store)
{
	const struct conf_backup *rule = conf_find_backup(conf, cluster, vm);
	const struct conf_store *s = confstore_find(conf, store);
	struct conf_backup b = confstore_rule(conf, rule, store);

	if ((s != NULL ? s->keep_hourly : b.keep_hourly) >= 0)
		return -1;
	b.keep_hourly = -1;
	return confstore_keep_hourly(&b) > 0 ? 24 : 0;
}

const char *
hourly_warning(char out[NOTICE_TEXT], const struct model *m, uint32_t cluster,
    const char *store)
{
	if (hourly_shortage(m, cluster, store) == NULL)
		return NULL;
	snprintf(out, NOTICE_TEXT,
	    "the backup store %.40s or its pool has reached 80 %%, so its "
	    "hourly "
	    "backups have stopped; the scheduled ones go on",
	    store);
	return out;
}

/* A fault that is as old as the last good backup is that backup's warning, or
 * its failed pruning. No later hour would make up for those. */
bool
hourly_excuses(const struct notice *tried, const struct model *m,
    const struct vm *vm, const char *store)
{
	const struct notice *good =
	    backupstate_notice(m, NOTICE_BACKUP, vm, store);

	return good != NULL && tried->until_ms > good->until_ms &&
	    notice_since_ms(m, notice_at_ms(good)) < HOURLY_GRACE_MS &&
	    hourly_rule(m, vm->cluster, vm->name, store).hourly;
}
