/* A real update plans its moves in a process of its own, which cannot reach the
 * simulator. Here each VM goes to the host with most free memory. */
#include "backends/sim/simupdate.h"

#include <string.h>

#include "backends/sim/simtask.h"

static uint32_t
freest_peer(const struct simworld *w, uint32_t host)
{
	uint32_t best = SIM_NONE;

	for (uint32_t i = 0; i < w->nhosts; i++)
		if (i != host &&
		    w->hosts[i].cluster == w->hosts[host].cluster &&
		    w->hosts[i].ndoms > 0 &&
		    (best == SIM_NONE ||
			simworld_free_kb(&w->hosts[i]) >
			    simworld_free_kb(&w->hosts[best])))
			best = i;
	return best;
}

/* Only the pool "ssd" is local. */
static bool
can_migrate(const struct simvm *v)
{
	return v->conf->type != VM_TYPE_PV &&
	    (v->ndisks == 0 || strstr(v->disks->target, "/ssd/") == NULL);
}

static int
fail(const struct simvm *v, const char *why, struct buf *out)
{
	buf_printf(out, "%s cannot move (%s)\n", v->name, why);
	return 1;
}

int
simupdate_empty(struct simworld *w, uint32_t host,
    const struct update_args *args, struct buf *out)
{
	bool may_stop = args->cold || strcmp(args->stuck, "block") != 0;
	int status = 0;
	struct err err;

	for (uint32_t i = 0; i < w->nvms; i++)
		if (simworld_where(w, i) == host && !can_migrate(&w->vms[i]) &&
		    !may_stop)
			return fail(&w->vms[i],
			    "not live; use --cold or --stuck", out);
	for (uint32_t i = 0; i < w->nvms; i++) {
		struct simvm *v = &w->vms[i];
		uint32_t to = freest_peer(w, host);

		if (simworld_where(w, i) != host)
			continue;
		status = SIMTASK_AGAIN;
		if (simop_of_vm(w, i) != SIM_NONE)
			continue;
		if (to == SIM_NONE)
			return fail(v, "no other host is up", out);
		if (v->evicted ||
		    (can_migrate(v) ?
			    simworld_migrate(w, host, i, to, false, &err) :
			    simworld_shutdown(w, host, i, &err)) != 0)
			return fail(v, v->evicted ? "it has stayed" : err.msg,
			    out);
		v->evicted = true;
	}
	return status;
}

int
simupdate_return(struct simworld *w, uint32_t host, struct buf *out)
{
	int status = 0;
	struct err err;

	for (uint32_t i = 0; i < w->nvms; i++) {
		struct simvm *v = &w->vms[i];
		uint32_t at = simworld_where(w, i);
		bool busy = simop_of_vm(w, i) != SIM_NONE;

		v->evicted &= at != host || busy;
		if (!v->evicted ||
		    w->hosts[v->home].cluster != w->hosts[host].cluster)
			continue;
		status = SIMTASK_AGAIN;
		if (!busy &&
		    (at == SIM_NONE ?
			    simworld_start(w, host, i, &err) :
			    simworld_migrate(w, at, i, host, false, &err)) != 0)
			return fail(v, err.msg, out);
	}
	return status;
}
