/* The pair's replicas and journal. xendeck-watch must not link this. */
#include "backends/sim/simpair.h"

#include "backends/sim/sim.h"
#include "backends/sim/simrecord.h"
#include "backends/sim/simstore.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/replication.h"
#include "core/pools/marks.h"

static uint32_t
peer_of(uint32_t host)
{
	return 1 - host;
}

static void
copy_disk(struct buf *round, struct simworld *w, const struct simvm *v,
    const char *path)
{
	const struct simstored *s = simstore_volume(w, v->home, path);
	char *volume = x_asprintf("%s\tsim%td", path, s - w->stored);
	char replica[DISK_PATH_MAX];

	marks_replica_path(replica, path, v->name);
	simstore_add_volume(w, peer_of(v->home), replica, s->kb);
	STEP_PUT(round,
	    .replica.disks =
		ONE_ITEM(replicated_disk, path, path, "thin", 0, volume));
	x_free(volume);
}

/* Leaves what a first round would. */
static void
replicate(struct simworld *w, const struct simvm *v)
{
	const struct simhost *h = &w->hosts[v->home];
	struct buf round = BUF_INIT(BUF_UNLIMITED),
		   record = BUF_INIT(BUF_UNLIMITED);
	char uuid[UUID_STR], boot_id[UUID_STR];
	struct arena mem = { NULL };
	struct stepargs args;

	uuid_format(uuid, &v->uuid);
	simworld_boot_id(h, boot_id);
	STEP_PUT(&record, .move.def_path = v->path,
	    .move.def_text = defs_at_path(h->defs, v->path)->text);
	STEP_PUT(&round, .vm = v->name, .about = v->name, .domid = 1,
	    .target = w->hosts[peer_of(v->home)].conf->name, .copy.uuid = uuid,
	    .copy.boot_id = boot_id, .replica.record = record.p);
	for (size_t i = 0; i < v->ndisks; i++)
		copy_disk(&round, w, v, v->disks[i].target);
	args = stepcodec_read(&mem, round.p);
	simrecord_step(w, v->home, TASKSTEP_REPLICATE, &args);
	arena_free(&mem);
	buf_free(&record);
	buf_free(&round);
}

void
simpair_stock(struct simworld *w)
{
	for (size_t i = 0; i < w->nvms; i++)
		if (!str_same(w->vms[i].name, SIMPAIR_MIRRORED))
			replicate(w, &w->vms[i]);
}

void
simpair_notices(struct model *m, int64_t wall_ms)
{
	const struct conf *conf = model_conf(m);
	const int64_t until_ms = wall_ms + NOTICE_LASTING_MS;
	char name[NOTICE_KEY];

	notice_apply(m, &(struct notice){ NOTICE_GUARD, 0, "", "", until_ms });
	notice_apply(m,
	    &(struct notice){ NOTICE_GUARD_FILE, 0, "", "", until_ms });
	for (size_t i = 0; i < conf->sim.nvms; i++) {
		const struct conf_sim_vm *vm = &conf->sim.vms[i];
		uint32_t peer = peer_of(conf_find_host(conf, vm->host));

		if (str_same(vm->name, SIMPAIR_MIRRORED))
			continue;
		replication_name(name, conf->hosts[peer].name, vm->name);
		notice_apply(m,
		    &(struct notice){
			NOTICE_REPLICA_TRIED, 0, name, "", until_ms });
	}
}

void
simpair_stock_early(struct backend *b)
{
	struct simworld *w =
	    sim_reach(b, 0, &(uint32_t){ 0 }, &(bool){ false });

	if (w != NULL)
		w->begin = simstore_stock;
}
