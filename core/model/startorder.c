/* Combines the setting start_order with the order that `backend=` implies. */
#include "core/model/startorder.h"

#include "core/base/mem.h"
#include "core/model/mentions.h"

enum { DEFAULT_ORDER = 5 };

int
startorder_setting(const struct conf_vm *rule)
{
	return rule != NULL && rule->start_order > 0 ? rule->start_order :
						       DEFAULT_ORDER;
}

int
startorder_of_rule(const struct conf_vm *rule)
{
	return startorder_setting(rule) * STARTORDER_STEP;
}

/* Replaces the VMs by their clients. */
static void
follow_clients(struct mentions_vms *vms, const struct model *m,
    uint32_t cluster)
{
	struct mentions_vms clients = { .v = NULL };

	for (size_t i = 0; i < vms->n; i++)
		if (vms->v[i]->cluster == cluster)
			mentions_add_clients(&clients, m, vms->v[i]->name);
	x_free(vms->v);
	*vms = clients;
}

/* A client may be a driver domain too. The limit on the depth ends a cycle. */
int
startorder_of(const struct model *m, const struct vm *vm)
{
	struct mentions_vms clients = { .v = NULL };
	int stage = startorder_of_rule(vm->conf);

	mentions_add_clients(&clients, m, vm->name);
	for (int depth = 1; depth < STARTORDER_STEP; depth++) {
		for (size_t i = 0; i < clients.n; i++) {
			const struct vm *c = clients.v[i];
			int before = startorder_of_rule(c->conf) - depth;

			if (c->cluster == vm->cluster && before < stage)
				stage = before;
		}
		follow_clients(&clients, m, vm->cluster);
	}
	x_free(clients.v);
	return stage;
}
