/* The volumes of the pair's replicas. xendeck-watch must not link this. */
#include "backends/sim/simpair.h"

#include "backends/sim/sim.h"
#include "backends/sim/simstore.h"
#include "core/base/str.h"
#include "core/pools/marks.h"

static void
copy_disks(struct simworld *w, const struct simvm *v)
{
	for (size_t i = 0; i < v->ndisks; i++) {
		const char *path = v->disks[i].target;
		char replica[DISK_PATH_MAX];

		marks_replica_path(replica, path, v->name);
		simstore_add_volume(w, simpair_peer(v->home), replica,
		    simstore_volume(w, v->home, path)->kb);
	}
}

void
simpair_stock(struct simworld *w)
{
	for (size_t i = 0; i < w->nvms; i++)
		if (!str_same(w->vms[i].name, SIMPAIR_MIRRORED))
			copy_disks(w, &w->vms[i]);
	simpair_record(w);
}

void
simpair_stock_early(struct backend *b)
{
	struct simworld *w =
	    sim_reach(b, 0, &(uint32_t){ 0 }, &(bool){ false });

	if (w != NULL)
		w->begin = simstore_stock;
}
