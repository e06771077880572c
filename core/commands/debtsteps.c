/* Steps on their way into a debt, and back. */
#include "core/commands/debtsteps.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"

/* Of a round or a backup: core/pools/marks.h. ZFS rolls back only without them.
 */
static bool
is_mark(const char *name)
{
	return str_begins(name, "xdrep.") || str_begins(name, "xdbase.");
}

/* A move and a mirror's switch have their own records on the hosts. */
static bool
can_carry(enum taskstep_id id, const struct stepargs *a)
{
	if (a->move.label[0] != '\0' || a->mirror.ends || a->mirror.disks.n > 0)
		return false;
	return id == TASKSTEP_SETTLE || id == TASKSTEP_CLEAN ||
	    id == TASKSTEP_ROLLBACK || id == TASKSTEP_SNAPSHOT ||
	    (id == TASKSTEP_REMOVE && is_mark(str_base_name(a->path)));
}

bool
debtsteps_can_carry(const struct request *r)
{
	struct arena mem = { NULL };
	const struct stepargs a = stepcodec_read(&mem, r->body);
	bool can = r->op == REQ_TASK && can_carry(taskstep_of(r)->id, &a);

	arena_free(&mem);
	return can;
}

/* Appends the step with only the arguments that pass. */
static void
put_step(struct buf *out, struct pending_step step, const struct stepargs *a)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);

	STEP_PUT(&body, .token = a->token, .host = step.host, .title = a->title,
	    .about = a->about, .rewinds = a->rewinds, .path = a->path,
	    .id = a->id, .to = a->to, .kb = a->kb, .format = a->format,
	    .volume.snapshot = a->volume.snapshot,
	    .volume.back = a->volume.back, .volume.room_kb = a->volume.room_kb,
	    .volume.sharers = a->volume.sharers,
	    .volume.layers = a->volume.layers,
	    .recovery.renames = a->recovery.renames,
	    .recovery.forward = a->recovery.forward,
	    .recovery.scratch = a->recovery.scratch,
	    .recovery.repair = a->recovery.repair);
	step.body = body.p;
	STEP_PUT(out, .recovery.pending = { &step, 1 });
	buf_free(&body);
}

void
debtsteps_put(struct buf *out, const struct request *r, bool has_begun,
    const struct conf *conf)
{
	struct arena mem = { NULL };
	struct stepargs a = stepcodec_read(&mem, r->body);

	a.recovery.repair |= has_begun;
	put_step(out,
	    (struct pending_step){ r->arg2, conf->hosts[r->host].name, r->arg,
		r->name != NULL ? r->name : "", "" },
	    &a);
	arena_free(&mem);
}

static bool
stays_in_cluster(const struct pending_step *step, const struct stepargs *a,
    const struct hostdebt *x, const struct model *m)
{
	bool stays = debtindex_host(m, x, step->host) != MODEL_NONE;

	for (size_t i = 0; i < a->recovery.renames.n; i++)
		stays &= debtindex_host(m, x, a->recovery.renames.v[i].host) !=
		    MODEL_NONE;
	return stays;
}

/* Appends the steps of a host's text. False if one of them does not pass. */
static bool
put_checked(struct buf *out, const char *text, const struct hostdebt *x,
    const struct model *m)
{
	struct arena mem = { NULL };
	const struct recovery_args all = stepcodec_read(&mem, text).recovery;
	bool passes = all.pending.n > 0;

	for (size_t i = 0; passes && i < all.pending.n; i++) {
		const struct pending_step *step = &all.pending.v[i];
		const struct stepargs a = stepcodec_read(&mem, step->body);

		passes = can_carry(taskstep_named(step->name)->id, &a) &&
		    stays_in_cluster(step, &a, x, m);
		put_step(out, *step, &a);
	}
	arena_free(&mem);
	return passes;
}

bool
debtsteps_unfinished(struct notice *n, struct arena *mem,
    const struct hostdebt *x, const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool has;

	buf_printf(&text, "the job to %s is unfinished on %s\n", x->d.title,
	    x->d.host);
	STEP_PUT(&text, .vm = x->d.vm);
	has = put_checked(&text, x->d.recovery, x, m) &&
	    notice_find(m, NOTICE_UNFINISHED, x->cluster, x->d.token) == NULL;
	*n = notice_now(m, NOTICE_UNFINISHED, x->cluster,
	    arena_strdup(mem, x->d.token), arena_strdup(mem, text.p));
	buf_free(&text);
	return has;
}

/* The operator has accepted their harm with the job. */
void
debtsteps_plan_rest(struct plan *p, const struct hostdebt *x,
    const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct recovery_args all = { .pending.n = 0 };
	struct arena mem = { NULL };
	const size_t first = p->n;

	if (put_checked(&text, x->d.rest, x, m))
		all = stepcodec_read(&mem, text.p).recovery;
	for (size_t i = 0; i < all.pending.n; i++) {
		const struct pending_step *step = &all.pending.v[i];
		char *why = x_asprintf("%s, left over from: %s", step->text,
		    x->d.title);
		struct request r;

		request_init(&r, REQ_TASK);
		r.host = debtindex_host(m, x, step->host);
		r.cluster = x->cluster;
		/* A task of its own, beside the recovery. */
		r.value = (uint32_t)strtoul(x->d.token, NULL, 16) ^ 2;
		r.flags = REQUEST_EXPENDABLE;
		r.name = x_strdup(x->d.vm);
		r.arg = x_strdup(step->text);
		r.arg2 = x_strdup(step->name);
		r.body = x_strdup(step->body);
		plan_add(p, &r, why);
		x_free(why);
	}
	plan_chain(p, first);
	arena_free(&mem);
	buf_free(&text);
}
