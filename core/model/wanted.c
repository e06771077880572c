/* The text of a NOTICE_WANTED is "STATE DOMID UUID BOOT_ID HOST". */
#include "core/model/wanted.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/model/debtindex.h"

static const char *const states[WANTED_STATES] = {
	[WANTED_RUNNING] = "running",
	[WANTED_LOST] = "lost",
	[WANTED_CRASHED] = "crashed",
	[WANTED_HALTED] = "halted",
	[WANTED_TORN] = "torn",
};

bool
wanted_read(struct wanted *w, const struct conf *conf, const struct notice *n)
{
	char state[16], domid[11], uuid[UUID_STR];
	int host = 0;

	*w = (struct wanted){ .host = MODEL_NONE };
	if (n == NULL ||
	    sscanf(n->text, "%15s %10[0-9] %36s %63s %n", state, domid, uuid,
		w->boot_id, &host) != 4 ||
	    uuid_parse(&w->uuid, uuid) != 0)
		return false;
	while (w->state < WANTED_STATES && strcmp(states[w->state], state) != 0)
		w->state++;
	w->domid = (uint32_t)strtoul(domid, NULL, 10);
	w->host = conf_find_host(conf, n->text + host);
	if (w->host == CONF_NO_HOST ||
	    conf->hosts[w->host].cluster != n->cluster)
		w->host = MODEL_NONE;
	w->since_ms = notice_at_ms(n);
	return w->state < WANTED_STATES;
}

bool
wanted_find(struct wanted *w, const struct model *m, const struct vm *vm)
{
	if (!wanted_read(w, model_conf(m),
		notice_find(m, NOTICE_WANTED, vm->cluster, vm->name)))
		return false;
	if (uuid_cmp(&w->uuid, &vm->uuid) == 0)
		return true;
	for (const struct vm *x = NULL; (x = model_vm_named(m, vm, x)) != NULL;)
		if (x != vm &&
		    (x->ncopies > 0 ||
			(x->defined && !x->new_uuid &&
			    uuid_cmp(&w->uuid, &x->uuid) == 0)))
			return false;
	return true;
}

const char *
wanted_boot_id(const struct host *h)
{
	const char *id = h->facts.boot_id;

	if (id == NULL || id[0] == '\0' || strlen(id) >= WANTED_BOOT_ID ||
	    strchr(id, ' ') != NULL)
		return "unknown";
	return id;
}

struct wanted
wanted_now(const struct model *m, const struct vm *vm, enum wanted_state state)
{
	const struct vm_copy *c = vm_main(vm);
	struct wanted w = { state, c->domid, vm->uuid, .host = c->host,
		.since_ms = model_wall_ms(m) };

	snprintf(w.boot_id, sizeof w.boot_id, "%s",
	    wanted_boot_id(model_host(m, c->host)));
	return w;
}

void
wanted_put(const struct wanted *w, const struct model *m, uint32_t cluster,
    const char *name, const struct notice_sink *to)
{
	const struct notice *was = notice_find(m, NOTICE_WANTED, cluster, name);
	char text[NOTICE_TEXT], uuid[UUID_STR];

	uuid_format(uuid, &w->uuid);
	snprintf(text, sizeof text, "%s %u %s %s %s", states[w->state],
	    w->domid, uuid, w->boot_id,
	    w->host != MODEL_NONE ? model_host(m, w->host)->name : "-");
	if (was == NULL || notice_at_ms(was) != w->since_ms ||
	    strcmp(was->text, text) != 0)
		to->put(to->arg,
		    &(struct notice){ NOTICE_WANTED, cluster, name, text,
			w->since_ms + NOTICE_LASTING_MS });
}

bool
wanted_is_same_domain(const struct wanted *a, const struct wanted *b)
{
	return a->host == b->host && a->domid == b->domid &&
	    strcmp(a->boot_id, b->boot_id) == 0;
}

bool
wanted_host_is_new(const struct wanted *w, const struct model *m)
{
	const struct host *h;

	if (w->host == MODEL_NONE)
		return true;
	h = model_host(m, w->host);
	return h->health == HOST_LIVE &&
	    strcmp(w->boot_id, wanted_boot_id(h)) != 0;
}

bool
wanted_is_stopped_as(const struct model *m, const struct vm *vm,
    const char *why)
{
	const struct notice *n =
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name);

	return n != NULL && strcmp(n->text, why) == 0;
}

bool
wanted_is_missing(const struct model *m, const struct vm *vm)
{
	if (vm->state == VM_DORMANT && debtindex_wants(m, vm))
		return true;
	return vm->state == VM_DORMANT &&
	    !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR) &&
	    (wanted_find(&(struct wanted){ 0 }, m, vm) ||
		wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED) ||
		notice_find(m, NOTICE_LEFT_DOWN, vm->cluster, vm->name) !=
		    NULL);
}

bool
wanted_is_lost(const struct model *m, const struct vm *vm)
{
	struct wanted w;

	if (vm->ncopies > 0 || !wanted_find(&w, m, vm) ||
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL)
		return false;
	return w.state == WANTED_LOST || w.state == WANTED_HALTED ||
	    wanted_host_is_new(&w, m);
}

bool
wanted_is_halting(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_HALT, h->cluster, h->name);

	return n != NULL && h->health == HOST_LIVE &&
	    strcmp(n->text, wanted_boot_id(h)) == 0;
}
