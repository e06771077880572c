/* The results of the steps in backends/replica. A simulated step is atomic, so
 * no record is ever half way, as with an open arrival or a writer. */
#include "backends/sim/simrecord.h"

#include <string.h>
#include <time.h>

#include "backends/sim/simstore.h"
#include "core/base/prng.h"
#include "core/commands/task.h"
#include "core/pools/generation.h"
#include "core/pools/marks.h"
#include "core/pools/replica_def.h"

struct change {
	struct simworld *w;
	const char *host, *args;
	struct arena mem;
};

static const char *
value_in(struct change *c, const char *lines, const char *key)
{
	const char *value;
	struct buf text;

	buf_init(&text, TASK_MAX);
	task_read(&text, lines, key);
	value = arena_strdup(&c->mem, text.len > 0 ? text.p : "");
	buf_free(&text);
	return value;
}

static const char *
arg(struct change *c, const char *key)
{
	return value_in(c, c->args, key);
}

static struct copyrecord_list
list_arg(struct change *c, const char *key)
{
	struct copyrecord_list list = { .n = 0 };
	char value[TASK_VALUE];

	for (const char *at = c->args; (at = task_get(value, at, key)) != NULL;)
		copyrecord_add(&list, &c->mem, arena_strdup(&c->mem, value));
	return list;
}

static struct uuid
uuid_arg(struct change *c, const char *key)
{
	struct uuid uuid;

	return uuid_parse(&uuid, arg(c, key)) == 0 ? uuid :
						     (struct uuid){ { 0 } };
}

/* --- A host's record of the step's VM --- */

static struct simstored *
find(struct change *c, const char *host)
{
	return simstore_find(c->w, STORED_RECORD, simworld_host(c->w, host),
	    arg(c, "about"));
}

static struct copyrecord
blank(struct change *c)
{
	const struct uuid uuid = uuid_arg(c, "copy_uuid");
	struct copyrecord r;

	copyrecord_init(&r, arg(c, "about"), &uuid);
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

static void
save(struct change *c, const char *host, const struct copyrecord *r)
{
	struct simstored *s = find(c, host);
	struct buf text;

	if (s == NULL)
		s = simstore_add(c->w, STORED_RECORD, simworld_host(c->w, host),
		    "", "");
	buf_init(&text, COPYRECORD_MAX);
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
	const time_t now = (time_t)(simworld_wall_ms(c->w) / 1000);
	char mark[MARKS_TIME];
	struct tm tm;

	strftime(mark, sizeof mark, "%Y%m%dT%H%M%SZ", gmtime_r(&now, &tm));
	r.mark = arena_strdup(&c->mem, mark);
	r.ms = simworld_wall_ms(c->w);
	r.running = *arg(c, "domid") != '\0';
	r.label = r.vm;
	r.source = source;
	r.lineage = current->lineage;
	generation_take_peers(&r, &c->mem, host, current, "");
	return r;
}

static void
replicate(struct change *c)
{
	const char *target = arg(c, "target"), *lines = arg(c, "record");
	struct copyrecord here = load(c, c->host), there = load(c, target);

	if (here.role != COPYRECORD_CURRENT) {
		lineage_merge(&here.lineage, &there.lineage);
		make_current(c, c->host, &here);
	}
	copyrecord_set_peer(&here, &c->mem, target, arg(c, "boot_id"));
	copyrecord_drop(&here.overruled, &c->mem, target);
	here.disks = list_arg(c, "disk");
	here.volumes = list_arg(c, "disk_volume");
	save(c, c->host, &here);

	there = replica_of(c, &here, c->host, target);
	there.label = arg(c, "vm");
	there.disks = list_arg(c, "disk_name");
	there.def_path = value_in(c, lines, "def_path");
	copyrecord_define(&there, &c->mem, value_in(c, lines, "def_text"));
	save(c, target, &there);
}

static void
arrive(struct change *c)
{
	const char *source = arg(c, "source"), *target = arg(c, "target");
	bool to_replica = *arg(c, "replica_on") != '\0';
	struct copyrecord r = load(c, source);
	struct copyrecord left = replica_of(c, &r, target, source);

	if (strcmp(source, target) == 0)
		return;
	left.disks = list_arg(c, "mirror");
	left.def_path = arg(c, "def_old");
	copyrecord_define(&left, &c->mem, arg(c, "def_old_text"));
	if (to_replica)
		save(c, source, &left);
	else
		discard(c, source);

	make_current(c, target, &r);
	r.source = source;
	r.moved = true;
	r.disks = list_arg(c, "disk_name");
	copyrecord_set_peer(&r, &c->mem, source,
	    to_replica ? arg(c, "boot_id") : NULL);
	save(c, target, &r);
}

static void
promote(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	if (r.role == COPYRECORD_CURRENT)
		return;
	make_current(c, c->host, &r);
	r.source = arg(c, "outdates");
	copyrecord_set_peer(&r, &c->mem, r.source, arg(c, "boot_id"));
	save(c, c->host, &r);
}

static void
step_down(struct change *c, enum copyrecord_role role, const char *successor)
{
	struct copyrecord r = load(c, c->host);

	r.role = role;
	r.source = successor;
	r.moved = false;
	r.label = r.vm;
	save(c, c->host, &r);
}

static void
claim(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	if (*arg(c, "disk") != '\0')
		r.disks = list_arg(c, "disk");
	make_current(c, c->host, &r);
	save(c, c->host, &r);
}

static void
update(struct change *c)
{
	struct copyrecord r = load(c, c->host);
	struct buf fitted;

	if (find(c, c->host) == NULL)
		return;
	r.vm = arg(c, "new_name");
	r.uuid = uuid_arg(c, "new_uuid");
	buf_init(&fitted, DEFS_FILE_MAX);
	if (r.mark[0] != '\0' &&
	    replica_def_fit(&fitted, arg(c, "def_text"), &r, NULL) == 0)
		copyrecord_define(&r, &c->mem, fitted.p);
	buf_free(&fitted);
	save(c, c->host, &r);
}

static void
retire(struct change *c)
{
	struct copyrecord r = load(c, c->host);

	r.disks.n = r.peers.n = 0;
	make_current(c, c->host, &r);
	r.role = COPYRECORD_GONE;
	r.overruled = list_arg(c, "peer");
	if (r.overruled.n > 0)
		save(c, c->host, &r);
	else
		discard(c, c->host);
}

static void
drop(struct change *c)
{
	const struct copyrecord_list others = list_arg(c, "peer_of");

	if (*arg(c, "volumes_only") != '\0')
		return;
	discard(c, arg(c, "replica_on"));
	for (size_t i = 0; i < others.n; i++) {
		struct copyrecord r = load(c, others.v[i]);

		copyrecord_set_peer(&r, &c->mem, arg(c, "replica_on"), NULL);
		if (find(c, others.v[i]) != NULL)
			save(c, others.v[i], &r);
	}
}

static void
demote(struct change *c)
{
	step_down(c, COPYRECORD_REPLICA, arg(c, "target"));
}

static void
outdate(struct change *c)
{
	if (load(c, c->host).role == COPYRECORD_CURRENT)
		step_down(c, COPYRECORD_OUTDATED, arg(c, "successor"));
}

static void (*const steps[])(struct change *) = {
	[TASKSTEP_REPLICATE] = replicate,
	[TASKSTEP_MIGRATE] = arrive,
	[TASKSTEP_SWITCH] = arrive,
	[TASKSTEP_PROMOTE] = promote,
	[TASKSTEP_DEMOTE] = demote,
	[TASKSTEP_REPLICA_DROP] = drop,
	[TASKSTEP_COPY_CLAIM] = claim,
	[TASKSTEP_COPY_OUTDATE] = outdate,
	[TASKSTEP_COPY_UPDATE] = update,
	[TASKSTEP_COPY_RETIRE] = retire,
};

bool
simrecord_follows(enum taskstep_id id)
{
	return id < sizeof steps / sizeof steps[0] && steps[id] != NULL;
}

void
simrecord_step(struct simworld *w, uint32_t host, enum taskstep_id id,
    const char *args)
{
	struct change c = { w, w->hosts[host].conf->name, args, { NULL } };

	steps[id](&c);
	arena_free(&c.mem);
}

void
simrecord_complete_promotion(struct buf *args, struct simworld *w,
    uint32_t host)
{
	struct change c = { w, w->hosts[host].conf->name, args->p, { NULL } };
	const struct copyrecord r = load(&c, c.host);
	const char *file = arg(&c, "def_file");

	if (r.mark[0] != '\0') {
		task_put(args, "def_path", file);
		task_put(args, "def_text", r.def_text);
		for (size_t i = 0; i < r.disks.n; i++)
			task_put(args, "disk", r.disks.v[i]);
	}
	arena_free(&c.mem);
}
