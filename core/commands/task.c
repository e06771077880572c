/* Tasks as requests and as commands. */
#include "core/commands/task.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/format.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/commands/command_priv.h"

/* command_task refuses what is too long. */
#define UNLIMITED (SIZE_MAX / 4)

void
task_init(struct task *t, const struct plan *p, const struct conf *conf,
    uint32_t host)
{
	uint64_t hash = hash_more(HASH_START, &p->seed, sizeof p->seed);
	char token[9];

	hash = hash_more(hash, &p->n, sizeof p->n);
	*t = (struct task){ .conf = conf,
		.plan = p,
		.host = host,
		.cluster = conf->hosts[host].cluster,
		.token = (uint32_t)(hash ^ hash >> 32) | 1 };
	buf_init(&t->args, UNLIMITED);
	snprintf(token, sizeof token, "%08" PRIx32, t->token);
	STEP_PUT(&t->args, .token = token);
}

void
task_free(struct task *t)
{
	for (size_t i = 0; i < t->n; i++) {
		x_free(t->steps[i].text);
		buf_free(&t->steps[i].args);
		request_free(&t->steps[i].joined);
	}
	x_free(t->steps);
	buf_free(&t->args);
	risks_free(&t->risks);
	t->steps = NULL;
	t->n = t->cap = 0;
}

void
task_share(struct task *t, const struct stepargs *one)
{
	struct buf line = BUF_INIT(UNLIMITED);

	buf_puts(&line, "\n");
	stepcodec_write(&line, one);
	if (strstr(t->args.p, line.p) == NULL)
		buf_puts(&t->args, line.p + 1);
	buf_free(&line);
}

struct task_step *
task_step(struct task *t, enum task_phase phase, enum taskstep_id id,
    const char *fmt, ...)
{
	char text[TASK_VALUE];
	struct task_step *s;

	FORMAT_ARGS(text, fmt);
	s = X_APPEND(t->steps, t->n, t->cap);
	*s = (struct task_step){ .phase = phase,
		.id = id,
		.host = t->host,
		.text = x_strdup(text) };
	buf_init(&s->args, UNLIMITED);
	return s;
}

void
task_mark_expendable(struct task *t)
{
	t->steps[t->n - 1].is_expendable = true;
}

void
task_join(struct task *t, struct request *r)
{
	struct task_step *s =
	    task_step(t, TASK_MOVE, TASKSTEP_MIGRATE, "%s", "");

	s->host = r->host;
	s->joined = *r;
	s->joined.flags |= REQUEST_IN_TASK;
	s->joined.value = t->token;
	request_init(r, REQ_NONE);
}

struct buf *
task_recovery(struct task *t, enum task_phase phase)
{
	static const struct {
		enum taskstep_id id;
		const char *text;
	} steps[TASK_PHASES] = {
		[TASK_THEN_RESUME] = { TASKSTEP_RESUME,
		    "unpause and thaw the VM" },
		[TASK_THEN_SETTLE] = { TASKSTEP_SETTLE,
		    "put the volumes back" },
		[TASK_THEN_CLEAN] = { TASKSTEP_CLEAN, "remove temporary data" },
	};

	for (size_t i = 0; i < t->n; i++)
		if (t->steps[i].phase == phase)
			return &t->steps[i].args;
	return &task_step(t, phase, steps[phase].id, "%s", steps[phase].text)
		    ->args;
}

/* Returns whether the step is a rename with a way back. */
static bool
put_way_back(struct buf *settle, const struct task *t,
    const struct task_step *s)
{
	struct arena mem = { NULL };
	struct stepargs a;

	if (s->phase >= TASK_THEN_RESUME || !STEP_HAS(s->args.p, volume.back))
		return false;
	a = stepcodec_read(&mem, s->args.p);
	STEP_PUT(settle,
	    .recovery.renames = ONE_ITEM(renamed_volume,
		t->conf->hosts[s->host].name, a.path, a.to, a.volume.back));
	arena_free(&mem);
	return true;
}

/* The first value of a key counts, so the step's own come first. */
static void
complete_args(const struct task *t, struct task_step *s)
{
	STEP_PUT(&s->args, .host = t->conf->hosts[s->host].name);
	buf_puts(&s->args, t->args.p);
}

static void
add_joined(struct plan *p, const struct task *t, struct task_step *s)
{
	if (request_runs_task(&s->joined)) {
		complete_args(t, s);
		s->joined.arg2 = x_strdup(tasksteps[s->id].name);
		s->joined.body = x_strdup(s->args.p);
	}
	plan_add(p, &s->joined, NULL);
	request_init(&s->joined, REQ_NONE);
}

static bool
has_joined(const struct task *t)
{
	for (size_t i = 0; i < t->n; i++)
		if (t->steps[i].joined.op != REQ_NONE)
			return true;
	return false;
}

uint32_t
task_pool_tag(const char *pool)
{
	return (uint32_t)hash_more(HASH_START, pool, strlen(pool)) | 1;
}

/* Of the recovery, only the way back from renames keeps the VM from starting.
 */
static void
add_step(struct plan *p, const struct task *t, struct task_step *s,
    bool renames)
{
	bool recovers = s->phase >= TASK_THEN_RESUME;
	char pool[TASK_VALUE];
	struct request r;
	char *why = x_asprintf("%s%s",
	    recovers && s->phase != TASK_THEN_CLEAN ? "after a failure, " : "",
	    s->text);

	complete_args(t, s);
	request_init(&r, REQ_TASK);
	r.host = s->host;
	r.cluster = t->cluster;
	r.value = t->token;
	r.flags = (recovers ? REQUEST_RECOVERY : 0) |
	    (s->phase == TASK_THEN_CLEAN ? REQUEST_ALWAYS : 0) |
	    (s->is_expendable ? REQUEST_EXPENDABLE : 0);
	if (recovers ? renames && s->phase == TASK_THEN_SETTLE : !has_joined(t))
		r.name = x_strdup(t->vm);
	r.arg = x_strdup(s->text);
	r.arg2 = x_strdup(tasksteps[s->id].name);
	r.body = x_strdup(s->args.p);
	plan_add(p, &r, why);
	plan_set_pool_tag(p,
	    task_pool_tag(STEP_NAME(pool, s->args.p, volume.pool)));
	x_free(why);
}

uint32_t
task_add(struct plan *p, struct task *t, const char *fmt, ...)
{
	char title[TASK_VALUE], vm[TASK_VALUE];
	size_t first = p->n;
	bool renames = has_joined(t);
	struct buf ways = BUF_INIT(UNLIMITED);

	FORMAT_ARGS(title, fmt);
	STEP_PUT(&t->args, .title = title,
	    .about = t->vm != NULL ? t->vm : STEP_NAME(vm, t->args.p, vm));
	if (p->title == NULL)
		p->title = x_strdup(title);
	for (enum task_phase phase = 0; phase < TASK_PHASES; phase++)
		for (struct task_step *s = t->steps; s < t->steps + t->n; s++) {
			if (s->phase != phase)
				continue;
			renames |= put_way_back(&ways, t, s);
			if (phase == TASK_THEN_SETTLE && ways.len > 0)
				buf_puts(&s->args, ways.p);
			if (s->joined.op != REQ_NONE)
				add_joined(p, t, s);
			else
				add_step(p, t, s, renames);
		}
	buf_free(&ways);
	plan_chain(p, first);
	risks_merge(&p->risks, &t->risks);
	task_free(t);
	return (uint32_t)p->n - 1;
}

void
task_name_subject(struct plan *p, const char *vm)
{
	for (size_t i = 0; i < p->n; i++) {
		struct request *r = &p->steps[i].req;
		struct buf args = BUF_INIT(UNLIMITED);

		if (r->op == REQ_CONFIGURE)
			x_replace(&r->name, vm);
		if (r->op != REQ_TASK)
			continue;
		buf_puts(&args, r->body);
		STEP_PUT(&args, .subject = vm);
		x_replace(&r->body, args.p);
		buf_free(&args);
		return;
	}
}

int
task_check_harm(const struct plan *p, struct err *err)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const enum risk harm = taskstep_of(r)->harm;

		if (harm != RISK_NONE && (r->flags & REQUEST_EXPENDABLE) == 0 &&
		    (p->risks.allowed & RISK_BIT(harm)) == 0 &&
		    p->risks.why[harm] == NULL)
			return err_set(err, ERR_REFUSED,
			    "the step \"%.200s\" cannot be undone, and its "
			    "plan has not declared that. This is a fault of "
			    "xendeck; please report it",
			    r->arg);
	}
	return 0;
}

bool
task_is_same(const struct request *a, const struct request *b)
{
	return request_in_task(a) && request_in_task(b) && a->value > 0 &&
	    a->value == b->value;
}

/* Every user can read a command line, and the body may hold passwords. */
int
command_task(struct argv *w)
{
	if (argv_check_chars(w, "task", w->r->arg2, ARGV_LOWER "_", 20) != 0)
		return -1;
	if (strlen(w->r->body) > TASK_MAX)
		return argv_bad(w, "task", "has too many arguments");
	argv_add(w, "xendeck");
	argv_add(w, "-c");
	argv_add(w, w->conf->file != NULL ? w->conf->file : "demo");
	argv_add(w, "task");
	argv_add(w, w->r->arg2);
	w->c->has_arguments = true;
	return 0;
}
