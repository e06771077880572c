#ifndef CORE_PLAN_H
#define CORE_PLAN_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/commands/request.h"
#include "core/commands/risk.h"

/* A plan: steps in an order, each a request with why it is there and which
 * steps must be done before it. It is data; core/jobs/jobs.h carries it out, and a
 * dialog or --dry-run shows it. */

struct step {
	struct request req;
	char *why;        /* "to make room for db1"; or NULL */
	uint32_t *after;  /* indexes of earlier steps; all must be done */
	size_t nafter;
	uint32_t *behind; /* the same; all must be over, whatever came of them */
	size_t nbehind;
	int64_t ms;       /* about how long it takes; 0: nobody has said */
	/* These spare the planner of a later step the parsing. 0: unknown. */
	uint32_t pool_tag; /* of a task's volume.pool: task_pool_tag */
	int32_t vcpus;     /* of a new VM that it starts */
	/* A search backwards may skip so many steps before this one. 0 is always
	 * right. */
	uint32_t no_starts;   /* they are no REQ_START */
	uint32_t other_pools; /* they are no tasks, or have another pool_tag */
};

/* What is done to a host's maintenance mark before the first step; {0}: nothing. */
struct plan_mark {
	bool set, empty; /* empty: it is kept empty from then on; else not any more */
	uint32_t host;
};

struct goal;

struct plan {
	char *title;      /* "move web1 to beta" */
	struct goal *goal; /* that it is to reach; NULL: it is an action */
	struct step *steps;
	size_t n, cap;
	int64_t ms;       /* that it takes, an estimate; 0: none */
	bool partly;      /* its goal is not reached with that: the title says so */
	struct plan_mark mark;
	struct risks risks; /* no job has them, and so no journal */
	/* A file to create before the first step, and its text; or NULL. No job has
	 * them, and so no journal. */
	char *password_file, *password;
	uint64_t seed;    /* for the tokens of its tasks; set it before the first */
};

void plan_init(struct plan *p);
void plan_free(struct plan *p);
/* Takes back all steps but the first n. Its risks stay. */
void plan_cut(struct plan *p, size_t n);
void plan_copy(struct plan *to, const struct plan *from);

/* Adds a step that takes the request over; returns its index. It waits for
 * nothing yet. The pointer to it holds until the next is added. */
uint32_t plan_add(struct plan *p, struct request *r, const char *why);
void plan_after(struct plan *p, uint32_t step, uint32_t before);
void plan_behind(struct plan *p, uint32_t step, uint32_t before);
/* Adds the steps of part, which keep their order among themselves, and its risks.
 * It takes their requests over; the caller still frees part. */
void plan_append(struct plan *p, struct plan *part);
/* No later step begins unless the first n are all done. */
void plan_require(struct plan *p, size_t n);
/* Makes the last step, which waits for none, the first one and required. */
void plan_lead(struct plan *p);
/* Each step after first waits for the one before it. */
void plan_chain(struct plan *p, size_t first);

/* Behind a start or restore that is to run: where another host could have the
 * VM, too, it is made paused, and let run by a step of its own when none has.
 * Returns the step after which it runs. */
uint32_t plan_release(struct plan *p, uint32_t start, const struct conf *conf);

/* One step's command: "alpha: xl shutdown 12". */
int step_text(struct buf *out, const struct step *s, const struct conf *conf);

/* What would run, where, and after what: one line per command, as
 * command_text has it, but for scripts: "sh -c {script} NAME ...". -1 when out
 * is full. */
int plan_text(struct buf *out, const struct plan *p, const struct conf *conf);

/* Those scripts, each once, by their names. */
int plan_scripts(struct buf *out, const struct plan *p,
    const struct conf *conf);

/* The last REQ_START before step *at, to which it lowers *at; or NULL. */
const struct step *plan_previous_start(const struct plan *p, size_t *at);
/* The same for a task whose pool_tag is this one, or unknown. */
const struct step *plan_previous_in_pool(const struct plan *p, uint32_t tag,
    size_t *at);
/* Sets that of the last step. */
void plan_set_pool_tag(struct plan *p, uint32_t tag);

#endif
