#ifndef BACKENDS_SIMPOST_H
#define BACKENDS_SIMPOST_H

#include <stddef.h>
#include <stdint.h>

#include "backends/sim/simlink.h"
#include "backends/sim/simworld.h"
#include "core/commands/runner.h"

/* Messages on their way between a console and simulated hosts, each due after
 * the link's latency, and in order. What is under way when a host is out of reach
 * arrives when it is back, as long as the connection lives; with a connection that
 * is lost, a command may be lost or may still get there, because that is what a
 * network does with bytes that nobody has acknowledged. */

enum simmsg_type {
	SIMMSG_START,
	SIMMSG_ATTACH,
	SIMMSG_CANCEL,
	SIMMSG_FORGET,
	SIMMSG_NEWS, /* the only one to the console */
};

/* All that it points to is its own. */
struct simmsg {
	enum simmsg_type type;
	uint32_t host;      /* simulated */
	uint32_t session;
	int64_t due, boot;
	char *id;
	char *boot_id;      /* start, attach: or NULL */
	char **argv, *input;
	struct run run;     /* start: made of these; `there` only tells whether */
	enum run_what what; /* news */
	int status;
	char *text;
	size_t n;
};

struct simpost {
	const struct simworld *w;
	const struct simlinks *l;
	struct simmsg **v; /* in the order in which they were sent */
	size_t n, cap;
	int64_t *last[2];  /* by host: the latest due, there and back */
};

void simpost_init(struct simpost *p, const struct simworld *w,
    const struct simlinks *l);
void simpost_free(struct simpost *p);

/* now: virtual ms. What else belongs to it can still be set. */
struct simmsg *simpost_send(struct simpost *p, enum simmsg_type type,
    uint32_t host, const char *id, int64_t now);
void simpost_send_run(struct simpost *p, uint32_t host, const struct run *run,
    int64_t now);
/* The next that arrives by now, to be freed with simmsg_free; or NULL. */
struct simmsg *simpost_take(struct simpost *p);
void simmsg_free(struct simmsg *m);
/* When one is due that is not yet. What waits for its host is to be looked at
 * whenever something happens there. */
int64_t simpost_next(const struct simpost *p);
/* Of that run nobody wants to hear what is under way. */
void simpost_drop_news(struct simpost *p, uint32_t host, const char *id);

#endif
