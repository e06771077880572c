/* A volume is formatted only under its scratch name, so a second run cannot
 * destroy backups. */
#include "core/hosts/hoststore.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/config/confedit.h"
#include "core/config/confinherit.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/storage/spaceplan.h"

/* A store gets at least a third of its pool. borg writes nothing unless about
 * 600 MB are free. */
enum { SHARES = 3, MIB = 1024, LEAST_KB = 1024 * MIB };

static void
choose_name(struct hoststore *s, const struct conf *conf, uint32_t host)
{
	const char *name = conf->hosts[host].name;

	for (size_t i = 0; i < conf->nstores; i++)
		if (strcmp(conf->stores[i].location, s->location) == 0) {
			snprintf(s->name, sizeof s->name, "%s",
			    conf->stores[i].name);
			return;
		}
	snprintf(s->name, sizeof s->name, "on-%.13s", name);
	for (char *c = s->name; *c != '\0'; c++)
		if (!islower((unsigned char)*c) && !isdigit((unsigned char)*c))
			*c = '-';
	if (strcmp(s->name + strlen("on-"), name) == 0 &&
	    confstore_find(conf, s->name) == NULL)
		return;
	/* No two hosts get the same number. */
	for (uint32_t n = host + 1;; n += (uint32_t)conf->nhosts) {
		snprintf(s->name, sizeof s->name, "host%u", n);
		if (confstore_find(conf, s->name) == NULL)
			return;
	}
}

static const struct volume *
find_volume(uint32_t host, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host == host &&
		    strcmp(inv->volumes[i].name, HOSTSTORE_VOLUME) == 0)
			return &inv->volumes[i];
	return NULL;
}

/* It grows with the data. In a sparse pool a size is only a limit, and the
 * pool's reserve protects the VMs. */
static int64_t
default_kb(const struct pool *pool, const struct model *m)
{
	int64_t kb =
	    spaceplan_cluster_kb(m, model_host(m, pool->host)->cluster) * 100 /
		SPACE_TIGHT_PERCENT +
	    2 * MIB;
	int64_t most =
	    pool_is_sparse(pool) ? pool->size_kb : pool_room_kb(pool) / 2;

	if (kb < pool->size_kb / SHARES)
		kb = pool->size_kb / SHARES;
	return (kb < most ? kb : most) / MIB * MIB;
}

static int
add_volume(struct plan *p, struct hoststore *s, const struct pool *pool,
    const struct model *m, struct err *err)
{
	const struct new_volume v = { pool, s->path, "raw", .kb = s->kb };
	int64_t taken_kb =
	    pool_is_sparse(pool) && s->kb <= pool->size_kb ? LEAST_KB : s->kb;
	char scratch[DISK_PATH_MAX];
	struct task_step *step;
	struct task t;

	if (s->kb < LEAST_KB)
		return err_set(err, ERR_REFUSED,
		    "a store needs at least 1G; give --size, or another "
		    "--store");
	task_init(&t, p, model_conf(m), pool->host);
	if (pool_check_space(pool, taken_kb, err) != 0 ||
	    pool_new_path(s->path, m, pool, HOSTSTORE_VOLUME, v.format, err) !=
		0 ||
	    pool_permit(&t, m, pool, POOL_ADDS, err) != 0 ||
	    volplan_make(&t, &v, m, err) != 0) {
		task_free(&t);
		return -1;
	}
	volplan_scratch_name(scratch, &t, s->path);
	step = task_step(&t, TASK_PREPARE, TASKSTEP_HOST_SETUP,
	    "create a file system on it");
	STEP_PUT(&step->args, .part = HOSTSTORE_FORMAT, .path = scratch);
	STEP_PUT(&t.args, .backup.records = "empty", .backup.store = s->name);
	task_add(p, &t, "create %s", s->path);
	return 0;
}

static void
add_mount(struct plan *p, const struct hoststore *s, uint32_t host,
    const struct conf *conf)
{
	uint32_t first = (uint32_t)p->n;
	struct task_step *step;
	struct task t;

	task_init(&t, p, conf, host);
	step = task_step(&t, TASK_FINISH, TASKSTEP_HOST_SETUP,
	    "mount " CONFSTORE_MOUNT
	    " (fstab), and set sshd's ClientAliveInterval");
	STEP_PUT(&step->args, .part = HOSTSTORE_MOUNT, .path = s->path,
	    .cluster = conf->clusters[t.cluster].name,
	    .to = conf_migration_address(&conf->hosts[host]));
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (i != host && conf->hosts[i].cluster == t.cluster)
			STEP_PUT(&step->args,
			    .peers = ONE_TEXT(conf->hosts[i].name));
	task_add(p, &t, "set up the store %s", s->name);
	if (s->is_new)
		plan_after(p, first, first - 1);
}

int
hoststore_plan(struct hoststore *out, struct plan *p, const struct pool *pool,
    int64_t kb, const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	const struct volume *v = find_volume(pool->host, m);

	*out = (struct hoststore){ .kb = kb > 0 ? kb : default_kb(pool, m),
		.is_new = v == NULL };
	confstore_host_location(out->location, conf, pool->host);
	choose_name(out, conf, pool->host);
	if (v != NULL && vmdisk_user(m, v, NULL) != NULL)
		return err_set(err, ERR_REFUSED,
		    "a VM uses %s, so it cannot be a backup store; give "
		    "another --store",
		    v->path);
	if (v != NULL) {
		snprintf(out->path, sizeof out->path, "%s", v->path);
		out->kb = v->kb;
	} else if (add_volume(p, out, pool, m, err) != 0) {
		return err_prefix(err, "%s", conf->hosts[pool->host].name);
	}
	add_mount(p, out, pool->host, conf);
	return 0;
}

int
hoststore_remove(struct buf *changes, const struct conf *conf,
    const char *store, struct err *err)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list l =
		    confstore_of(conf, &conf->backups[i]);
		struct buf rest = BUF_INIT(BUF_UNLIMITED);
		char key[CONFKEY_TEXT];
		struct confkey k;

		if (!confstore_has(&l, store) ||
		    confinherit_takes(CONF_BACKUP, &conf->backups[i],
			conf_find_setting(CONF_BACKUP, "stores")))
			continue;
		confkey_entry_at(&k, conf, confkey_kind(CONF_BACKUP), i);
		if (l.n == 1)
			return err_set(err, ERR_CONF,
			    "%s is the only store of a rule for backups. First "
			    "name another: xendeck config set '%s.stores' "
			    "STORE",
			    store, confkey_text(key, &k));
		for (size_t j = 0; j < l.n; j++)
			if (strcmp(l.v[j], store) != 0)
				buf_printf(&rest, "%s ", l.v[j]);
		confedit_add(changes, confkey_text(key, &k), "stores", rest.p);
		buf_free(&rest);
	}
	buf_printf(changes, "store.%s\n", store);
	return 0;
}
