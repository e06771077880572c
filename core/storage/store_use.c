/* Which stores the schedules use, and how a further one joins them. */
#include "core/storage/store_use.h"

#include "core/storage/protect.h"

bool
store_use_is_scheduled(const struct conf *conf, const char *store)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list stores =
		    confstore_of(conf, &conf->backups[i]);

		if (conf->backups[i].every_ms > 0 &&
		    confstore_has(&stores, store))
			return true;
	}
	return false;
}

/* --store names all stores, so the advice repeats those of the rule for all
 * VMs, or else all in use. */
void
store_use_put_list(struct buf *out, const struct conf *conf, const char *store)
{
	const struct conf_backup rule =
	    confstore_vm_rule(conf, 0, "*", CONFSTORE_MAIN);
	const struct confstore_list l =
	    conf->nclusters == 1 && rule.every_ms > 0 ?
	    confstore_of(conf, &rule) :
	    confstore_all(conf);

	for (size_t i = 0; i < l.n; i++)
		if (store_use_is_scheduled(conf, l.v[i]) &&
		    !protect_is_undefined_main(conf, l.v[i]))
			buf_printf(out, "%s,", l.v[i]);
	if (out->len == 0 && !protect_is_undefined_main(conf, CONFSTORE_MAIN))
		buf_puts(out, CONFSTORE_MAIN ",");
	buf_puts(out, store);
}
