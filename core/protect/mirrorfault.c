/* xendeck's commands are advised only for the resources that it has created. */
#include "core/protect/mirrorfault.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/model/alone.h"
#include "core/model/notice.h"
#include "core/model/thinhealth.h"

struct subject {
	struct mirror_side own, other; /* other is zeroed if unknown */
	const char *vm, *host, *peer;
	bool peer_is_live, peer_is_manual; /* it has no fence device */
	bool is_survivor;                  /* see core/model/alone.h */
};

static bool
find_subject(struct subject *s, const struct model *m, uint32_t host,
    const char *name)
{
	char path[DISK_PATH_MAX];
	const struct vm *vm;
	uint32_t peer;

	*s = (struct subject){ .host = model_host(m, host)->name,
		.peer = "PEER" };
	snprintf(path, sizeof path, "/dev/drbd/by-res/%s", name);
	if (!mirror_side(&s->own, m, host, path) || !s->own.ours)
		return false;
	mirror_peer_side(&s->other, m, host, path);
	if ((vm = mirror_user(m, host, path)) != NULL)
		s->vm = vm->name;
	s->is_survivor = vm != NULL && alone_find(&(struct alone){ 0 }, m, vm);
	if ((peer = mirror_peer(m, host, path)) != MODEL_NONE) {
		s->peer = model_host(m, peer)->name;
		s->peer_is_live = model_host(m, peer)->health == HOST_LIVE;
		s->peer_is_manual = model_host(m, peer)->cluster ==
			conf_ha_cluster(model_conf(m)) &&
		    model_conf(m)->hosts[peer].nfences == 0;
	}
	return true;
}

static void
explain_frozen(struct buf *out, const struct subject *s)
{
	buf_puts(out, "its I/O is frozen");
	if (s->vm != NULL)
		buf_printf(out, ", so %s stalls", s->vm);
	if (s->other.fresh && s->other.primary && s->vm != NULL)
		buf_printf(out,
		    ". Both sides are Primary. Repair the mirror's link, or "
		    "run: xendeck repair %s",
		    s->vm);
	else if (s->peer_is_manual)
		buf_printf(out,
		    ". Reconnect %s, or make sure that it is off and run: "
		    "xendeck failover %s --confirm-down %s",
		    s->peer, s->peer, s->peer);
	else if (s->peer_is_live)
		buf_printf(out,
		    ". Repair the network to %s, or power that host off with: "
		    "xendeck fence %s off, then xendeck failover %s",
		    s->peer, s->peer, s->peer);
	else
		buf_printf(out,
		    ". Run: xendeck failover %s. If fencing fails, make sure "
		    "that %s is off, and add --confirm-down %s",
		    s->peer, s->peer, s->peer);
}

static bool
needs_choice(const struct subject *s)
{
	if (s->other.fresh && s->other.disk == MIRROR_UP_TO_DATE)
		return false;
	return s->own.in_doubt ||
	    (s->own.link != MIRROR_CONNECTED &&
		(s->own.disk == MIRROR_CONSISTENT ||
		    s->own.disk == MIRROR_OUTDATED));
}

static void
explain_uncompared(struct buf *out, const char *vm, const char *detached,
    const char *attached)
{
	buf_printf(out,
	    "%s cannot start, as the detached disk of %s may have newer data. "
	    "Repair that disk or its pool, or give its data up with: xendeck "
	    "replica choose %s --on %s",
	    vm, detached, vm, attached);
}

static void
explain_side(struct buf *out, const struct subject *s, const char *text)
{
	if (mirror_sides_split(&s->own, &s->other))
		buf_printf(out,
		    "split brain: both sides have been written. Choose one "
		    "with: xendeck replica choose %s --on HOST",
		    s->vm);
	else if (s->own.link == MIRROR_CONNECTED && s->own.in_doubt)
		explain_uncompared(out, s->vm, s->peer, s->host);
	else if (s->own.disk == MIRROR_DISKLESS && s->other.in_doubt)
		explain_uncompared(out, s->vm, s->host, s->peer);
	else if (s->own.frozen && s->own.disk != MIRROR_UP_TO_DATE &&
	    s->own.link != MIRROR_CONNECTED)
		buf_printf(out,
		    "its I/O is frozen, as only %s has the data of %s. "
		    "Reconnect that host. If it is lost, run on %s: drbdadm "
		    "resume-io %s, then kill %s and restore a backup",
		    s->peer, s->vm, s->host, s->own.name, s->vm);
	else if (s->own.disk == MIRROR_DISKLESS && !s->own.frozen)
		buf_printf(out,
		    "detached, so %s has no copy of %s. Extend its pool, or "
		    "replace its disk after: xendeck maintenance %s on. Then "
		    "run: xendeck replicate %s",
		    s->host, s->vm, s->host, s->vm);
	else if (s->own.disk == MIRROR_INCONSISTENT &&
	    s->own.link != MIRROR_CONNECTED && !s->peer_is_live)
		buf_printf(out,
		    "its resync broke off, so only %s has the data of %s. If "
		    "that host is lost, run: xendeck backup restore %s --as "
		    "NAME",
		    s->peer, s->vm, s->vm);
	else if (s->is_survivor)
		buf_printf(out,
		    "%s cannot start, as %s has rebooted without %s. Make sure "
		    "that this host has stayed off, then run: xendeck failover "
		    "%s "
		    "--confirm-down %s",
		    s->vm, s->host, s->peer, s->peer, s->peer);
	else if (needs_choice(s))
		buf_printf(out,
		    "%s cannot start, as %s may have newer data. Reconnect "
		    "that "
		    "host, or give its data up with: xendeck replica "
		    "choose %s --on %s",
		    s->vm, s->peer, s->vm, s->host);
	else if (s->own.link != MIRROR_CONNECTED && s->peer_is_live)
		buf_printf(out,
		    "%s. Check the network to %s, then run: xendeck replicate "
		    "%s",
		    text, s->peer, s->vm);
	else
		buf_puts(out, text);
}

static bool
holds_mirror(const struct model *m, uint32_t host, const char *item)
{
	for (struct mirror_side s = { 0 }; mirror_next_side(&s, m, host);)
		if (s.below != NULL && thinhealth_is_of(item, s.below))
			return true;
	return false;
}

void
mirrorfault_explain(struct buf *out, const struct model *m, uint32_t host,
    const char *item, const char *text)
{
	const char *name = str_after(item, "drbd ");
	struct subject s;
	bool ours = name != NULL && find_subject(&s, m, host, name);

	if (ours && s.own.awaits_fence && !s.own.other_handler)
		explain_frozen(out, &s);
	else if (ours && s.vm != NULL)
		explain_side(out, &s, text);
	else if (name == NULL && holds_mirror(m, host, item))
		buf_printf(out,
		    "%s. A full pool stalls its mirrored VMs, and then loses "
		    "its copy of them; extend it with lvextend",
		    text);
	else
		buf_puts(out, text);
}

static const char *
failure_of(const struct model *m, enum notice_kind kind, const struct vm *vm)
{
	const struct notice *n = notice_find(m, kind, vm->cluster, vm->name);

	return n != NULL && n->text[0] != '\0' && mirror_has(m, vm) ? n->text :
								      NULL;
}

const char *
mirrorfault_of_verify(const struct model *m, const struct vm *vm)
{
	return failure_of(m, NOTICE_MIRROR_VERIFIED, vm);
}

const char *
mirrorfault_of_vm(const struct model *m, const struct vm *vm)
{
	const char *why = failure_of(m, NOTICE_MIRROR_TRIED, vm);

	return why != NULL ? why : mirrorfault_of_verify(m, vm);
}
