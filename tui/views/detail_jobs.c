/* What this console does and did to a VM, in the details of it. */
#include <stdio.h>
#include <string.h>

#include "tui/views/jobsview.h"
#include "tui/term/text.h"
#include "tui/views/view.h"

enum { SHOWN = 5 };

static bool
has_step(const struct job *job, const struct vm *vm, const struct model *m)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job_is_about(&job->steps[i].plan.req, vm, m))
			return true;
	return false;
}

static void
put_job(struct doc *d, const struct frame *f, const struct job *job)
{
	char when[TEXT_MAX], state[64], text[600];

	text_when(when, job->made_ms, f->wall_ms);
	job_words(state, sizeof state, job);
	snprintf(text, sizeof text, "%s: %s", state,
	    job_over(job) && job->state != JOB_DONE && job->outcome != NULL ?
	    job->outcome : job->title);
	doc_fact(d, when, job->state == JOB_DONE ? STYLE_NORMAL :
	    job_style(job), text);
}

void
detail_jobs(struct doc *d, const struct frame *f, const struct vm *vm)
{
	size_t n = f->jobs != NULL && f->ui->time.mode == TIME_NOW ?
	    jobs_count(f->jobs) : 0;
	int shown = 0;

	for (size_t i = n; i-- > 0 && shown < SHOWN;) {
		const struct job *job = jobs_at(f->jobs, i);

		if (!has_step(job, vm, f->model))
			continue;
		if (shown++ == 0)
			doc_title(d, "Jobs, newest first");
		put_job(d, f, job);
	}
}
