/* What hosts start by themselves, so that it must not be started elsewhere at the same
 * time: VMs that reboot, and all that xendomains starts after a boot. */
#include "core/safety/safety_priv.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/model/bootentry.h"
#include "core/xen/defs.h"

/* --- After the host's own boot --------------------------------------------- */

bool
safety_starts_at_boot(const struct question *q, const struct host *h)
{
	const struct defs *d = model_defs(q->m, h->id);

	return d == NULL || defs_find(d, q->uuid, q->name) != NULL ||
	    bootentry_find(q->m, h->id, q->name) != NULL;
}

/* xendomains begins a while after a host answers again, and takes its time. Of a silent
 * host: by its last word. */
bool
safety_is_booting(const struct model *m, const struct host *h)
{
	int64_t since_ms = h->health == HOST_LIVE ?
	    mono_diff_ms(model_now(m), h->last) : 0;

	return h->facts.starting || (h->facts.uptime_s >= 0 &&
	    h->facts.uptime_s * 1000 + since_ms < OBS_BOOT_S * 1000);
}

/* When it has a home, no other host does that: they would have two at each
 * boot. */
static bool
is_at_home(const struct question *q, const struct host *h)
{
	const struct conf_vm *v = conf_find_vm(model_conf(q->m),
	    q->cluster, q->name);

	return v == NULL || v->home == NULL || strcmp(v->home, h->name) == 0 ||
	    bootentry_find(q->m, h->id, q->name) != NULL;
}

static bool
has_run_since(const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if ((vm->copies[i].flags &
		    (DOM_PAUSED | DOM_SHUTDOWN | DOM_DYING)) == 0)
			return true;
	return false;
}

static bool
ended_with_host(const struct vm_end *end, const struct host *h,
    struct mono booted)
{
	return end->host == h->id && !end->shut_down &&
	    mono_before(end->seen, booted);
}

/* What runs when its host is shut down is saved there, and restored at the next boot,
 * whatever is defined there and wherever its home is. What was only seen paused may have
 * been let run since. */
static bool
may_be_saved(const struct question *q, const struct host *h)
{
	int64_t up_ms = h->facts.uptime_s > 0 ? h->facts.uptime_s * 1000 : 0;
	struct mono booted = mono_add_ms(h->last, -up_ms);
	const struct mentions_vms meant = safety_meant(q);
	bool saved = false, has_run = false;

	for (size_t i = 0; i < meant.n; i++) {
		const struct vm *vm = meant.v[i];

		has_run |= has_run_since(vm);
		saved |= ended_with_host(&vm->ran, h, booted) ||
		    ended_with_host(&vm->end, h, booted);
	}
	x_free(meant.v);
	return saved && !has_run;
}

bool
safety_may_yet_start(const struct question *q, const struct host *h)
{
	/* A host that lists its autostart entries needs no guess. */
	if (model_has_fresh_defs(q->m, h->id) && !h->facts.starting &&
	    model_setup(q->m, h->id)->text != NULL &&
	    bootentry_find(q->m, h->id, q->name) == NULL &&
	    mono_reached(h->sure_at, h->last))
		return false;
	return h->id != q->on && safety_is_booting(q->m, h) &&
	    ((safety_starts_at_boot(q, h) && is_at_home(q, h)) ||
	    may_be_saved(q, h));
}

const char *
safety_boot_reason(const struct host *h)
{
	return h->facts.starting ? "still runs xendomains, which may start it" :
	    "was booted less than 3 minutes ago and may yet start it by itself";
}

bool
safety_starts_again(const struct model *m, const struct request *r,
    struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, MONO_ZERO,
		NULL, r->to };
	const struct host *h = model_host(m, r->host);

	if (r->op != REQ_MIGRATE || !safety_is_booting(m, h) ||
	    (!safety_may_yet_start(&q, h) && !host_makes_again(h, r->name)))
		return false;
	err_set(err, ERR_UNREACHABLE, "%.100s %s again after the migration, "
	    "so it would run twice", h->name, safety_boot_reason(h));
	return true;
}

/* --- After the VM's --------------------------------------------------------- */

/* An end in order is one, unless xl was told to start it again even then. Of a
 * VM without a definition there nobody knows. */
static bool
stays_away(const struct question *q, const struct vm_end *end)
{
	const struct def *def = defs_find(model_defs(q->m, end->host), q->uuid,
	    q->name);

	return end->shut_down && def != NULL && !def->returns;
}

/* A guest that reboots, or a command that a person gave, makes a domain on the
 * host where one has just vanished: xl alone takes two seconds and more for it, and
 * minutes while another VM arrives there, since it does one such thing at a time.
 * Only that host's own word counts, and only an end in order is known to be
 * one. There itself the two cannot both get the name. */
enum { RETURN_MS = 15000 };

static int
refuse_rebooting(const struct question *q, const struct vm_end *end,
    struct err *err)
{
	for (uint32_t i = 0; i < model_nhosts(q->m); i++) {
		const struct host *h = model_host(q->m, i);

		if (h->cluster != q->cluster || i == q->on ||
		    h->health != HOST_LIVE || !host_makes_again(h, q->name) ||
		    (end != NULL && end->host == i && stays_away(q, end)))
			continue;
		return err_set(err, ERR_REFUSED, "%.100s reboots on %.100s or was "
		    "saved there, and comes back there by itself: wait for "
		    "that, or start it there", q->name, h->name);
	}
	return 0;
}

int
safety_refuse_return(const struct question *q, struct err *err)
{
	const struct vm_end *end = safety_find_end(q);
	const struct host *h;
	int64_t left_ms;

	if (refuse_rebooting(q, end, err) != 0)
		return -1;
	if (end == NULL || end->host == q->on || stays_away(q, end))
		return 0;
	h = model_host(q->m, end->host);
	left_ms = RETURN_MS - mono_diff_ms(h->last, h->facts.rebooting == NULL &&
	    mono_before(end->gone, h->received) ? h->received : end->gone);
	if (h->health != HOST_LIVE || left_ms <= 0)
		return 0; /* a silent host is a gap */
	return err_set(err, ERR_REFUSED, "%.100s vanished from %.100s a moment "
	    "ago, which starts it again by itself if it reboots: wait %lld s, "
	    "or start it there", q->name, h->name,
	    (long long)(left_ms + 999) / 1000);
}
