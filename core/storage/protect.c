/* Finds a VM's rules, and a host for its replica. */
#include "core/storage/protect.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/actions/placement.h"
#include "core/base/items.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/config/confstore.h"
#include "core/model/devreach.h"
#include "core/model/hourly.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"

bool
protect_is_name_elsewhere(const char *name, uint32_t cluster,
    const struct model *m)
{
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (i != cluster && vmdisk_existing(m, i, name) != NULL)
			return true;
	return false;
}

bool
protect_has_namesake(const struct vm *vm, const struct model *m)
{
	return protect_is_name_elsewhere(vm->name, vm->cluster, m);
}

bool
protect_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct vm *vm, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const char *cluster = conf->clusters[vm->cluster].name;
	struct confkey own = { .kind = confkey_kind(section) }, rule;
	bool found =
	    confkey_rule(&rule, conf, section, vm->cluster, vm->name) != NULL;

	confkey_escape(own.name, vm->name);
	if (found && strcmp(rule.name, own.name) == 0 &&
	    (rule.cluster[0] != '\0' || !protect_has_namesake(vm, m))) {
		confkey_text(out, &rule);
		return true;
	}
	if (conf->nclusters > 1 || (found && rule.cluster[0] != '\0'))
		snprintf(own.cluster, sizeof own.cluster, "%s", cluster);
	confkey_text(out, &own);
	return false;
}

uint32_t
protect_own_host(const struct vm *vm, const struct model *m)
{
	uint32_t host = devreach_origin(m, vm);

	if (host != MODEL_NONE)
		return host;
	return vmdisk_any_definition(&host, vm, m, NULL) != NULL ? host :
								   MODEL_NONE;
}

static bool
is_peer(const struct vm *vm, uint32_t host, const struct model *m)
{
	return model_host(m, host)->cluster == vm->cluster &&
	    host != protect_own_host(vm, m);
}

const struct pool *
protect_pool_for_copies(uint32_t host, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct pool *best = NULL;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];

		if (p->host == host && marks_suit(m, p) &&
		    (best == NULL || p->free_kb > best->free_kb))
			best = p;
	}
	return best;
}

const struct pool *
protect_better_pool(const struct vm *vm, const struct model *m)
{
	uint32_t host;
	const struct def *d = vmdisk_definition(&host, vm, m, NULL);

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		const struct volume *v = vmdisk_is_own(&d->disks[i]) ?
		    vmdisk_volume(m, host, &d->disks[i], NULL) :
		    NULL;

		if (v != NULL && !marks_suit(m, pool_of_volume(m, v)))
			return protect_pool_for_copies(host, m);
	}
	return NULL;
}

int64_t *
protect_promised_kb(const struct model *m)
{
	int64_t *kb = x_calloc(model_nhosts(m), sizeof *kb);

	for (size_t i = 0; model_conf(m)->nreplicas > 0 && i < model_nvms(m);
	     i++) {
		const struct vm *vm = model_vm_at(m, i);
		const struct hostfilter hosts = replicaduty_hosts(m, vm);

		FOR_EACH_HOST_IN (h, &hosts, m)
			if (replicaduty_wants(m, vm, h->id) &&
			    is_peer(vm, h->id, m))
				kb[h->id] += vm->def_mem_kb;
	}
	return kb;
}

static int
check_host(struct plan *before, const struct replicate *r,
    const struct model *m, struct err *err)
{
	size_t n;
	int rc;

	if (before == NULL && protect_pool_for_copies(r->to, m) == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has no thin LVM or ZFS pool; create one with: xendeck "
		    "host add %s --pool auto",
		    model_host(m, r->to)->name, model_host(m, r->to)->name);
	if (before == NULL)
		return 0;
	n = before->n;
	rc = replicate_plan(before, r, m, err);
	plan_cut(before, n);
	return rc;
}

/* An existing replica outweighs the placement rules, and those any memory. */
static int64_t
merit_of(const struct vm *vm, uint32_t host, int64_t promised_kb,
    const struct model *m)
{
	const int64_t rank = INT64_C(1) << 50;
	int64_t merit = model_host(m, host)->facts.free_kb - promised_kb;
	char rule[300] = "";

	placement_objects(rule, sizeof rule, m, vm, host, NULL);
	if (rule[0] == '\0' && !host_kept_empty(model_host(m, host)))
		merit += rank;
	if (replicaduty_time_ms(m, vm, host) != 0)
		merit += 2 * rank;
	return merit;
}

uint32_t
protect_choose_host(int64_t *promised_kb, struct plan *before,
    const struct vm *vm, const char *pool, const struct model *m,
    struct err *err)
{
	struct replicate r = { .vm = vm, .pool = pool };
	uint32_t best = MODEL_NONE;

	err_set(err, ERR_FAILED, "its cluster has no other host for a replica");
	for (r.to = 0; r.to < model_nhosts(m); r.to++)
		if (is_peer(vm, r.to, m) &&
		    (best == MODEL_NONE ||
			merit_of(vm, r.to, promised_kb[r.to], m) >
			    merit_of(vm, best, promised_kb[best], m)) &&
		    check_host(before, &r, m, err) == 0)
			best = r.to;
	if (best != MODEL_NONE)
		promised_kb[best] += vm->def_mem_kb;
	return best;
}

int
protect_read_interval(int64_t *ms, const char *option, const char *text,
    struct err *err)
{
	if (text == NULL ||
	    (conf_parse_duration(ms, conf_intervals, text) && *ms > 0 &&
		*ms < NOTICE_LASTING_MS))
		return 0;
	return err_set(err, ERR_USAGE,
	    "%s: expected hourly, daily, weekly or a time such as 15m", option);
}

bool
protect_is_auto(const char *text)
{
	return text != NULL && strcasecmp(text, PROTECT_AUTO) == 0;
}

static int64_t
fencing_ms(const struct conf_cluster *c)
{
	enum { LEAST_MS = 60000 };

	return c->fence_delay_ms > LEAST_MS ? c->fence_delay_ms : LEAST_MS;
}

int64_t
protect_reboot_loss_ms(int64_t every_ms, const struct conf_cluster *c)
{
	enum { SHUTDOWN_MS = 10 * 60000 }; /* of a host, before boot_grace */

	return every_ms + SHUTDOWN_MS + c->boot_grace_ms + fencing_ms(c);
}

int64_t
protect_default_loss_ms(int64_t every_ms, const struct conf_cluster *c)
{
	enum { ROUNDS = 3, LEAST_MS = 45 * 60000 };
	int64_t reboot_ms = protect_reboot_loss_ms(every_ms, c);
	int64_t ms = fencing_ms(c) +
	    (ROUNDS * every_ms > LEAST_MS ? ROUNDS * every_ms : LEAST_MS);

	return reboot_ms > ms ? reboot_ms : ms;
}

void
protect_put_loss(struct buf *out, const struct conf_replica *rule)
{
	buf_puts(out, "A failover usually loses at most the last ");
	units_put_ms(out, rule->every_ms);
	if (rule->max_loss_ms == 0) {
		buf_puts(out, ". Only an operator fails over to a replica.");
		return;
	}
	buf_puts(out, ". Guard asks you if the replica is older than ");
	units_put_ms(out, rule->max_loss_ms);
	buf_puts(out, ".");
}

void
protect_put_coverage(struct buf *out, const char *name, const struct pool *pool,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	uint32_t cluster = conf->hosts[pool->host].cluster;
	struct conf_backup b =
	    confstore_vm_rule(conf, cluster, name, CONFSTORE_MAIN);
	const struct confstore_list stores =
	    confstore_of(conf, conf_find_backup(conf, cluster, name));
	const struct conf_replica *r = conf_find_replica(conf, cluster, name);
	char schedule[PROTECTION_SCHEDULE];

	if (b.every_ms == 0) {
		buf_printf(out,
		    "No backup rule covers %s; see xendeck protect.", name);
		return;
	}
	b.hourly = false;
	for (size_t i = 0; marks_suit(m, pool) && i < stores.n; i++)
		b.hourly |= hourly_rule(m, cluster, name, stores.v[i]).hourly;
	buf_printf(out, "%s will be backed up %s", name,
	    protection_backup_schedule(schedule, &b, m));
	if (b.exclude != NULL && b.exclude[0] != '\0')
		buf_printf(out, " without %.100s", b.exclude);
	if (r != NULL && marks_suit(m, pool))
		buf_printf(out, ", and replicated %s",
		    protection_interval(schedule, r->every_ms));
	else if (pool_count_hosts(m, pool) == 1)
		buf_puts(out, ", but not replicated");
	buf_puts(out, ".");
}

int
protect_check_stores(const struct conf *conf, const struct conf_backup *rule,
    const char *given, struct err *err)
{
	const struct confstore_list was = confstore_of(conf, rule);

	if (given != NULL &&
	    confstore_is_undefined_main(conf, CONFSTORE_MAIN) &&
	    items_has(given, ", ", CONFSTORE_MAIN, strlen(CONFSTORE_MAIN)))
		return err_set(err, ERR_REFUSED,
		    "--store: there is no store main, since ha enable allows "
		    "no "
		    "default folder; see xendeck store list");
	for (size_t i = 0; given != NULL && rule->every_ms > 0 && i < was.n;
	     i++) {
		const char *store = was.v[i];

		if (items_has(given, ", ", store, strlen(store)) ||
		    (confstore_is_main(store) &&
			confstore_location(conf, store) == NULL))
			continue;
		return err_set(err, ERR_REFUSED,
		    "--store: that would end the backups to %s, so name it "
		    "too. "
		    "To end them, change the rule's stores with xendeck config "
		    "set",
		    store);
	}
	return 0;
}
