/* Chooses the host and pool of a new VM. The planner chooses among the hosts
 * that have the pool, its space and the bridges. */
#include <stdio.h>

#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/config/confnet.h"
#include "core/create/newvm.h"
#include "core/model/bridge.h"
#include "core/model/mirror.h"
#include "core/model/room.h"
#include "core/planner/plannedvm.h"

/* Each host's free memory after the plan. The caller frees it. */
static int64_t *
rooms_after(const struct plan *p, const struct model *m)
{
	int64_t *kb = x_calloc(model_nhosts(m), sizeof *kb);
	const struct step *s;

	FOR_EACH_HOST (h, m)
		room_left_kb(&kb[h->id], m, h);
	for (size_t at = p->n; (s = plan_previous_start(p, &at)) != NULL;)
		kb[s->req.host] -= s->req.value;
	return kb;
}

static const struct pool *
pool_for(const struct newvm *n, const struct model *m, uint32_t host)
{
	return n->pool != NULL ? pool_on(m, n->pool, host) :
				 pool_choose(m, host, n->pool_name);
}

/* As placement_objects. */
static bool
is_ruled_out(char *why, size_t size, const struct newvm *n, uint32_t host,
    const struct plan *p, const struct model *m)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = { .cluster = n->cluster,
		.name = name,
		.conf = conf_find_vm(model_conf(m), n->cluster, n->name) };

	snprintf(name, sizeof name, "%s", n->name);
	return placement_objects(why, size, m, &vm, host, p);
}

static bool
is_allowed(const struct newvm *n, const struct host *h, const struct plan *p,
    const struct model *m)
{
	for (int i = 0; i < n->nnics; i++)
		if (n->nics[i].network != NULL &&
		    !confnet_works_on(n->nics[i].network, h->name))
			return false;
	return h->cluster == n->cluster && !host_kept_empty(h) &&
	    pool_for(n, m, h->id) != NULL &&
	    !is_ruled_out(NULL, 0, n, h->id, p, m);
}

static bool
is_equipped(const struct newvm *n, uint32_t host, const struct model *m)
{
	const struct pool *pool = pool_for(n, m, host);
	char bridge[DISK_PATH_MAX];

	for (int i = 0; i < n->nnics; i++)
		if ((n->nics[i].network == NULL ||
			n->nics[i].network->type == NETWORK_BRIDGE) &&
		    bridge_is_missing(bridge, m, host,
			&(struct obs_nic){ .bridge = n->nics[i].bridge }))
			return false;
	return pool_room_kb(pool) > (pool_is_sparse(pool) ? 0 : n->disk_kb - 1);
}

static void
begin_planner(struct plannedvm *c, const struct newvm *n, const struct plan *p,
    const struct model *m)
{
	int vcpus = n->vcpus > 0 ? n->vcpus : 1;
	const struct fleet_plannedvm vm = { .name = n->name,
		.type = n->type,
		.kb = room_needed_kb(n->type, n->mem_kb,
		    n->maxmem_kb > n->mem_kb ? n->maxmem_kb : n->mem_kb,
		    n->vcpus_max > vcpus ? n->vcpus_max : vcpus),
		.vcpus = vcpus,
		.priority = n->priority,
		.host = MODEL_NONE };

	plannedvm_init(c, &vm, p, m, n->cluster);
}

/* The allowed host with most free memory, usable if any is; or MODEL_NONE. */
static uint32_t
roomiest(const struct newvm *n, const bool *usable, const struct plan *p,
    const struct model *m)
{
	int64_t *rooms = rooms_after(p, m);
	uint32_t best = MODEL_NONE;

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (is_allowed(n, model_host(m, i), p, m) &&
		    (best == MODEL_NONE ||
			(usable[i] != usable[best] ? usable[i] :
						     rooms[i] > rooms[best])))
			best = i;
	x_free(rooms);
	return best;
}

/* If no host can take it, the one with most free memory is the one to refuse
 * it, or to keep it while it is stopped. */
static uint32_t
choose_host(const struct newvm *n, const struct plan *p, const struct model *m)
{
	bool *usable = x_calloc(model_nhosts(m), sizeof *usable);
	struct plannedvm planner;
	uint32_t best;

	FOR_EACH_HOST (h, m)
		usable[h->id] =
		    is_allowed(n, h, p, m) && is_equipped(n, h->id, m);
	begin_planner(&planner, n, p, m);
	if (n->beside != NULL && usable[n->beside->host] &&
	    plannedvm_judge(&planner, n->beside->host) == SEAT_OK)
		best = n->beside->host;
	else
		best = plannedvm_choose(&planner, usable);
	plannedvm_free(&planner);
	if (best == MODEL_NONE)
		best = roomiest(n, usable, p, m);
	x_free(usable);
	return best;
}

static int
refuse_place(const struct newvm *n, bool chosen, const struct model *m,
    struct err *err)
{
	if (pool_check_hosts(m, n->cluster, err) != 0 ||
	    (n->pool == NULL &&
		pool_find(m, n->cluster, n->host, n->pool_name, err) == NULL))
		return -1;
	if (chosen && n->pool != NULL)
		return err_set(err, ERR_FAILED,
		    "host %s does not share pool %s",
		    model_host(m, n->host)->name, n->pool->name);
	return err_set(err, ERR_FAILED,
	    "each host with the pool is in maintenance or ruled out for %s; "
	    "choose one with --on",
	    n->name);
}

int
newvm_check_memory(const struct newvm *n, const struct plan *p,
    const struct model *m, struct err *why)
{
	char needed[UNITS_TEXT], left[UNITS_TEXT];
	int64_t *rooms = rooms_after(p, m), room = rooms[n->host];

	x_free(rooms);
	if (room >= n->mem_kb ||
	    (n->moved != NULL && vm_copy_on(n->moved, n->host) != NULL))
		return 0;
	units_memory_pair(needed, n->mem_kb, left, room > 0 ? room : 0);
	return err_set(why, ERR_FAILED, "it needs %s of memory, %s is free",
	    needed, left);
}

int
newvm_place(struct newvm *n, const struct plan *p, const struct model *m,
    struct err *err)
{
	bool chosen = n->host != MODEL_NONE;

	if (!chosen)
		n->host = choose_host(n, p, m);
	if (pool_for(n, m, n->host) == NULL)
		return refuse_place(n, chosen, m, err);
	n->pool = pool_for(n, m, n->host);
	if (n->start && newvm_check_memory(n, p, m, err) != 0)
		return err_prefix(err, "cannot start %s on %s", n->name,
		    model_host(m, n->host)->name);
	return 0;
}

void
newvm_tell_place(struct newvm *n, const struct plan *p, const struct model *m)
{
	const char *host = model_host(m, n->host)->name;
	struct plannedvm planner;
	enum seat_no no;
	char why[TASK_VALUE];

	if (is_ruled_out(why, sizeof why, n, n->host, p, m)) {
		newvm_tell(n, "Warning: %s", why);
		return;
	}
	begin_planner(&planner, n, p, m);
	no = plannedvm_judge(&planner, n->host);
	plannedvm_free(&planner);
	if (no == SEAT_FORBIDDEN)
		newvm_tell(n, "Warning: %s can run only PV guests.", host);
	else if (no == SEAT_VCPUS && n->start)
		newvm_tell(n,
		    "Warning: %s will have more vCPUs than cpu_overcommit "
		    "allows.",
		    host);
}

void
newvm_tell_unmirrored(struct newvm *n, const struct def *original)
{
	char path[DISK_PATH_MAX];
	size_t at = 0;

	if (mirror_next_disk(path, original, &at) && n->pool != NULL &&
	    n->pool->kind->nested)
		newvm_tell(n,
		    "%s will not be mirrored until you run: xendeck protect %s "
		    "--mirror",
		    n->name, n->name);
}
