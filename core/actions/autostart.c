/* Plans changes to the autostart entries of xendomains. */
#include "core/actions/autostart.h"

#include <string.h>

#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"
#include "core/model/replication.h"

/* "auto/web.cfg" for "auto.disabled/web.cfg"; to be freed. */
static char *
enabled_path(const struct setup_fact *f)
{
	const size_t n = strlen(".disabled");
	char *path = x_strdup(f->value), *slash = strrchr(path, '/');

	if (strcmp(f->kind, "boot-off") == 0 && slash != NULL &&
	    (size_t)(slash - path) > n)
		memmove(slash - n, slash, strlen(slash) + 1);
	return path;
}

static void
add_steps(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *kind, enum request_op op)
{
	const char *why = op == REQ_AUTOSTART_ON ?
	    "it starts there at boot again" :
	    "so that a reboot starts no second copy";
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(m, host), kind, vm->name, f)) !=
	    NULL) {
		char *path = enabled_path(f);

		migrate_step(p, m, vm, op, host, NULL, path, why);
		x_free(path);
	}
}

void
autostart_disable(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	add_steps(p, m, vm, host, "boot", REQ_AUTOSTART_OFF);
	add_steps(p, m, vm, host, "saved", REQ_AUTOSTART_OFF);
	/* Its arrival there may have enabled an entry since the last poll. */
	if (host == vm->host && vm->ncopies > 0)
		add_steps(p, m, vm, host, "boot-off", REQ_AUTOSTART_OFF);
}

void
autostart_disable_others(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t except)
{
	for (size_t i = 0, n = p->n; i < n; i++) {
		const struct request *r = &p->steps[i].req;

		/* The plan moves it twice. */
		if (r->op == REQ_AUTOSTART_ON && r->host != except &&
		    r->cluster == vm->cluster && strcmp(r->name, vm->name) == 0)
			add_steps(p, m, vm, r->host, "boot-off",
			    REQ_AUTOSTART_OFF);
	}
	FOR_EACH_HOST (h, m)
		if (h->id != except && h->cluster == vm->cluster &&
		    h->health == HOST_LIVE)
			autostart_disable(p, m, vm, h->id);
}

void
autostart_enable(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	add_steps(p, m, vm, host, "boot-off", REQ_AUTOSTART_ON);
}

/* After a failover, the link on the dead host would start a second copy. */
static bool
may_fail_over(const struct model *m, const struct vm *vm, uint32_t cluster)
{
	const struct conf_cluster *c = &model_conf(m)->clusters[cluster];
	struct replica known;

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    replication_find(&known, m, vm, h->id))
			return true;
	return c->ha != HA_BY_XENDECK || c->on_host_down == ON_AUTO ||
	    conf_find_replica(model_conf(m), cluster, vm->name) != NULL;
}

bool
autostart_carry(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, const char *definition)
{
	const char *entry =
	    hostsetup_get(model_setup(m, from), "boot", vm->name);
	uint32_t cluster = model_host(m, to)->cluster, step;

	if (entry == NULL || definition == NULL ||
	    may_fail_over(m, vm, cluster) ||
	    (to != from &&
		hostsetup_get(model_setup(m, to), "boot", vm->name) != NULL))
		return false;
	step = migrate_step(p, m, vm, REQ_AUTOSTART_ON, to, NULL, entry,
	    "so that it still starts at boot");
	p->steps[step].req.cluster = cluster;
	p->steps[step].req.arg2 = x_strdup(definition);
	return true;
}

void
autostart_tell_loss(struct plan *p, size_t first, const struct model *m,
    const struct vm *vm, uint32_t from)
{
	const char *entry =
	    hostsetup_get(model_setup(m, from), "boot", vm->name);

	for (size_t i = p->n; entry != NULL && i-- > first;) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_AUTOSTART_ON)
			return;
		if (r->op != REQ_AUTOSTART_OFF || r->host != from ||
		    strcmp(r->arg, entry) != 0)
			continue;
		x_free(p->steps[i].why);
		p->steps[i].why = x_asprintf(
		    "so that a reboot starts no second copy. To have guard "
		    "start it at boot instead, run: xendeck set %s --autostart "
		    "yes",
		    vm->name);
		return;
	}
}
