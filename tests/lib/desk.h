#ifndef TESTS_LIB_DESK_H
#define TESTS_LIB_DESK_H

#include <stdbool.h>

#include "backends/sim/siminside.h"
#include "backends/sim/simproc.h"
#include "core/base/prng.h"
#include "core/jobs/jobs.h"
#include "core/model/model.h"
#include "tests/lib/deskjournal.h"
#include "tui/session/asking.h"

/* A console at simulated hosts: model, jobs, runner and journal, as the program
 * has them, in virtual time. Several may sit at the same hosts and know nothing
 * of each other: each but the first has links of its own. */

struct desk {
	const char *name;    /* begins the keys of its jobs */
	const struct conf *conf;
	struct backend *b;
	struct simlinks *links;
	bool own_links;
	struct simproc_ear ear; /* for their turns */
	struct event_sink sink;
	struct model *m;
	struct runners runners;
	struct asking asking;
	char key[24];
	/* Sees each record that goes to the journal; or NULL. */
	void (*on_write)(void *arg, const struct job_effect *e);
	void *arg;
	struct jobs *jobs;
	struct deskjournal *journal;
	struct prng *rng;    /* borrowed */
	struct mono now, full_until;
	bool was_full;       /* the journal: it may lack outcomes */
	bool is_prompt;      /* the journal: no write is delayed */
	bool verbose;
	int consoles;        /* so far */
};

int64_t desk_wall(struct mono now);

/* Two steps, for the backend wants to know where its events go: of the first
 * desk that is desk_sink. b: whose own links it uses; beside: it makes some. */
void desk_init(struct desk *d, const char *name, const struct conf *conf,
    struct prng *rng);
struct event_sink desk_sink(struct desk *d);
void desk_open(struct desk *d, struct backend *b, bool beside,
    struct mono start);
void desk_free(struct desk *d); /* before the backend */

/* The console is killed, and another one takes over what the journal has. */
void desk_crash(struct desk *d);

/* After the backend's turn; what is wanted then is done by desk_effects. */
void desk_turn(struct desk *d, struct mono now);
void desk_effects(struct desk *d);

void desk_say(const struct desk *d, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

#endif
