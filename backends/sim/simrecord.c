/* The results of the steps in backends/replica. A simulated step is atomic, so
 * no record is ever half way, as with an open arrival or a writer. */
#include "backends/sim/simrecord.h"

#include <string.h>

#include "backends/sim/simstore.h"
#include "core/base/prng.h"
#include "core/base/utc.h"
#include "core/pools/generation.h"
#include "core/pools/marks.h"
#include "core/pools/replica_def.h"

struct change {
	struct simworld *w;
	const char *host;
	const struct stepargs *args;
	struct arena mem;
};

static struct copyrecord_list
list_of(struct change *c, struct step_texts texts)
{
	struct copyrecord_list list = { .n = 0 };

	for (size_t i = 0; i < texts.n; i++)
		copyrecord_add(&list, &c->mem, texts.v[i]);
	return list;
}

static struct uuid
uuid_of(const char *text)
{
	struct uuid uuid;

	return uuid_parse(&uuid, text) == 0 ? uuid : (struct uuid){ { 0 } };
}

/* --- A host's record of the step's VM --- */

static struct simstored *
find(struct change *c, const char *host)
{
	return simstore_find(c->w, STORED_RECORD, simworld_host(c->w, host),
	    c->args->about);
}

static struct copyrecord
blank(struct change *c)
{
	const struct uuid uuid = uuid_of(c->args->copy.uuid);
	struct copyrecord r;

	copyrecord_init(&r, c->args->about, &uuid);
	return r;
}

static struct copyrecord
load(struct change *c, const char *host)
{
	const struct simstored *s = find(c, host);
	const char *text = s != NULL ? s->text : "";
	struct copyrecord r;

	return copyrecord_read(&r, &c->mem, &text) > 0 ? r : blank(c);
}

/* As replica_path: a replica's volumes keep their label through a rename. */
static const char *
label_of(const struct copyrecord *r, const char *vm)
{
	return r->label[0] != '\0' ? r->label : vm;
}

static void
save(struct change *c, const char *host, const struct copyrecord *r)
{
	struct simstored *s = find(c, host);
	struct buf text = BUF_INIT(COPYRECORD_MAX);

	if (s == NULL)
		s = simstore_add(c->w, STORED_RECORD, simworld_host(c->w, host),
		    "", "");
	copyrecord_write(&text, r);
	s->name = simworld_text(c->w, r->vm);
	s->text = simworld_text(c->w, text.p);
	buf_free(&text);
}

static void
discard(struct change *c, const char *host)
{
	struct simstored *s = find(c, host);

	if (s != NULL)
		s->kind = STORED_GONE;
}

static void
make_current(struct change *c, const char *host, struct copyrecord *r)
{
	generation_raise(r, &c->mem, host, c->args,
	    (uint32_t)prng_hash(simworld_host(c->w, host),
		(uint64_t)c->w->now));
}

/* --- The steps --- */

/* A replica that has all writes of the current copy, which is on `source`. */
static struct copyrecord
replica_of(struct change *c, const struct copyrecord *current,
    const char *source, const char *host)
{
	struct copyrecord r = blank(c);
	char mark[UTC_STAMP];

	utc_stamp(mark, simworld_wall_ms(c->w));
	r.mark = arena_strdup(&c->mem, mark);
	r.ms = simworld_wall_ms(c->w);
	r.running = c->args->domid != 0 ||
	    (c->args->replica.follows &&
		simdom_named(&c->w->hosts[simworld_host(c->w, source)],
		    c->args->vm) != NULL);
	r.rewinds = current->rewinds;
	r.label = r.vm;
	r.source = source;
	r.lineage = current->lineage;
	generation_take_peers(&r, &c->mem, host, current, "");
	return r;
}

static void
replicate(struct change *c)
{
	const char *target = c->args->target;
	const struct replica_args *a = &c->args->replica;
	const struct move_args def = stepcodec_read(&c->mem, a->record).move;
	struct copyrecord here = load(c, c->host), there = load(c, target);
	const char *label;

	if (here.role != COPYRECORD_CURRENT) {
		lineage_merge(&here.lineage, &there.lineage);
		make_current(c, c->host, &here);
	}
	copyrecord_set_peer(&here, &c->mem, target, c->args->copy.boot_id);
	copyrecord_drop(&here.overruled, &c->mem, target);
	here.disks = list_of(c, c->args->disks);
	here.volumes.n = 0;
	for (size_t i = 0; i < a->disks.n; i++)
		if (!a->follows)
			copyrecord_add(&here.volumes, &c->mem,
			    a->disks.v[i].volume);
	save(c, c->host, &here);

	label = label_of(&there, c->args->vm);
	there = replica_of(c, &here, c->host, target);
	there.label = label;
	for (size_t i = 0; i < a->disks.n; i++)
		copyrecord_add(&there.disks, &c->mem, a->disks.v[i].name);
	there.def_path = def.def_path;
	copyrecord_define(&there, &c->mem, def.def_text);
	save(c, target, &there);
}

static void
arrive(struct change *c)
{
	const char *source = c->args->source, *target = c->args->target;
	bool to_replica = *c->args->replica.host != '\0';
	struct copyrecord r = load(c, source);
	struct copyrecord left = replica_of(c, &r, target, source);

	if (strcmp(source, target) == 0)
		return;
	for (size_t i = 0; i < c->args->move.disks.n; i++)
		copyrecord_add(&left.disks, &c->mem,
		    c->args->move.disks.v[i].path);
	left.def_path = c->args->move.def_old;
	copyrecord_define(&left, &c->mem, c->args->move.def_old_text);
	if (to_replica)
		save(c, source, &left);
	else
		discard(c, source);

	make_current(c, target, &r);
	r.source = source;
	r.moved = true;
	r.disks.n = 0;
	for (size_t i = 0; i < c->args->move.disks.n; i++)
		copyrecord_add(&r.disks, &c->mem,
		    c->args->move.disks.v[i].name);
	copyrecord_set_peer(&r, &c->mem, source,
	    to_replica ? c->args->copy.boot_id : NULL);
	save(c, target, &r);
}

static void
promote(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	if (r.role == COPYRECORD_CURRENT)
		return;
	make_current(c, c->host, &r);
	r.source = c->args->replica.outdates;
	copyrecord_set_peer(&r, &c->mem, r.source, c->args->copy.boot_id);
	save(c, c->host, &r);
}

static void
step_down(struct change *c, enum copyrecord_role role, const char *successor)
{
	struct copyrecord r = load(c, c->host);

	r.role = role;
	r.source = successor;
	r.moved = false;
	r.label = label_of(&r, r.vm);
	save(c, c->host, &r);
}

static void
claim(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	if (c->args->disks.n > 0)
		r.disks = list_of(c, c->args->disks);
	make_current(c, c->host, &r);
	save(c, c->host, &r);
}

static void
update(struct change *c)
{
	struct copyrecord r = load(c, c->host);
	struct buf fitted = BUF_INIT(DEFS_FILE_MAX);

	if (find(c, c->host) == NULL)
		return;
	r.vm = c->args->copy.new_name;
	r.uuid = uuid_of(c->args->copy.new_uuid);
	if (r.mark[0] != '\0' &&
	    replica_def_fit(&fitted, c->args->move.def_text, &r, NULL) == 0)
		copyrecord_define(&r, &c->mem, fitted.p);
	buf_free(&fitted);
	save(c, c->host, &r);
}

static void
reject(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	copyrecord_go_back(&r, c->args->rewinds, c->args->rewinds_to);
	if (find(c, c->host) != NULL)
		save(c, c->host, &r);
}

static void
retire(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	r.disks.n = r.peers.n = 0;
	make_current(c, c->host, &r);
	r.role = COPYRECORD_GONE;
	r.overruled = list_of(c, c->args->peers);
	if (r.overruled.n > 0)
		save(c, c->host, &r);
	else
		discard(c, c->host);
}

static void
drop(struct change *c)
{
	const struct step_texts others = c->args->replica.peer_of;

	if (c->args->replica.volumes_only)
		return;
	discard(c, c->args->replica.host);
	for (size_t i = 0; i < others.n; i++) {
		struct copyrecord r = load(c, others.v[i]);

		copyrecord_set_peer(&r, &c->mem, c->args->replica.host, NULL);
		if (find(c, others.v[i]) != NULL)
			save(c, others.v[i], &r);
	}
}

static void
demote(struct change *c)
{
	step_down(c, COPYRECORD_REPLICA, c->args->target);
}

static void
outdate(struct change *c)
{
	if (load(c, c->host).role == COPYRECORD_CURRENT)
		step_down(c, COPYRECORD_OUTDATED, c->args->copy.successor);
}

static void
discard_both(struct change *c)
{
	discard(c, c->args->source);
	discard(c, c->args->target);
}

static void
end_mirror(struct change *c)
{
	if (c->args->copy.overrules.n > 0)
		claim(c);
}

static void (*const steps[])(struct change *) = {
	[TASKSTEP_REPLICATE] = replicate,
	[TASKSTEP_MIGRATE] = arrive,
	[TASKSTEP_SWITCH] = arrive,
	[TASKSTEP_SWITCH_BACK] = arrive,
	[TASKSTEP_PROMOTE] = promote,
	[TASKSTEP_DEMOTE] = demote,
	[TASKSTEP_REPLICA_DROP] = drop,
	[TASKSTEP_MIRROR_SWITCH] = discard_both,
	[TASKSTEP_MIRROR_END] = end_mirror,
	[TASKSTEP_MIRROR_DROP] = discard_both,
	[TASKSTEP_COPY_CLAIM] = claim,
	[TASKSTEP_COPY_OUTDATE] = outdate,
	[TASKSTEP_COPY_UPDATE] = update,
	[TASKSTEP_COPY_REJECT] = reject,
	[TASKSTEP_COPY_RETIRE] = retire,
};

bool
simrecord_follows(enum taskstep_id id)
{
	return id < sizeof steps / sizeof steps[0] && steps[id] != NULL;
}

void
simrecord_step(struct simworld *w, uint32_t host, enum taskstep_id id,
    const struct stepargs *args)
{
	struct change c = { w, w->hosts[host].conf->name, args, { NULL } };

	steps[id](&c);
	arena_free(&c.mem);
}

void
simrecord_replica_path(char out[DISK_PATH_MAX], struct simworld *w,
    uint32_t host, const struct stepargs *args, const char *disk)
{
	struct change c = { w, w->hosts[host].conf->name, args, { NULL } };
	const struct copyrecord r = load(&c, c.host);

	marks_replica_path(out, disk, label_of(&r, args->vm));
	arena_free(&c.mem);
}

void
simrecord_complete_promotion(struct buf *args, struct simworld *w,
    uint32_t host)
{
	struct arena mem = { NULL };
	const struct stepargs given = stepcodec_read(&mem, args->p);
	struct change c = { w, w->hosts[host].conf->name, &given, mem };
	const struct copyrecord r = load(&c, c.host);

	if (r.mark[0] != '\0')
		STEP_PUT(args, .disks = { r.disks.v, r.disks.n },
		    .move.def_path = given.replica.def_file,
		    .move.def_text = r.def_text);
	arena_free(&c.mem);
}
