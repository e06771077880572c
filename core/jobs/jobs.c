/* The list of jobs, and the turn that moves all of them. What a state does is in
 * jobs_begin.c, jobs_run.c, jobs_settle.c and jobs_end.c.
 *
 * News and the journal's word only leave facts behind, or move a step whose
 * next state is certain; whatever needs the model waits for the next turn.
 * Older jobs come first: what two of them want at once, the older one gets. */
#include "core/jobs/jobs.h"

#include <stdio.h>
#include <string.h>

#include "core/commands/task.h"
#include "core/config/conf_print.h"
#include "core/jobs/jobs_words.h"
#include "core/jobs/jobs_priv.h"
#include "core/base/mem.h"

enum { KEY_MAX = 32 };

struct jobs *
jobs_new(const struct conf *conf, const char *key)
{
	struct jobs *j = x_calloc(1, sizeof *j);

	j->conf = conf;
	j->asked = x_calloc(conf->nhosts, sizeof *j->asked);
	j->key = x_strndup(key, KEY_MAX);
	j->next_id = j->next_seq = 1;
	buf_init(&j->command, 64 * 1024);
	return j;
}

void
jobs_set_trial(struct jobs *j, int64_t ms)
{
	j->trial_ms = ms;
}

static void
free_node(struct jobs_node *n)
{
	for (size_t i = 0; i < n->job->nsteps; i++) {
		if (n->runs[i].has_cmd)
			command_free(&n->runs[i].cmd);
		x_free(n->runs[i].input);
		x_free(n->runs[i].why);
	}
	x_free(n->runs);
	x_free(n->journal);
	x_free(n->arrivals);
	jobs_drop_settings(&n->settings);
	job_free(n->job);
	x_free(n);
}

void
jobs_free(struct jobs *j)
{
	if (j == NULL)
		return;
	for (size_t i = 0; i < j->n; i++)
		free_node(j->v[i]);
	x_free(j->v);
	x_free(j->asked);
	jobs_effects_free(j);
	buf_free(&j->command);
	jobs_drop_settings(&j->settings);
	x_free(j->key);
	x_free(j);
}

/* --- Steps ------------------------------------------------------------------ */

struct jobs_node *
jobs_node_find(const struct jobs *j, uint64_t id)
{
	for (size_t i = j->n; i-- > 0;)
		if (j->v[i]->job->id == id)
			return j->v[i];
	return NULL;
}

struct jobs_at
jobs_step_at(struct jobs *j, struct jobs_node *n, size_t i)
{
	return (struct jobs_at){ j, n, i, &n->job->steps[i], &n->runs[i] };
}

void
jobs_set_state(struct jobs_at *a, enum step_state s, struct mono now)
{
	if (a->s->state != s)
		a->s->since = now;
	a->s->state = s;
	a->s->deadline = MONO_NEVER;
	a->j->generation++;
}

bool
jobs_step_active(const struct job_step *s)
{
	return s->state != STEP_WAITING && !step_over(s) &&
	    !(s->state == STEP_ENDING && s->result == STEP_SKIPPED);
}

bool
jobs_same_vm(const struct request *a, const struct request *b)
{
	if (a->name == NULL || b->name == NULL || a->cluster != b->cluster)
		return false;
	if (!uuid_is_nil(&a->uuid) && uuid_cmp(&a->uuid, &b->uuid) == 0)
		return true;
	/* A definition without a UUID gives the VM a new one at each start. */
	return strcmp(a->name, b->name) == 0;
}

const char *
jobs_host_name(const struct jobs *j, uint32_t host)
{
	return host < j->conf->nhosts ? j->conf->hosts[host].name :
	    "a host that is no longer configured";
}

/* --- Jobs come -------------------------------------------------------------- */

static struct jobs_settings *
print_settings(const struct conf *conf)
{
	struct jobs_settings *s = x_calloc(1, sizeof *s);

	s->text = conf_print_text(conf);
	memcpy(s->stamp, conf->stamp, sizeof s->stamp);
	s->refs = 1;
	return s;
}

void
jobs_drop_settings(struct jobs_settings **s)
{
	if (*s != NULL && --(*s)->refs == 0) {
		x_free((*s)->text);
		x_free(*s);
	}
	*s = NULL;
}

static struct jobs_settings *
share_settings(struct jobs *j)
{
	if (j->settings != NULL && strcmp(j->settings->stamp, j->conf->stamp) != 0)
		jobs_drop_settings(&j->settings);
	if (j->settings == NULL)
		j->settings = print_settings(j->conf);
	j->settings->refs++;
	return j->settings;
}

void
jobs_keep_settings(struct jobs *j, uint64_t id, const struct conf *conf)
{
	struct jobs_node *n = jobs_node_find(j, id);

	if (n == NULL)
		return;
	jobs_drop_settings(&n->settings);
	n->settings = print_settings(conf);
}

static struct jobs_node *
add(struct jobs *j, struct job *job, struct mono now)
{
	struct jobs_node *n = x_calloc(1, sizeof *n);

	n->job = job;
	n->made = now;
	n->write_at = MONO_NEVER;
	n->runs = x_calloc(job->nsteps, sizeof *n->runs);
	for (size_t i = 0; i < job->nsteps; i++) {
		struct jobs_run *r = &n->runs[i];

		if (n->settings == NULL && request_runs_task(&job->steps[i].plan.req))
			n->settings = share_settings(j);
		r->vain = r->held_at = r->stopped_at = r->write_at = MONO_NEVER;
		r->pause_ms = JOBS_PAUSE_MS;
		progress_init(&r->said);
		job->steps[i].since = now;
		job->steps[i].deadline = MONO_NEVER;
	}
	job->id = j->next_id++;
	*X_APPEND(j->v, j->n, j->cap) = n;
	j->generation++;
	return n;
}

/* An adopted job is not judged again: it was, or it is older than this rule. */
static int
check_risks(const struct plan *p, struct err *err)
{
	const unsigned open = p->n > 0 ? risks_open(&p->risks) : 0;

	for (enum risk kind = 0; kind < RISK_KINDS; kind++)
		if ((open & RISK_BIT(kind)) != 0)
			return err_set(err, ERR_REFUSED,
			    "nobody has accepted this risk: %.*s",
			    (int)strcspn(p->risks.why[kind], "\n"),
			    p->risks.why[kind]);
	return task_check_harm(p, err);
}

uint64_t
jobs_add(struct jobs *j, const struct plan *p, const char *operator,
    struct mono now, int64_t wall_ms)
{
	char key[KEY_MAX + 24];
	struct jobs_node *n;
	struct err err;

	snprintf(key, sizeof key, "%s-%llu", j->key,
	    (unsigned long long)j->next_id);
	n = add(j, job_new(key, p, operator, wall_ms), now);
	jobs_date_backups(n->job);
	n->job->state = JOB_NOTING;
	if (check_risks(p, &err) != 0)
		jobs_refuse(j, n, err.msg, now);
	else
		jobs_write(j, n, 0, RECORD_JOB);
	return n->job->id;
}

/* That moment of the clock on the wall, which may have been put back since. */
static struct mono
moment(int64_t then_ms, struct mono now, int64_t wall_ms)
{
	return then_ms < wall_ms ? mono_add_ms(now, then_ms - wall_ms) : now;
}

/* What had begun is asked for; what nobody could tell then is looked at on. */
static void
adopt_step(struct jobs_at *a, struct mono now, int64_t wall_ms)
{
	struct jobs_run *r = a->r;

	r->began_at = r->ended_at = r->over_at = r->again = now;
	r->new_since = a->s->began_ms == 0 ? now :
	    moment(a->s->began_ms, now, wall_ms);
	r->replay = true;
	if (a->s->state == STEP_UNKNOWN) {
		r->looking = true;
		r->ended = a->s->status >= 0;
		r->open = !r->ended;
	}
	if (step_over(a->s)) {
		a->s->result = a->s->state;
		return;
	}
	a->s->result = STEP_WAITING;
	if (a->s->run_id[0] == '\0') {
		a->s->state = STEP_WAITING;
		return;
	}
	jobs_unheard(a, now);
	r->again = now;
}

static void
tell_paused(struct jobs *j, const struct jobs_node *n)
{
	char *text = x_asprintf("%s: paused, until you resume it",
	    n->job->title != NULL ? n->job->title : "job");

	jobs_tell(j, n, 0, NOTE_WARNING, text);
	x_free(text);
}

/* 0: there is none. */
static uint64_t
find_key(const struct jobs *j, const char *key)
{
	for (size_t i = 0; i < j->n; i++)
		if (strcmp(j->v[i]->job->key, key) == 0)
			return j->v[i]->job->id;
	return 0;
}

uint64_t
jobs_adopt(struct jobs *j, struct job *job, struct mono now,
    int64_t wall_ms)
{
	uint64_t known = find_key(j, job->key);
	struct jobs_node *n;

	if (known != 0) {
		job_free(job);
		return known;
	}
	n = add(j, job, now);
	n->made = moment(job->made_ms, now, wall_ms);
	job->state = job->state == JOB_PAUSED ? JOB_PAUSED : JOB_RUNNING;
	job->adopted = true;
	n->check_age = true;
	for (size_t i = 0; i < job->nsteps; i++) {
		struct jobs_at a = jobs_step_at(j, n, i);

		adopt_step(&a, now, wall_ms);
	}
	if (job->state == JOB_PAUSED)
		tell_paused(j, n);
	return job->id;
}

void
jobs_cancel(struct jobs *j, uint64_t id)
{
	struct jobs_node *n = jobs_node_find(j, id);

	if (n == NULL || job_over(n->job) || n->job->cancelling)
		return;
	n->job->cancelling = true;
	j->generation++;
}

void
jobs_cancel_for(struct jobs *j, uint64_t id, const char *operator)
{
	struct jobs_node *n = jobs_node_find(j, id);

	if (n != NULL && !job_over(n->job) && !n->job->cancelling)
		x_replace(&n->job->cancelled_by, operator);
	jobs_cancel(j, id);
}

bool
jobs_pause(struct jobs *j, uint64_t id, bool paused)
{
	struct jobs_node *n = jobs_node_find(j, id);

	if (n == NULL || n->job->cancelling ||
	    n->job->state != (paused ? JOB_RUNNING : JOB_PAUSED))
		return false;
	n->job->state = paused ? JOB_PAUSED : JOB_RUNNING;
	n->check_age = n->old = false; /* somebody wants it now */
	jobs_write(j, n, 0, RECORD_PAUSE);
	j->generation++;
	return true;
}

void
jobs_set_words(struct jobs *j, uint64_t id, size_t step, const char *text)
{
	struct jobs_node *n = jobs_node_find(j, id);

	if (n == NULL)
		return;
	x_replace(&n->job->steps[step].words, text);
	j->generation++;
}

/* --- Time passes ------------------------------------------------------------ */

static void
turn_step(struct jobs_at *a, const struct jobs_turn *t)
{
	jobs_off_end(a, t);
	switch (a->s->state) {
	case STEP_NOTING:
		jobs_turn_noting(a, t);
		break;
	case STEP_RUNNING:
		jobs_turn_running(a, t);
		break;
	case STEP_UNHEARD:
		jobs_turn_unheard(a, t);
		break;
	case STEP_SETTLING:
		jobs_turn_settling(a, t);
		break;
	case STEP_UNKNOWN:
		jobs_turn_unknown(a, t);
		break;
	case STEP_WAITING:
	case STEP_ENDING:
	case STEP_DONE:
	case STEP_FAILED:
	case STEP_SKIPPED:
	case STEP_STATES:
		break;
	}
	jobs_turn_ending(a, t);
	mono_lower(t->deadline, a->s->deadline);
}

/* One that went on until its console was gone is still expected to, however long ago
 * it was begun. When the clock was put back since, nobody can tell how old it is. */
static void
check_age(struct jobs_node *n, int64_t wall_ms)
{
	int64_t last = n->job->made_ms;

	for (size_t i = 0; i < n->job->nsteps; i++) {
		const struct job_step *s = &n->job->steps[i];

		last = s->began_ms > last ? s->began_ms : last;
		last = s->ended_ms > last ? s->ended_ms : last;
	}
	n->old = wall_ms - last > JOBS_OLD_MS || last - wall_ms > WALL_AHEAD_MS;
	n->check_age = false;
}

/* Somebody may run a guest with plain xl while its job is not looking. */
static void
watch_starts(struct jobs_node *n, const struct jobs_turn *t, bool slept)
{
	n->slept |= slept && n->job->state != JOB_NOTING;
	for (size_t i = 0; !job_over(n->job) && i < n->job->nsteps; i++) {
		struct job_step *s = &n->job->steps[i];
		const struct request *r = &s->plan.req;
		const struct vm *vm;

		if (s->began_ms == 0)
			s->unbegun = t->now;
		if (r->op != REQ_START || s->state == STEP_DONE)
			continue;
		vm = model_vm_alike(t->m, r->cluster, &r->uuid, r->name);
		if (slept || !model_host_live(t->m, r->host) ||
		    (vm != NULL && vm->ncopies > 0 &&
		    (s->began_ms == 0 || vm_main(vm)->ran)))
			s->doubted = t->now;
	}
}

/* Jobs that are over and owe nobody a word any more, the oldest first. */
static void
prune(struct jobs *j)
{
	size_t over = 0, kept = 0;

	for (size_t i = 0; i < j->n; i++)
		over += (size_t)job_over(j->v[i]->job);
	for (size_t i = 0; i < j->n; i++) {
		if (over > JOBS_KEPT && job_over(j->v[i]->job) &&
		    !jobs_has_effects(j, j->v[i])) {
			over--;
			free_node(j->v[i]);
			j->generation++;
		} else {
			j->v[kept++] = j->v[i];
		}
	}
	j->n = kept;
}

void
jobs_turn(struct jobs *j, const struct model *m, struct mono now,
    int64_t wall_ms, struct mono *deadline)
{
	struct jobs_turn t = { m, now, wall_ms, deadline, NULL };
	/* This process was stopped, or its machine slept. */
	int64_t slept_ms = mono_diff_ms(now, j->turned);

	j->turned = now;
	jobs_drop_settings(&j->settings);
	for (size_t k = 0; k < j->n; k++) {
		if (j->v[k]->check_age || slept_ms > JOBS_OLD_MS)
			check_age(j->v[k], wall_ms);
		watch_starts(j->v[k], &t, slept_ms > model_conf(m)->stale_ms);
	}
	/* What is under way first: it may make room for what waits. */
	for (int waiting = 0; waiting <= 1; waiting++) {
		if (waiting == 1 && j->n > 0)
			t.holders = jobs_holders_new(j);
		for (size_t k = 0; k < j->n; k++) {
			struct jobs_node *n = j->v[k];

			for (size_t i = 0; i < n->job->nsteps; i++) {
				struct jobs_at a = jobs_step_at(j, n, i);

				if (waiting == 0)
					turn_step(&a, &t);
				else if (a.s->state == STEP_WAITING &&
				    (n->job->state == JOB_RUNNING ||
				    n->job->state == JOB_PAUSED))
					jobs_turn_waiting(&a, &t);
			}
		}
	}
	jobs_holders_free(t.holders, j);
	t.holders = NULL;
	for (size_t k = 0; k < j->n; k++)
		jobs_turn_end(j, j->v[k], &t);
	prune(j);
}

/* --- Looking ---------------------------------------------------------------- */

size_t
jobs_count(const struct jobs *j)
{
	return j->n;
}

const struct job *
jobs_at(const struct jobs *j, size_t i)
{
	return j->v[i]->job;
}

const struct job *
jobs_find(const struct jobs *j, uint64_t id)
{
	const struct jobs_node *n = jobs_node_find(j, id);

	return n != NULL ? n->job : NULL;
}

const struct job *
jobs_of_vm(const struct jobs *j, uint32_t cluster, const struct uuid *uuid,
    const char *name, size_t *step)
{
	const struct job *waiting = NULL;
	char *own = x_strdup(name);
	const struct request vm = { .cluster = cluster, .uuid = *uuid,
		.name = own };

	for (size_t k = 0; k < j->n; k++) {
		const struct job *job = j->v[k]->job;

		for (size_t i = 0; i < job->nsteps; i++) {
			const struct job_step *s = &job->steps[i];

			if (job_over(job) || step_over(s) ||
			    !jobs_same_vm(&s->plan.req, &vm))
				continue;
			if (waiting == NULL || jobs_step_active(s)) {
				waiting = job;
				*step = i;
			}
			if (jobs_step_active(s))
				goto out;
		}
	}
out:
	x_free(own);
	return waiting;
}

bool
jobs_is_running(const struct jobs *j, size_t i)
{
	return !job_over(j->v[i]->job) && !jobs_all_rests(j->v[i]);
}

size_t
jobs_running(const struct jobs *j)
{
	size_t n = 0;

	for (size_t i = 0; i < j->n; i++)
		n += jobs_is_running(j, i);
	return n;
}

uint64_t
jobs_generation(const struct jobs *j)
{
	return j->generation;
}
