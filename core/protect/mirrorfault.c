/* xendeck's commands are advised only for the resources that it has created. */
#include "core/protect/mirrorfault.h"

#include <stdio.h>

#include "core/model/alone.h"
#include "core/model/notice.h"
#include "core/model/thinhealth.h"

struct subject {
	struct mirror_side own, other;  /* other is zeroed if unknown */
	const struct vm *vm;            /* or NULL */
	const struct host *host, *peer; /* the peer may be NULL */
	const char *peer_name;
	bool peer_is_live;
};

static bool
find_subject(struct subject *s, const struct model *m, uint32_t host,
    const char *name)
{
	char path[DISK_PATH_MAX];
	uint32_t peer;

	*s = (struct subject){ .host = model_host(m, host),
		.peer_name = "its peer" };
	snprintf(path, sizeof path, "/dev/drbd/by-res/%s", name);
	if (!mirror_side(&s->own, m, host, path) || !s->own.ours)
		return false;
	mirror_peer_side(&s->other, m, host, path);
	s->vm = mirror_user(m, host, path);
	if ((peer = mirror_peer(m, host, path)) != MODEL_NONE) {
		s->peer = model_host(m, peer);
		s->peer_name = s->peer->name;
		s->peer_is_live = s->peer->health == HOST_LIVE;
	}
	return true;
}

/* A remedy for a peer that is unknown is left to doctor. */
static struct remedy
way_on(enum remedy_id id, const struct subject *s, const struct host *h)
{
	return (struct remedy){ h != NULL ? id : REMEDY_DOCTOR, s->vm,
		.host = h };
}

static struct remedy
explain_frozen(struct buf *out, const struct subject *s, const struct model *m)
{
	buf_puts(out, "its I/O is frozen");
	if (s->vm != NULL)
		buf_printf(out, ", so %s stalls", s->vm->name);
	if (s->other.fresh && s->other.primary && s->vm != NULL) {
		buf_puts(out,
		    ". Both sides are Primary. Repair the mirror's link if you "
		    "can");
		return way_on(REMEDY_REPAIR, s, s->host);
	}
	if (s->peer != NULL && !s->peer_is_live)
		return remedy_for_unproven(m, s->peer);
	if (s->peer != NULL && model_conf(m)->hosts[s->peer->id].nfences == 0)
		return way_on(REMEDY_RECONNECT_OR_CONFIRM, s, s->peer);
	return way_on(REMEDY_RECONNECT_OR_FENCE, s, s->peer);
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

static struct remedy
explain_uncompared(struct buf *out, const struct subject *s,
    const char *detached, const struct host *attached)
{
	buf_printf(out,
	    "%s cannot start, as the detached disk of %s may have newer data",
	    s->vm->name, detached);
	return way_on(REMEDY_GIVE_UP_DISK, s, attached);
}

static struct remedy
explain_side(struct buf *out, const struct subject *s, const char *text,
    const struct model *m)
{
	const char *vm = s->vm->name, *host = s->host->name,
		   *peer = s->peer_name;
	bool is_connected = s->own.link == MIRROR_CONNECTED;

	if (mirror_sides_split(&s->own, &s->other)) {
		buf_puts(out, "split brain: both sides have been written");
		return way_on(REMEDY_CHOOSE_BY_HAND, s, s->host);
	}
	if (is_connected && s->own.in_doubt)
		return explain_uncompared(out, s, peer, s->host);
	if (s->own.disk == MIRROR_DISKLESS && s->other.in_doubt)
		return explain_uncompared(out, s, host, s->peer);
	if (s->own.frozen && s->own.disk != MIRROR_UP_TO_DATE &&
	    !is_connected) {
		buf_printf(out,
		    "its I/O is frozen, as only %s has the data of %s. "
		    "Reconnect that host. If it is lost, run on %s: drbdadm "
		    "resume-io %s, then kill %s and restore a backup",
		    peer, vm, host, s->own.name, vm);
		return way_on(REMEDY_NONE, s, s->host);
	}
	if (s->own.disk == MIRROR_DISKLESS && !s->own.frozen) {
		buf_printf(out, "detached, so %s has no copy of %s", host, vm);
		return way_on(REMEDY_REPLACE_DISK, s, s->host);
	}
	if (s->own.disk == MIRROR_INCONSISTENT && !is_connected &&
	    !s->peer_is_live) {
		buf_printf(out,
		    "its resync broke off, so only %s has the data of %s", peer,
		    vm);
		return way_on(REMEDY_RESTORE_COPY, s, s->host);
	}
	if (alone_find(&(struct alone){ 0 }, m, s->vm)) {
		buf_printf(out,
		    "%s cannot start, as %s has rebooted without %s", vm, host,
		    peer);
		return way_on(REMEDY_CONFIRM_PEER, s, s->peer);
	}
	if (needs_choice(s)) {
		buf_printf(out, "%s cannot start, as %s may have newer data",
		    vm, peer);
		return way_on(REMEDY_GIVE_UP_PEER, s, s->host);
	}
	buf_puts(out, text);
	if (!is_connected && s->peer_is_live)
		return way_on(REMEDY_RECONNECT, s, s->peer);
	return way_on(REMEDY_NONE, s, s->host);
}

static bool
holds_mirror(const struct model *m, uint32_t host,
    const struct health_item *item)
{
	for (struct mirror_side s = { 0 }; mirror_next_side(&s, m, host);)
		if (s.below != NULL && thinhealth_is_of(item->name, s.below))
			return true;
	return false;
}

static struct remedy
explain(struct buf *out, const struct model *m, uint32_t host,
    const struct health_item *item, const char *text)
{
	struct subject s;
	bool ours =
	    item->kind == HEALTH_DRBD && find_subject(&s, m, host, item->name);

	if (ours && s.own.awaits_fence && !s.own.other_handler)
		return explain_frozen(out, &s, m);
	if (ours && s.vm != NULL)
		return explain_side(out, &s, text, m);
	if (item->kind == HEALTH_THIN && holds_mirror(m, host, item))
		buf_printf(out,
		    "%s. A full pool stalls its mirrored VMs, and then loses "
		    "its copy of them; extend it with lvextend",
		    text);
	else
		buf_puts(out, text);
	return (struct remedy){ .id = REMEDY_NONE };
}

void
mirrorfault_explain(struct buf *out, const struct model *m, uint32_t host,
    const struct health_item *item, const char *text)
{
	const struct remedy r = explain(out, m, host, item, text);
	char way[REMEDY_TEXT];

	if (r.id != REMEDY_NONE)
		buf_printf(out, ". %s",
		    remedy_sentence(way, &r, "xendeck ", m));
}

struct remedy
mirrorfault_remedy(const struct model *m, uint32_t host,
    const struct health_item *item)
{
	struct buf unused = BUF_INIT(BUF_UNLIMITED);
	const struct remedy r = explain(&unused, m, host, item, "");

	buf_free(&unused);
	return r;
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
