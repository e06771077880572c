#ifndef BACKENDS_RUNCALL_H
#define BACKENDS_RUNCALL_H

#include <stdbool.h>

#include "backends/run/runnews.h"
#include "backends/run/runorder.h"
#include "backends/os/transport.h"

/* One channel on which a host gets an order, and what is known by it of the run.
 * After the order's last word its shell may stay for another one, which saves a
 * login shell and sudo. Not to be freed from a callback. */

struct runcall_cb {
	/* As struct run_news, but why does not name the host. After anything
	 * but RUN_STARTED the call is over. */
	void (*news)(void *arg, enum run_what what, int status,
	    const char *why);
	void (*output)(void *arg, const char *p, size_t n);
	/* The channel ended without a word or a status, as where the server
	 * allows no more of them. The call is over, and may be tried again.
	 * may_have_run: false if the server gave it no session. */
	void (*refused)(void *arg, bool may_have_run, const char *why);
};

struct runcall {
	const struct runcall_cb *cb;
	void *arg;
	const struct runorder *order;
	struct transport *t;
	struct channel *c;     /* NULL: not yet, or it is closed */
	bool more;             /* its input is open for further orders */
	bool idle;             /* the order is over, and the shell stays */
	bool reused;           /* the shell has had an order before */
	struct runnews news;
	struct buf said;       /* on stderr */
	bool heard;            /* any word */
	bool began;
	struct mono silent;    /* when it has been silent too long; zero: it spoke
	                        * since the last tick */
};

/* order is borrowed. */
void runcall_init(struct runcall *c, const struct runorder *order,
    const struct runcall_cb *cb, void *arg);
void runcall_free(struct runcall *c);

void runcall_begin(struct runcall *c, struct transport *t, struct mono now);
/* Whether its order is over, and its shell waits for another. */
bool runcall_is_idle(const struct runcall *c);
/* Begins with another order on an idle call, which then calls back with arg.
 * False: that order needs a new shell, and nothing has changed. */
bool runcall_reuse(struct runcall *c, const struct runorder *order, void *arg,
    struct mono now);
/* While it is not over: notices silence. */
void runcall_tick(struct runcall *c, struct mono now, struct mono *deadline);
/* Ends an idle shell. */
void runcall_close(struct runcall *c);
/* The transport is gone, and the channel with it. */
void runcall_lose(struct runcall *c);

#endif
