/* What came of a job about many VMs, in numbers: each VM counts once, by the
 * worst that happened to it, else by what was done with it. And, by name, those that
 * are off because of it. */
#include <stdio.h>
#include <string.h>

#include "core/commands/command.h"
#include "core/planner/goal.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"
#include "core/planner/reorg.h"
#include "core/base/words.h"

enum fate { MIGRATED, RESTARTED, STARTED, STOPPED, FAILED, UNKNOWN, GIVEN_UP,
	FATES };

/* FATES: an earlier step was about it already, or nothing was done with any. */
static enum fate
fate_of(const struct job *job, size_t step)
{
	const struct request *vm = &job->steps[step].plan.req;
	bool did[REQ_OPS] = { false }, failed = false, unknown = false;
	bool skipped = false;

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (!jobs_same_vm(&s->plan.req, vm) || !step_counts(s))
			continue;
		if (i < step)
			return FATES;
		failed |= s->state == STEP_FAILED;
		unknown |= s->state == STEP_UNKNOWN;
		skipped |= s->state == STEP_SKIPPED;
		did[s->plan.req.op] |= s->state == STEP_DONE;
	}
	return unknown ? UNKNOWN : failed ? FAILED : skipped ? GIVEN_UP :
	    did[REQ_MIGRATE] ? MIGRATED : did[REQ_START] ?
	    did[REQ_SHUTDOWN] ? RESTARTED : STARTED :
	    did[REQ_SHUTDOWN] ? STOPPED : FATES;
}

/* "2 failed (db1 and web1)": the outcome tells of one alone what went wrong. */
static size_t
put_fate(char *out, size_t size, enum fate fate, const struct words_list *vms,
    bool first)
{
	static const char *const words[FATES] = { "migrated", "restarted",
		"started", "stopped", "failed", "unknown", "abandoned" };
	size_t n = (size_t)snprintf(out, size, "%zu %s%s", vms->n, !first ? "" :
	    vms->n == 1 ? "VM " : "VMs ", words[fate]);
	char names[200];

	if (vms->n > 1 && (fate == FAILED || fate == UNKNOWN) && n < size) {
		words_text(names, sizeof names, vms);
		n += (size_t)snprintf(out + n, size - n, " (%s)", names);
	}
	return n;
}

void
job_sum(char *out, size_t size, const struct job *job)
{
	char took[REORG_TIME], expected[REORG_TIME];
	struct words_list vms[FATES + 1] = { { .n = 0 } };
	size_t kinds = 0, told = 0, n = 0;

	out[0] = '\0';
	if (job->expected_ms <= 0)
		return;
	for (size_t i = 0; i < job->nsteps; i++) /* a wait is for several VMs */
		if (job->steps[i].plan.req.name != NULL &&
		    step_counts(&job->steps[i]))
			words_list_add(&vms[fate_of(job, i)],
			    job->steps[i].plan.req.name);
	for (size_t i = 0; i < FATES; i++)
		kinds += vms[i].n > 0;
	for (enum fate i = 0; i < FATES && n < size; i++)
		if (vms[i].n > 0) {
			n += (size_t)snprintf(out + n, size - n, "%s",
			    words_between(told, kinds));
			if (n < size)
				n += put_fate(out + n, size - n, i, &vms[i],
				    told == 0);
			told++;
		}
	if (kinds > 0 && n < size)
		snprintf(out + n, size - n, " in %s, about %s expected",
		    reorg_time_text(took, job->ended_ms - job->made_ms),
		    reorg_time_text(expected, job->expected_ms));
}

void
job_emptied(char *out, size_t size, const struct job *job,
    const struct model *m)
{
	const struct goal *g = job->goal;
	char names[400];

	out[0] = '\0';
	if (job->state != JOB_DONE || job->partly || g == NULL ||
	    g->kind != REORG_EVACUATE)
		return;
	for (size_t i = 0; i < g->n; i++) {
		uint32_t host = conf_find_host(model_conf(m), g->names[i]);

		if (host == CONF_NO_HOST || model_host(m, host)->ncopies > 0)
			return;
	}
	goal_names(names, sizeof names, g);
	snprintf(out, size, "%s %s empty", names, g->n == 1 ? "is" : "are");
}

static bool
is_off(const struct model *m, const struct request *r)
{
	const struct vm *vm = model_vm_alike(m, r->cluster, &r->uuid, r->name);

	return vm == NULL || vm->ncopies == 0 || vm->state == VM_SHUTDOWN;
}

/* Whether a job of its own makes up for that start after a cancel. */
static bool
follows_cancel(const struct job *job, size_t start)
{
	for (size_t i = 0; i < start; i++)
		if (job->steps[i].plan.req.op == REQ_SHUTDOWN &&
		    outage_start(job, i) == start)
			return outage_survives_cancel(job, i);
	return false;
}

static bool
is_left_off(const struct job *job, size_t step, const struct model *m)
{
	const struct job_step *s = &job->steps[step];
	bool over = job_over(job);

	return s->plan.req.op == REQ_START &&
	    s->state == (over ? STEP_SKIPPED : STEP_WAITING) &&
	    jobs_has_shut_down(job, step, !over) &&
	    !((!over || job->cancelling) && follows_cancel(job, step)) &&
	    (!over || is_off(m, &s->plan.req));
}

size_t
job_left_off(char *names, size_t size, const struct job *job,
    const struct model *m)
{
	struct words_list off = { .n = 0 };

	for (size_t i = 0; i < job->nsteps; i++)
		if (is_left_off(job, i, m))
			words_list_add(&off, job->steps[i].plan.req.name);
	words_text(names, size, &off);
	return off.n;
}

bool
step_killed(const struct job_step *s)
{
	return s->plan.req.op == REQ_SHUTDOWN && s->words != NULL &&
	    strstr(s->words, COMMAND_KILLED) != NULL;
}

size_t
job_killed(char *names, size_t size, const struct job *job)
{
	struct words_list killed = { .n = 0 };

	for (size_t i = 0; i < job->nsteps; i++)
		if (step_killed(&job->steps[i]))
			words_list_add(&killed, job->steps[i].plan.req.name);
	words_text(names, size, &killed);
	return killed.n;
}

/* A plan is about one. */
static bool
is_in_cluster(const struct job *job, uint32_t cluster)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->name != NULL)
			return r->cluster == cluster;
	}
	return false;
}

const struct job *
goal_job(const struct jobs *j, const struct goal *g, uint32_t cluster)
{
	for (size_t i = 0; j != NULL && i < jobs_count(j); i++) {
		const struct job *job = jobs_at(j, i);

		if (!job_over(job) && job->goal != NULL &&
		    goal_meets(job->goal, g) && is_in_cluster(job, cluster))
			return job;
	}
	return NULL;
}
