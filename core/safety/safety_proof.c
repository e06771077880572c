/* Where a VM is, as far as anybody can tell. There are three answers: a domain
 * of it is seen, it is not there, nobody knows.
 *
 * A host can tell while it is live and has spoken after the moment in question.
 * What a silent host said last is no proof of anything but that a domain may
 * still be there: it leaves a gap, unless others know better: the VM was seen
 * elsewhere after that host's last word and was not sent away from there. Even
 * then the host may have been rebooted since and have started by itself what it
 * defines (xendomains): only one that had no definition of the VM is known not
 * to have it. And somebody else, who reaches that host, may have moved the VM
 * there: only who has ended it himself, to start it now, knows that nobody has. So
 * a host that is down makes the operator give his word for nearly each start;
 * silence is no proof. */
#include "core/safety/safety_priv.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/model/bootentry.h"
#include "core/model/notice.h"

/* --- Where a VM is -------------------------------------------------------- */

static bool
is_current(const struct host *h, struct mono since)
{
	return h->health == HOST_LIVE && h->last.ns > since.ns;
}

static bool
same_uuid(const struct uuid *a, const struct uuid *b)
{
	return !uuid_is_nil(a) && uuid_cmp(a, b) == 0;
}

bool
safety_is_meant(const struct question *q, const struct vm *vm)
{
	return vm->cluster == q->cluster &&
	    (same_uuid(q->uuid, &vm->uuid) || safety_same_name(q->name, vm->name));
}

struct mentions_vms
safety_meant(const struct question *q)
{
	struct mentions_vms vms = { .v = NULL };

	mentions_add_alike(&vms, q->m, q->cluster, q->uuid, q->name);
	return vms;
}

static bool
is_copy_meant(const struct question *q, const struct vm *vm,
    const struct vm_copy *c)
{
	return safety_is_meant(q, vm) ||
	    (vm->cluster == q->cluster && safety_same_name(q->name, c->name));
}

/* A domain that is being made has no name for a moment: it may be anybody's. */
static bool
is_nameless(const struct question *q, const struct vm *vm,
    const struct vm_copy *c)
{
	return vm->cluster == q->cluster && c->name == NULL &&
	    (c->flags & DOM_DYING) == 0;
}

static struct sighting
find_copy(const struct question *q, bool remnants)
{
	FOR_EACH_VM (vm, q->m) {
		for (size_t k = 0; k < vm->ncopies; k++) {
			const struct vm_copy *c = &vm->copies[k];

			if (!remnants && c->name == NULL &&
			    (c->flags & DOM_DYING) != 0)
				continue;
			if (c != q->but && is_copy_meant(q, vm, c) &&
			    model_host(q->m, c->host)->health == HOST_LIVE)
				return (struct sighting){ vm, c };
		}
	}
	return (struct sighting){ NULL, NULL };
}

struct sighting
safety_find(const struct question *q)
{
	return find_copy(q, true);
}

struct sighting
safety_find_for(const struct question *q, const struct request *r)
{
	return find_copy(q, (r->flags & REQUEST_SWORN) == 0);
}

bool
safety_is_alone(const struct question *q)
{
	FOR_EACH_VM (vm, q->m) {
		for (size_t k = 0; k < vm->ncopies; k++) {
			const struct vm_copy *c = &vm->copies[k];

			if (c != q->but && is_copy_meant(q, vm, c) && !(c->spent &&
			    model_host(q->m, c->host)->health == HOST_LIVE))
				return false;
		}
	}
	return true;
}

/* That somebody has sworn it to be no more was good for one start. */
bool
safety_was_on(const struct question *q, uint32_t host)
{
	const struct host *h = model_host(q->m, host);
	const struct vm *vm;

	for (size_t i = 0; i < h->nsworn; i++)
		if (h->cluster == q->cluster && (same_uuid(q->uuid,
		    &h->sworn[i].uuid) || safety_same_name(q->name, h->sworn[i].name)))
			return true;
	for (size_t at = 0; (vm = mentions_on_host(q->m, host, &at)) != NULL;) {
		for (size_t k = 0; k < vm->ncopies; k++) {
			const struct vm_copy *c = &vm->copies[k];

			if (c != q->but && c->host == host &&
			    (is_copy_meant(q, vm, c) || is_nameless(q, vm, c)))
				return true;
		}
	}
	return false;
}

const struct vm_end *
safety_find_end(const struct question *q)
{
	const struct mentions_vms meant = safety_meant(q);
	const struct vm_end *end = NULL;
	bool has_other = false;

	for (size_t i = 0; i < meant.n; i++) {
		const struct vm *vm = meant.v[i];

		for (size_t k = 0; k < vm->ncopies; k++)
			has_other |= &vm->copies[k] != q->but;
		if (vm->end.host != MODEL_NONE &&
		    (end == NULL || mono_before(end->seen, vm->end.seen)))
			end = &vm->end;
	}
	x_free(meant.v);
	return has_other ? NULL : end;
}

/* Under ha enable, a host that was off gets no VM and starts none until it has
 * rejoined, which ends the journal's proof. */
static bool
stays_off(const struct question *q, const struct host *h)
{
	return model_conf(q->m)->clusters[h->cluster].ha == HA_ON_HOSTS &&
	    notice_is_down(q->m, h) && bootentry_hazard(q->m, h) == NULL &&
	    !safety_was_on(q, h->id);
}

/* Whether it is known by what others say that it is not on that silent host: it
 * was seen elsewhere after that host's last word, and there it was seen to end.
 * One that merely is not there any more may have left for the silent host. */
static bool
is_elsewhere_over(const struct question *q, const struct host *silent,
    const struct vm_end *end)
{
	if (end == NULL || end->host == silent->id ||
	    !mono_before(silent->last, end->seen) ||
	    !is_current(model_host(q->m, end->host), q->since))
		return false;
	return stays_off(q, silent) || (silent->seen && !silent->recalled &&
	    !end->left && !safety_starts_at_boot(q, silent));
}

static bool
is_gap(const struct question *q, const struct host *h,
    const struct vm_end *end)
{
	if (is_current(h, q->since)) /* was_on: without a name */
		return safety_was_on(q, h->id) || safety_may_yet_start(q, h);
	return safety_was_on(q, h->id) || !is_elsewhere_over(q, h, end);
}

/* One that vanished may have turned up where was asked before that. */
static struct question
since_it_went(const struct question *q, const struct vm_end *end)
{
	struct question k = *q;

	if (end != NULL && !end->shut_down && k.since.ns < end->gone.ns - 1)
		k.since.ns = end->gone.ns - 1;
	return k;
}

/* --- Sentences ------------------------------------------------------------ */

const char *
safety_copy_state(const struct vm_copy *c)
{
	if ((c->flags & DOM_DYING) != 0)
		return ", which is being torn down";
	if ((c->flags & DOM_SHUTDOWN) != 0 && c->reason == REASON_SUSPEND)
		return ", which is suspended";
	if ((c->flags & DOM_SHUTDOWN) != 0)
		return ", which has shut down but still exists";
	if ((c->flags & DOM_PAUSED) != 0)
		return ", which is paused";
	return "";
}

static const char *
copy_suffix(enum copy_role role)
{
	return role == COPY_INCOMING ? "--incoming" :
	    role == COPY_MIGRATEDAWAY ? "--migratedaway" : "";
}

int
safety_refuse_seen(const struct question *q, struct sighting s, struct err *err)
{
	const char *host = model_host(q->m, s.copy->host)->name;
	char uuid[UUID_STR];

	uuid_format(uuid, &s.vm->uuid);
	if (!uuid_is_nil(q->uuid) && uuid_cmp(q->uuid, &s.vm->uuid) != 0)
		return err_set(err, ERR_REFUSED, "another VM named %.100s has "
		    "domain %u on %.100s%s (UUID %s)", q->name,
		    s.copy->domid, host, safety_copy_state(s.copy), uuid);
	if (s.copy->role == COPY_PLAIN && *safety_copy_state(s.copy) == '\0')
		return err_set(err, ERR_REFUSED, "%.100s already runs on "
		    "%.100s, as domain %u", s.copy->name != NULL ?
		    s.copy->name : s.vm->name, host, s.copy->domid);
	return err_set(err, ERR_REFUSED, "%.100s%s has domain %u on %.100s%s",
	    s.copy->name != NULL ? s.copy->name : s.vm->name,
	    copy_suffix(s.copy->role), s.copy->domid, host,
	    safety_copy_state(s.copy));
}

static const char *
gap_reason(const struct question *q, const struct host *h)
{
	if (is_current(h, q->since))
		return safety_was_on(q, h->id) ? "has a domain without a name "
		    "yet" : safety_boot_reason(h);
	if (safety_was_on(q, h->id))
		return "had it when last seen";
	switch (h->health) {
	case HOST_LIVE:
		return "has not answered since";
	case HOST_WAITING:
		return "has not answered yet";
	case HOST_STALE:
		return "is unreachable";
	case HOST_DOWN:
		return "cannot be reached";
	case HOST_REFUSED:
		return "has an unconfirmed host key";
	}
	return "";
}

/* ", gamma cannot be reached, and may have got it from alpha" */
static size_t
put_gap(char *out, size_t size, const struct question *q, const struct host *h,
    const struct vm_end *end)
{
	bool left = end != NULL && end->left && end->host != h->id &&
	    h->seen && mono_before(h->last, end->seen);

	return (size_t)snprintf(out, size, ", %.60s %s%s%.60s", h->name,
	    gap_reason(q, h), left ? ", and may have received it from " : "",
	    left ? model_host(q->m, end->host)->name : "");
}

/* The first few by name, the rest by their number. */
int
safety_refuse_gaps(const struct question *q, struct err *err)
{
	enum { NAMED = 3 };
	const struct vm_end *end = safety_find_end(q);
	/* What went before was its end, on the way to this start. */
	const struct vm_end *own = q->since.ns != 0 ? end : NULL;
	const struct question k = since_it_went(q, end);
	char list[480] = "";
	size_t n = 0, len = 0;

	FOR_EACH_HOST (h, q->m) {
		if (h->cluster != q->cluster || !is_gap(&k, h, own))
			continue;
		if (n < NAMED && len < sizeof list)
			len += put_gap(list + len, sizeof list - len, &k, h,
			    end);
		n++;
	}
	if (n == 0)
		return 0;
	if (n > NAMED && len < sizeof list)
		snprintf(list + len, sizeof list - len, ", and %zu more",
		    n - NAMED);
	return err_set(err, ERR_REFUSED, "cannot verify that %.80s runs "
	    "nowhere else: %s", q->name, list + 2);
}

int
safety_check_absent(const struct model *m, const struct request *r,
    struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, MONO_ZERO,
		NULL, r->host };

	FOR_EACH_HOST (h, m)
		if (h->cluster == r->cluster && h->health != HOST_LIVE &&
		    is_gap(&q, h, NULL))
			return safety_refuse_gaps(&q, err);
	return 0;
}

/* What would be a gap then. */
static const char *
restart_gap(const struct question *q, const struct host *h, uint32_t from)
{
	if (h->health == HOST_LIVE)
		return q->on != MODEL_NONE && safety_may_yet_start(q, h) ?
		    safety_boot_reason(h) : NULL;
	if (stays_off(q, h))
		return NULL;
	return q->on == MODEL_NONE && h->id != from && (!h->seen ||
	    h->recalled || safety_was_on(q, h->id) ||
	    safety_starts_at_boot(q, h)) ? gap_reason(q, h) : NULL;
}

int
safety_could_restart(const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, struct err *err)
{
	const struct question q = { m, vm->cluster, &vm->uuid, vm->name,
		MONO_ZERO, NULL, to };

	FOR_EACH_HOST (h, m) {
		const char *gap = h->cluster == vm->cluster ?
		    restart_gap(&q, h, from) : NULL;

		if (gap != NULL)
			return err_set(err, ERR_REFUSED, "%.100s could not start "
			    "again after its shutdown: %.100s %s, so xendeck "
			    "cannot rule out a second copy there",
			    vm->name, h->name, gap);
	}
	return 0;
}
