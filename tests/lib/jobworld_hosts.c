/* Hosts that are shut down in order or lose power, and what xendomains does there after
 * their boot: it starts the VMs that it has saved, or that have their home there. */
#include "tests/lib/jobworld.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"

enum {
	HEARD_MS = 45000, /* after its boot: consoles try each half a minute */
};

/* To be started some time after the boot. */
struct jobworld_saved {
	uint32_t host, vm;
	struct simdom dom;
	int64_t up_ms;
};

static void
save(struct jobworld *w, uint32_t host, const struct simdom *d, int64_t up_ms)
{
	w->saved = x_reallocarray(w->saved, w->nsaved + 1, sizeof *w->saved);
	w->saved[w->nsaved++] = (struct jobworld_saved){ host, d->vm, *d,
		up_ms };
}

bool
jobworld_will_start(const struct jobworld *w, uint32_t host, uint32_t vm)
{
	for (size_t i = 0; i < w->nsaved; i++)
		if (w->saved[i].host == host && w->saved[i].vm == vm)
			return true;
	return false;
}

/* Whoever looks there as root finds its image. */
static void
put_image(struct jobworld *w, uint32_t host, const char *name, bool there)
{
	char path[OBS_NAME_MAX + sizeof SIM_SAVED];
	struct simhost *h = &w->sim->hosts[host];
	struct simfile *f;

	snprintf(path, sizeof path, "%s%s", SIM_SAVED, name);
	if (there)
		simhost_save(w->sim, host, path, SIM_NONE);
	else if ((f = simhost_file(h, path)) != NULL)
		*f = h->files[--h->nfiles];
}

static void
save_all(struct jobworld *w, uint32_t host)
{
	struct simhost *h = &w->sim->hosts[host];

	for (size_t i = h->ndoms; i-- > 1;) {
		struct simdom *d = &h->doms[i];

		if (d->role != SIM_PLAIN || !simdom_runs(d) ||
		    simop_of_dom(w->sim, host, d->domid) != SIM_NONE)
			continue;
		save(w, host, d, 5000 + below(w, 165000));
		put_image(w, host, d->name, true);
		simdom_remove(w->sim, host, d);
	}
}

void
jobworld_reboot_host(struct jobworld *w)
{
	uint32_t host = below(w, (uint32_t)w->sim->nhosts);

	if (w->sim->hosts[host].power != SIM_POWER_ON || w->nsaved > 0)
		return;
	say(w, "host %u is rebooted", host);
	save_all(w, host);
	for (uint32_t ms = below(w, 10000); ms > 500; ms -= 500)
		jobworld_turn(w, 500);
	jobworld_control(w, host, CONTROL_SIM_DIE);
	jobworld_control(w, host, CONTROL_SIM_HEAL);
	w->reboots++;
}

static bool
is_beside(const struct jobworld *w, uint32_t host, uint32_t vm)
{
	for (uint32_t h = 0; h < w->sim->nhosts; h++)
		for (size_t i = 0; i < w->sim->hosts[h].ndoms && h != host; i++)
			if (w->sim->hosts[h].doms[i].vm == vm)
				return true;
	return false;
}

/* xendomains will start those that have their home there. */
void
jobworld_cut_power(struct jobworld *w)
{
	uint32_t host = below(w, (uint32_t)w->sim->nhosts);
	struct simhost *h = &w->sim->hosts[host];

	if (h->power == SIM_POWER_OFF) {
		jobworld_control(w, host, CONTROL_SIM_HEAL);
		say(w, "host %u has power again", host);
	}
	if (h->power != SIM_POWER_ON || below(w, 3) != 0)
		return;
	say(w, "host %u loses power", host);
	for (size_t i = h->ndoms; i-- > 1;) {
		const struct simdom *d = &h->doms[i];
		const struct conf_vm *v = conf_find_vm(&w->conf, 0, d->name);

		if (d->role != SIM_PLAIN || !simdom_runs(d) || v == NULL ||
		    strcmp(v->home, h->conf->name) != 0)
			continue;
		save(w, host, d, HEARD_MS + below(w, 110000));
	}
	jobworld_control(w, host, CONTROL_SIM_DIE);
}

/* Once a host that is back has been heard, nobody may be started beside it any more.
 * Those that had been by then are not to be helped. */
static void
forget_replaced(struct jobworld *w)
{
	size_t left = 0;

	for (size_t i = 0; i < w->nsaved; i++) {
		const struct jobworld_saved *s = &w->saved[i];
		const struct simhost *h = &w->sim->hosts[s->host];

		if (h->power != SIM_POWER_ON ||
		    w->sim->now > h->boot + HEARD_MS - 2000 ||
		    !is_beside(w, s->host, s->vm))
			w->saved[left++] = *s;
	}
	w->nsaved = left;
}

/* One that somebody has started there meanwhile keeps it from that. */
static void
start_saved(struct jobworld *w, const struct jobworld_saved *s)
{
	struct simdom *d;

	put_image(w, s->host, s->dom.name, false);
	if (simdom_of(&w->sim->hosts[s->host], s->vm, SIM_PLAIN) != NULL)
		return;
	d = simvm_make(w->sim, s->host, s->vm, s->dom.name, s->dom.mem_kb,
	    s->dom.vcpus, NULL);
	if (d != NULL)
		d->uuid = s->dom.uuid;
	w->restored += d != NULL;
	say(w, "host %u restores %s%s", s->host, s->dom.name,
	    d != NULL ? "" : ": no");
}

/* What xendomains does, whatever goes on elsewhere. */
void
jobworld_restore(struct jobworld *w)
{
	size_t left = 0;

	if (w->dark)
		forget_replaced(w);
	for (size_t i = 0; i < w->nsaved; i++) {
		const struct jobworld_saved *s = &w->saved[i];
		const struct simhost *h = &w->sim->hosts[s->host];

		if (h->power != SIM_POWER_ON ||
		    w->sim->now < h->boot + s->up_ms)
			w->saved[left++] = *s;
		else
			start_saved(w, s);
	}
	w->nsaved = left;
}
