/* The accounts, and their way to the hosts. An account exists while its job
 * runs here, or until a host has its last version. A host refuses an earlier
 * version than its own, so processes need no other agreement. */
#include "core/jobs/debtor.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/jobs/debtor_priv.h"

enum { TAKE_AGAIN_MS = 10000 }; /* the hosts have reported again by then */

#define FOR_EACH_FILE(f, a)                                                    \
	for (struct debtfile *f = (a)->files; f < (a)->files + DEBTOR_FILES;   \
	     f++)

static enum jobs_gate_answer
ask_gate(void *arg, const struct job *job, size_t step, struct mono now,
    struct err *err)
{
	if (debtor_others_hold(arg, job, step, now))
		return JOBS_GATE_WAIT;
	return debtor_own_gate(arg, job, step, now, err);
}

struct debtor *
debtor_new(struct model *m, struct jobs *jobs, const struct runners *runners,
    const char *key, const struct notice_sink *notices)
{
	struct debtor *k = x_calloc(1, sizeof *k);

	*k = (struct debtor){ m, jobs, runners, key, .notices = *notices };
	jobs_set_gate(jobs, (struct jobs_gate){ ask_gate, k });
	return k;
}

/* The model keeps its last version for some more seconds. */
static void
close_account(struct debtor *k, size_t i)
{
	struct account *a = k->v[i];

	if (a->x.is_ours) {
		a->x.is_ours = false;
		debtindex_note(k->m, &a->x);
	}
	arena_free(&a->x.mem);
	x_free(a);
	k->v[i] = k->v[--k->n];
}

void
debtor_free(struct debtor *k)
{
	if (k == NULL)
		return;
	while (k->n > 0)
		close_account(k, 0);
	x_free(k->v);
	x_free(k);
}

/* --- Accounts --- */

struct account *
debtor_find(const struct debtor *k, const char *id)
{
	for (size_t i = 0; i < k->n; i++)
		if (strcmp(k->v[i]->x.d.id, id) == 0)
			return k->v[i];
	return NULL;
}

static struct debtfile
file_on(const struct debtor *k, const struct hostdebt *x, const char *name)
{
	const uint32_t host = debtindex_host(k->m, x, name);
	const struct hostdebt *there =
	    host != MODEL_NONE ? debtindex_on(k->m, x->d.id, host) : NULL;

	return (struct debtfile){ host,
		.has = there != NULL ? debt_version(&there->d) : -1 };
}

struct account *
debtor_open(struct debtor *k, const struct hostdebt *x)
{
	struct account *a = x_calloc(1, sizeof *a);

	a->x = (struct hostdebt){ x->cluster, .holder = MODEL_NONE };
	a->x.d = debt_copy(&x->d, &a->x.mem);
	a->files[DEBTOR_HOST] = file_on(k, x, x->d.host);
	a->files[DEBTOR_WITNESS] = file_on(k, x, x->d.witness);
	k->v = x_grow(k->v, k->n, &k->cap, sizeof(struct account *));
	k->v[k->n++] = a;
	return a;
}

void
debtor_revise(struct debtor *k, struct account *a, struct debt d)
{
	struct arena mem = { NULL };

	d.serial = a->x.d.serial + 1;
	a->x.d = debt_copy(&d, &mem);
	arena_free(&a->x.mem);
	a->x.mem = mem;
	debtindex_note(k->m, &a->x);
}

bool
debtor_has_lost(const struct debtor *k, const struct job *job)
{
	for (size_t i = 0; i < k->n; i++)
		if (k->v[i]->is_lost && strcmp(k->v[i]->x.d.job, job->key) == 0)
			return true;
	return false;
}

/* --- What happens --- */

void
debtor_record(struct debtor *k, const struct job_effect *e)
{
	if (e->record == RECORD_OUTCOME)
		debtor_others_record(k, e);
	debtor_own_record(k, e);
}

bool
debtor_news(struct debtor *k, const struct run_news *n, struct mono now)
{
	for (size_t i = 0; i < k->n; i++)
		FOR_EACH_FILE(f, k->v[i])
	if (debtfile_news(f, k->runners, n, now))
		return true;
	return false;
}

/* --- Writing --- */

static bool
is_writing(const struct debtor *k, const struct debtfile *f)
{
	return f->run[0] != '\0' && !f->has_failed &&
	    model_host_live(k->m, f->host);
}

bool
debtor_is_writing(const struct debtor *k)
{
	for (size_t i = 0; i < k->n; i++)
		FOR_EACH_FILE(f, k->v[i])
	if (is_writing(k, f))
		return true;
	return false;
}

static void
send(struct debtor *k, const struct account *a, struct debtfile *f,
    enum debtfile_how how, struct mono now)
{
	char run[RUN_ID_MAX + 1];

	snprintf(run, sizeof run, "%s-d%" PRIu64, k->key, ++k->runs);
	debtfile_send(f, k->runners, run, how, &a->x.d, now);
}

static bool
is_away(const struct debtor *k, const struct debtfile *f)
{
	return f->host != MODEL_NONE && !f->is_forbidden &&
	    !model_host_live(k->m, f->host);
}

/* Whether that host may still have an unpaid version of the paid debt. */
static bool
may_be_unpaid(const struct account *a, const struct debtfile *f)
{
	return f->host != MODEL_NONE && !f->is_refused && !f->is_removed &&
	    f->has < debt_version(&a->x.d) && !(f->is_forbidden && f->has < 0);
}

/* Whether the file is to be removed. One host keeps a paid debt as long as the
 * other may bring an unpaid one back. A full disk allows only a removal. */
static bool
is_spare(const struct debtor *k, const struct account *a,
    const struct debtfile *f)
{
	const struct debtfile *other =
	    &a->files[f == &a->files[DEBTOR_HOST] ? DEBTOR_WITNESS :
						    DEBTOR_HOST];

	return a->x.d.state == DEBT_PAID &&
	    (!may_be_unpaid(a, other) ||
		(f->has_failed && may_be_unpaid(a, f) && !is_away(k, other)));
}

/* Returns whether a host has the last version, and no other is still to answer;
 * or no host ever will. */
static bool
write_files(struct debtor *k, struct account *a, struct mono now,
    struct mono *deadline)
{
	bool any = false, all = true, is_busy = false;

	FOR_EACH_FILE(f, a)
	{
		const bool removes = is_spare(k, a, f);

		if (f->host == MODEL_NONE || f->is_forbidden)
			continue;
		if (f->is_refused || f->is_removed ||
		    (f->has == debt_version(&a->x.d) && !removes)) {
			any = true;
			continue;
		}
		all = false;
		if (debtfile_turn(f, k->runners, now, deadline) &&
		    !is_away(k, f)) {
			send(k, a, f,
			    removes ? DEBTFILE_REMOVE : DEBTFILE_WRITE, now);
			mono_lower(deadline, now); /* the runners' next turn */
		}
		is_busy |= is_writing(k, f);
	}
	return all || (any && !is_busy);
}

/* Returns whether it has failed. */
static bool
take(struct debtor *k, struct account *a, struct mono now,
    struct mono *deadline)
{
	struct debtfile *f = a->taking;
	const bool is_idle = debtfile_turn(f, k->runners, now, deadline);

	if (f->has_failed) {
		k->take_at = mono_add_ms(now, TAKE_AGAIN_MS);
		return true;
	}
	if (f->has == debt_version(&a->x.d)) {
		a->taking = NULL;
		debtor_others_taken(k, a);
	} else if (is_idle) {
		send(k, a, f, DEBTFILE_TAKE, now);
		mono_lower(deadline, now);
	}
	return false;
}

/* Returns whether the account is of no more use. */
static bool
turn_account(struct debtor *k, struct account *a, struct mono now,
    struct mono *deadline)
{
	if (a->taking != NULL && take(k, a, now, deadline))
		return true;
	if (a->job != 0)
		debtor_own_turn(k, a, now, deadline);
	if (a->is_lost)
		return a->job == 0;
	if (a->taking != NULL || a->is_resumed)
		return false;
	return write_files(k, a, now, deadline) && a->job == 0;
}

void
debtor_turn(struct debtor *k, bool reviews, struct mono now,
    struct mono *deadline)
{
	if (reviews)
		debtor_others_review(k, now);
	for (size_t i = k->n; i-- > 0;)
		if (turn_account(k, k->v[i], now, deadline))
			close_account(k, i);
}
