/* Plans made request by request, as somebody would who looks little at what the VM does:
 * no action makes them. */
#include "tests/lib/jobworld.h"

#include "core/base/mem.h"

static void
about(struct jobworld *w, struct request *r, enum request_op op, uint32_t host,
    const struct vm *vm)
{
	const struct host *h = model_host(w->d->m, host);

	request_init(r, op);
	r->host = host;
	r->cluster = vm->cluster;
	r->uuid = vm->uuid;
	r->name = x_strdup(vm->name);
	r->boot_id = x_strdup(h->facts.boot_id);
	if (op == REQ_START)
		r->arg = x_asprintf("/etc/xen/%s.cfg", vm->name);
	for (size_t i = 0; i < vm->ncopies && op != REQ_START &&
	    op != REQ_RESTORE; i++)
		if (vm->copies[i].host == host)
			r->domid = vm->copies[i].domid;
}

uint32_t
jobworld_any_host(struct jobworld *w, uint32_t cluster)
{
	uint32_t host;

	do
		host = below(w, (uint32_t)w->conf.nhosts);
	while (w->conf.hosts[host].cluster != cluster);
	return host;
}

/* Where somebody else may start it, too, as an action would have it. */
static void
add_start(struct jobworld *w, struct plan *p, struct request *r, bool behind)
{
	uint32_t at = plan_add(p, r, NULL);

	if (behind)
		plan_after(p, at, 0);
	if (w->ndesks > 1 || w->tidy || w->odd || w->dark)
		plan_release(p, at, &w->conf);
}

static void
plan_dormant(struct jobworld *w, struct plan *p, const struct vm *vm)
{
	struct request r;

	about(w, &r, REQ_START, jobworld_any_host(w, vm->cluster), vm);
	if (below(w, 5) == 0)
		r.flags |= REQUEST_PAUSED;
	add_start(w, p, &r, false);
}

/* Live, or by a shutdown here and a start there. */
static void
plan_move(struct jobworld *w, struct plan *p, const struct vm *vm,
    uint32_t host)
{
	uint32_t to = jobworld_any_host(w, vm->cluster);
	bool live = below(w, 4) != 0, paused;
	struct request r;

	about(w, &r, live ? REQ_MIGRATE : REQ_SHUTDOWN, host, vm);
	if (!live) {
		r.flags |= REQUEST_FALLBACK;
		plan_add(p, &r, NULL);
		about(w, &r, REQ_START, to, vm);
		add_start(w, p, &r, true);
		return;
	}
	r.to = to;
	r.arg = x_strdup(w->conf.hosts[to].name);
	paused = below(w, 2) == 0;
	if (paused)
		r.flags |= REQUEST_PAUSED;
	plan_add(p, &r, NULL);
	if (!paused)
		return;
	about(w, &r, REQ_UNPAUSE, to, vm);
	r.domid = REQUEST_NO_DOMID;
	plan_after(p, plan_add(p, &r, NULL), 0);
}

static void
plan_save(struct jobworld *w, struct plan *p, const struct vm *vm,
    uint32_t host)
{
	char *path = x_asprintf("/srv/%s-%u.save", vm->name,
	    below(w, 1000000));
	struct request r;

	about(w, &r, REQ_SAVE, host, vm);
	r.arg = x_strdup(path);
	plan_add(p, &r, NULL);
	about(w, &r, REQ_RESTORE, host, vm);
	r.arg = path;
	add_start(w, p, &r, true);
}

static void
plan_running(struct jobworld *w, struct plan *p, const struct vm *vm)
{
	static const enum request_op simple[] = { REQ_SHUTDOWN, REQ_SHUTDOWN,
		REQ_REBOOT, REQ_DESTROY, REQ_PAUSE, REQ_UNPAUSE, REQ_MEM_SET,
		REQ_START };
	uint32_t host = vm->copies[below(w, (uint32_t)vm->ncopies)].host;
	uint32_t what = below(w, 14);
	enum request_op op;
	struct request r;

	if (what >= 10) {
		plan_move(w, p, vm, host);
		return;
	}
	if (what == 9) {
		plan_save(w, p, vm, host);
		return;
	}
	op = simple[what % (sizeof simple / sizeof simple[0])];
	if (op == REQ_START) { /* a mistake: it runs */
		plan_dormant(w, p, vm);
		return;
	}
	/* A paused guest hears nothing, and its firmware says no word. */
	if (op == REQ_PAUSE || op == REQ_UNPAUSE || (w->calm &&
	    vm->state == VM_PAUSED))
		op = vm->state == VM_PAUSED ? REQ_UNPAUSE : REQ_PAUSE;
	about(w, &r, op, host, vm);
	if (op == REQ_SHUTDOWN || op == REQ_REBOOT)
		r.flags |= REQUEST_FALLBACK;
	if (op == REQ_MEM_SET)
		r.value = vm->copies[0].mem_kb / 2 + 1024 * below(w, 64) + 4096;
	plan_add(p, &r, NULL);
}

void
jobworld_plan(struct jobworld *w, struct plan *p, const struct vm *vm)
{
	if (vm->ncopies == 0)
		plan_dormant(w, p, vm);
	else
		plan_running(w, p, vm);
}
