/* Plans changes to the autostart entries of xendomains. */
#include "core/actions/autostart.h"

#include <string.h>

#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"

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
