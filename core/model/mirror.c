/* Judges the mirror of a VM. It is lossless only if no side has a fault. */
#include "core/model/mirror.h"

#include <stdarg.h>
#include <stdio.h>

#include "core/base/str.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/thinhealth.h"

/* --- Its disks --- */

static bool
is_on_drbd(char path[DISK_PATH_MAX], const struct obs_disk *d)
{
	char given[DISK_PATH_MAX];

	if (!diskspec_path(given, d) || !diskspec_is_drbd(given))
		return false;
	diskspec_canonical(path, given);
	return true;
}

bool
mirror_next_disk(char path[DISK_PATH_MAX], const struct def *d, size_t *at)
{
	while (d != NULL && *at < d->ndisks)
		if (is_on_drbd(path, &d->disks[(*at)++]))
			return true;
	return false;
}

static uint32_t
host_of(const struct model *m, const struct vm *vm)
{
	uint32_t host = devreach_origin(m, vm);

	return host < model_nhosts(m) ? host : vm->host;
}

/* Whether it was deleted while the host that still defines it was away. */
static bool
is_deleted(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *newest = current_newest(m, vm);

	return vm->ncopies == 0 && newest != NULL &&
	    newest->r.role == COPYRECORD_GONE &&
	    current_successor(m, vm, vm->def_host) != MODEL_NONE;
}

const struct def *
mirror_def(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, host_of(m, vm));

	if (is_deleted(m, vm))
		return NULL;
	return d != NULL ? d : def_of_vm(m, vm, MODEL_NONE);
}

bool
mirror_has(const struct model *m, const struct vm *vm)
{
	const struct def *d = mirror_def(m, vm);
	char path[DISK_PATH_MAX];

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (!d->disks[i].readonly && is_on_drbd(path, &d->disks[i]))
			return true;
	return false;
}

const struct vm *
mirror_user(const struct model *m, uint32_t host, const char *path)
{
	char own[DISK_PATH_MAX];

	FOR_EACH_VM (vm, m) {
		const struct def *d;

		if (vm->cluster != model_host(m, host)->cluster)
			continue;
		d = mirror_def(m, vm);
		for (size_t at = 0; mirror_next_disk(own, d, &at);)
			if (strcmp(own, path) == 0)
				return vm;
	}
	return NULL;
}

/* Whether no other host can be the peer of that side. */
static bool
is_peer_of(const struct model *m, uint32_t host, const struct mirror_side *s)
{
	uint32_t peer = mirror_peer(m, s->host, s->path);

	if (peer != MODEL_NONE)
		return peer == host;
	FOR_EACH_HOST (h, m)
		if (h->id != host &&
		    h->cluster == model_host(m, host)->cluster &&
		    model_defs(m, h->id) == NULL)
			return false;
	return true;
}

/* The host's own last report is newer if that already shows no link. */
enum mirror_role
mirror_last_role(const struct model *m, const struct vm *vm, uint32_t host)
{
	char path[DISK_PATH_MAX];
	struct mirror_side own, other;
	size_t at = 0;

	if (!mirror_next_disk(path, mirror_def(m, vm), &at) ||
	    !mirror_peer_side(&other, m, host, path) || !other.fresh ||
	    other.primary || !is_peer_of(m, host, &other) ||
	    (mirror_side(&own, m, host, path) && own.link != MIRROR_CONNECTED))
		return MIRROR_ROLE_UNKNOWN;
	return other.peer_was;
}

/* --- Its state --- */

static void note(struct mirror *out, enum mirror_state state, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));

/* The first of the worst stays. */
static void
note(struct mirror *out, enum mirror_state state, const char *fmt, ...)
{
	va_list ap;

	if (state <= out->state)
		return;
	out->state = state;
	va_start(ap, fmt);
	vsnprintf(out->why, sizeof out->why, fmt, ap);
	va_end(ap);
}

static void
judge_resync(struct mirror *out, const struct mirror_side *s)
{
	if (s->resync_percent >= 0 &&
	    (out->resync_percent < 0 ||
		s->resync_percent < out->resync_percent))
		out->resync_percent = s->resync_percent;
	note(out, MIRROR_RESYNC, "its mirror is not in sync yet");
}

/* An older agent does not report the peer's disk. */
static void
judge_side(struct mirror *out, const struct mirror_side *s, const char *host)
{
	if (s->split)
		note(out, MIRROR_SPLIT, "its disk %s has a split brain",
		    s->name);
	else if (s->frozen)
		note(out, MIRROR_FROZEN, "its disk %s is frozen on %s", s->name,
		    host);
	else if (s->disk == MIRROR_DISKLESS)
		note(out, MIRROR_DETACHED, "its disk %s is detached on %s",
		    s->name, host);
	else if (s->link != MIRROR_CONNECTED)
		note(out, MIRROR_ALONE,
		    "the mirror of its disk %s is "
		    "disconnected",
		    s->name);
	else if (s->disk == MIRROR_UP_TO_DATE &&
	    s->peer_disk == MIRROR_DATA_UNKNOWN)
		note(out, MIRROR_UNKNOWN,
		    "%s reports too little of its mirror; update xendeck-agent "
		    "there",
		    host);
	else if (!mirror_side_in_sync(s))
		judge_resync(out, s);
	else if (!s->fenced)
		note(out, MIRROR_UNFENCED,
		    "its disk %s lacks xendeck's fencing on %s", s->name, host);
	out->lacks_fencing |=
	    mirror_side_in_sync(s) && !s->fenced && !s->other_handler;
}

/* Returns whether the host has ever reported that side. */
static bool
judge_host(struct mirror *out, struct mirror_side *s, const struct model *m,
    uint32_t host, const char *path)
{
	const struct host *h = model_host(m, host);
	bool reported = mirror_side(s, m, host, path);

	if (h->health != HOST_LIVE)
		note(out, MIRROR_ALONE, "its mirror on %s is unreachable",
		    h->name);
	else if (reported && s->fresh)
		judge_side(out, s, h->name);
	else if (model_has_fresh_defs(m, host) && mirror_is_listed(m, host))
		note(out, MIRROR_ALONE, "its disk %s is not up on %s",
		    str_base_name(path), h->name);
	else
		note(out, MIRROR_UNKNOWN,
		    "%s has not reported the state of its mirror", h->name);
	if (reported) {
		out->ours &= s->ours;
		out->fenced &= s->fenced;
	}
	return reported;
}

static bool
judge_disk(struct mirror *out, const struct model *m, const char *path)
{
	struct mirror_side own, other;
	bool has_other = out->peer != MODEL_NONE &&
	    judge_host(out, &other, m, out->peer, path);
	bool has_own = judge_host(out, &own, m, out->host, path);

	if (has_own && has_other && mirror_sides_split(&own, &other))
		note(out, MIRROR_SPLIT, "its disk %s has a split brain",
		    own.name);
	return has_own || has_other;
}

static void
judge_others(struct mirror *out, const struct obs_disk *disks, size_t n)
{
	char path[DISK_PATH_MAX];

	for (const struct obs_disk *d = disks; n > 0; d++, n--)
		if (!d->readonly && d->target != NULL && !is_on_drbd(path, d))
			note(out, MIRROR_PARTIAL, "its disk %s is not mirrored",
			    d->target);
}

enum mirror_state
mirror_of(struct mirror *out, const struct model *m, const struct vm *vm)
{
	const struct def *d = mirror_def(m, vm);
	char path[DISK_PATH_MAX];
	bool reported = false;

	*out = (struct mirror){
		.host = host_of(m, vm), .peer = MODEL_NONE, .resync_percent = -1
	};
	if (d == NULL || !mirror_has(m, vm))
		return MIRROR_NONE;
	out->state = MIRROR_LOSSLESS;
	out->ours = out->fenced = true;
	for (size_t at = 0;
	     out->peer == MODEL_NONE && mirror_next_disk(path, d, &at);)
		out->peer = mirror_peer(m, out->host, path);
	if (out->peer == MODEL_NONE)
		note(out, MIRROR_ALONE, "no other host reports its mirror");
	for (size_t at = 0; mirror_next_disk(path, d, &at);)
		reported |= judge_disk(out, m, path);
	out->ours &= reported;
	out->fenced &= reported;
	judge_others(out, d->disks, d->ndisks);
	if (vm->ncopies > 0)
		judge_others(out, vm->detail.disks, vm->detail.ndisks);
	return out->state;
}

bool
mirror_lacks_space(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = mirror_def(m, vm);
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, d, &at);)
		if (mirror_side(&s, m, host, path) && s.below != NULL &&
		    thinhealth_count(m, host, s.below).full > 0)
			return true;
	return false;
}
