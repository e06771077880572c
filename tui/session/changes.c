/* A step's difference is made at its intent, while the old text is still known,
 * and counts only once the step is done. */
#include "tui/session/changes.h"

#include <string.h>

#include "backends/config/confwrite.h"
#include "core/base/mem.h"
#include "core/doctor/redact_change.h"
#include "core/jobs/jobs_words.h"

struct changes_step {
	const struct job_step *step; /* only to compare */
	char *difference;            /* or NULL */
};

static char *
of_settings(const struct request *r, const struct conf *conf)
{
	struct confdraft d;
	struct err err;
	char *text = NULL;

	if (confwrite_draft(&d, conf, conf->stamp, r->body, &err) == 0)
		text = redact_change_of_settings(&d.doc);
	confwrite_free(&d);
	return text;
}

static char *
of_def(const struct request *r, const struct model *m)
{
	const struct def_file file = { r->arg, r->body, strlen(r->body), -1 };
	const struct defs *known = model_defs(m, r->host), *read;
	const struct def *was =
	    known != NULL ? defs_at_path(known, r->arg) : NULL;
	char *text;

	if (was == NULL)
		return NULL;
	read = defs_read(NULL, &file, 1, NULL);
	text = read->n == 1 ? redact_change_of_def(was, read->v[0]) : NULL;
	defs_unref(read);
	return text;
}

/* Removes the step, and returns its difference, to be freed. */
static char *
take(struct changes *c, const struct job_step *step)
{
	for (size_t i = 0; i < c->n; i++)
		if (c->v[i].step == step) {
			char *difference = c->v[i].difference;

			c->v[i] = c->v[--c->n];
			return difference;
		}
	return NULL;
}

void
changes_record(struct changes *c, const struct job_effect *e, struct jobs *jobs,
    const struct model *m)
{
	const struct job_step *s;
	const struct request *r;
	char *difference;

	if (e->record != RECORD_INTENT && e->record != RECORD_OUTCOME)
		return;
	s = &e->job->steps[e->step];
	r = &s->plan.req;
	if ((r->op != REQ_CONFIGURE && r->op != REQ_DEF_WRITE) ||
	    r->body == NULL)
		return;
	difference = take(c, s);
	if (e->record == RECORD_INTENT)
		*X_APPEND(c->v, c->n, c->cap) = (struct changes_step){ s,
			r->op == REQ_CONFIGURE ? of_settings(r, model_conf(m)) :
						 of_def(r, m) };
	else if (difference != NULL && s->result == STEP_DONE)
		jobs_set_words(jobs, e->job->id, e->step, difference);
	x_free(difference);
}

void
changes_free(struct changes *c)
{
	for (size_t i = 0; i < c->n; i++)
		x_free(c->v[i].difference);
	x_free(c->v);
}
