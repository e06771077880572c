/* Turns the journal's rows into jobs that the console's views can draw. */
#include "core/jobs/otherjobs.h"

#include "core/base/mem.h"
#include "core/base/str.h"

void
otherjobs_free(struct otherjobs *o)
{
	for (size_t i = 0; i < o->n; i++)
		job_free(o->v[i]);
	x_free(o->v);
}

const struct job *
otherjobs_find(const struct otherjobs *o, uint64_t id)
{
	for (size_t i = 0; i < o->n; i++)
		if (o->v[i]->id == id)
			return o->v[i];
	return NULL;
}

static bool
is_own(const struct jobs *own, const char *key)
{
	for (size_t i = 0; own != NULL && i < jobs_count(own); i++)
		if (str_same(jobs_at(own, i)->key, key))
			return true;
	return false;
}

static uint64_t
id_of(struct otherjobs *o, const char *key)
{
	for (size_t i = 0; i < o->n; i++)
		if (str_same(o->v[i]->key, key))
			return o->v[i]->id;
	return OTHERJOBS_ID + o->nknown++;
}

/* The journal has only intents and outcomes. */
static void
fill_states(struct job *job)
{
	if (job->state == JOB_NOTING)
		job->state = JOB_RUNNING;
	for (size_t i = 0; i < job->nsteps; i++) {
		struct job_step *s = &job->steps[i];

		if (!step_over(s) && s->run_id[0] != '\0')
			s->state = job_over(job) ? STEP_UNKNOWN : STEP_RUNNING;
		if (step_over(s))
			s->result = s->state;
	}
}

void
otherjobs_take(struct otherjobs *o, const struct ledger_job *rows, size_t n,
    const struct jobs *own, const struct conf *conf)
{
	struct job **v = x_calloc(n + 1, sizeof(struct job *));
	size_t count = 0;

	for (size_t i = 0; i < n; i++) {
		struct job *job = is_own(own, rows[i].key) ?
		    NULL :
		    ledger_to_job(&rows[i], conf, NULL);

		if (job == NULL)
			continue;
		job->id = id_of(o, job->key);
		job->adopted = false;
		fill_states(job);
		v[count++] = job;
	}
	otherjobs_free(o);
	o->v = v;
	o->n = count;
	o->generation++;
}
