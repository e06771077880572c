/* What the pair's guard has done before the demo opens: the hosts' records of
 * replicas, and the journal's notices. The wall shows them too, so nothing here
 * may need a task's code. */
#include "backends/sim/simpair.h"

#include "backends/sim/sim.h"
#include "backends/sim/simstore.h"
#include "backends/sim/simstory.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/config/confstore.h"
#include "core/model/copyrecord.h"
#include "core/model/replication.h"
#include "core/model/storegrowth.h"

static void
save(struct simworld *w, uint32_t host, const struct copyrecord *r)
{
	struct buf text = BUF_INIT(COPYRECORD_MAX);

	copyrecord_write(&text, r);
	*X_APPEND(w->stored, w->nstored, w->stored_cap) =
	    (struct simstored){ .kind = STORED_RECORD,
		    .where = host,
		    .name = simworld_text(w, r->vm),
		    .text = simworld_text(w, text.p) };
	buf_free(&text);
}

/* The wall's world has no volumes. */
static void
add_volume(struct copyrecord *r, struct arena *mem, const struct simworld *w,
    const char *path)
{
	for (size_t i = 0; i < w->nstored; i++) {
		char *volume;

		if (!str_same(w->stored[i].name, path))
			continue;
		volume = x_asprintf("%s\tsim%zu", path, i);
		copyrecord_add(&r->volumes, mem, arena_strdup(mem, volume));
		x_free(volume);
	}
}

/* Leaves the records that a first round would. */
static void
record_round(struct simworld *w, const struct simvm *v)
{
	const struct simhost *h = &w->hosts[v->home];
	const uint32_t peer = simpair_peer(v->home);
	char boot_id[UUID_STR], mark[UTC_STAMP];
	struct copyrecord current, replica;
	struct arena mem = { NULL };

	copyrecord_init(&current, v->name, &v->uuid);
	lineage_raise(&current.lineage, (uint32_t)h->seed);
	replica = current;
	for (size_t i = 0; i < v->ndisks; i++) {
		add_volume(&current, &mem, w, v->disks[i].target);
		copyrecord_add(&current.disks, &mem, v->disks[i].target);
		copyrecord_add(&replica.disks, &mem, v->disks[i].target);
	}
	current.role = COPYRECORD_CURRENT;
	simworld_boot_id(h, boot_id);
	copyrecord_set_peer(&current, &mem, w->hosts[peer].conf->name, boot_id);
	save(w, v->home, &current);

	replica.mark = utc_stamp(mark, simworld_wall_ms(w));
	replica.ms = simworld_wall_ms(w);
	replica.running = true;
	replica.label = v->name;
	replica.source = h->conf->name;
	replica.def_path = v->path;
	copyrecord_define(&replica, &mem, defs_at_path(h->defs, v->path)->text);
	save(w, peer, &replica);
	arena_free(&mem);
}

void
simpair_record(struct simworld *w)
{
	for (size_t i = 0; i < w->nvms; i++)
		if (!str_same(w->vms[i].name, SIMPAIR_MIRRORED))
			record_round(w, &w->vms[i]);
}

static void
apply(void *model, const struct notice *n)
{
	notice_apply(model, n);
}

/* The main store has grown by a GiB a day. */
static void
note_growth(struct model *m, int64_t wall_ms)
{
	enum { DAYS = 3, DAY_MS = 86400000, FREE_GIB = 470 };

	for (int64_t ago = DAYS; ago >= 0; ago--)
		storegrowth_put(m, 0, CONFSTORE_MAIN,
		    (struct storegrowth_sample){ wall_ms - ago * DAY_MS,
			.free_kb = (FREE_GIB + ago) << 20 },
		    &(struct notice_sink){ apply, m });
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
	note_growth(m, wall_ms);
	for (size_t i = 0; i < conf->sim.nvms; i++) {
		const struct conf_sim_vm *vm = &conf->sim.vms[i];
		uint32_t peer = simpair_peer(conf_find_host(conf, vm->host));

		simstory_note_backup(m, 0, vm->name,
		    simstory_hourly_ms(wall_ms));
		if (str_same(vm->name, SIMPAIR_MIRRORED))
			continue;
		replication_name(name, conf->hosts[peer].name, vm->name);
		notice_apply(m,
		    &(struct notice){
			NOTICE_REPLICA_TRIED, 0, name, "", until_ms });
	}
}

void
simpair_record_early(struct backend *b)
{
	struct simworld *w =
	    sim_reach(b, 0, &(uint32_t){ 0 }, &(bool){ false });

	if (w != NULL)
		w->begin = simpair_record;
}

void
simpair_note_pools(struct model *m, int64_t wall_ms)
{
	static const char kib[] = "10066328 209715200"; /* 9.6 of 200 GiB */

	FOR_EACH_HOST (h, m)
		notice_apply(m,
		    &(struct notice){ NOTICE_POOL, 0, h->name, kib,
			wall_ms + NOTICE_LASTING_MS });
}
