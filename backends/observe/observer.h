#ifndef BACKENDS_OBSERVER_H
#define BACKENDS_OBSERVER_H

#include "backends/os/transport.h"
#include "core/xen/defs.h"
#include "core/model/event.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"

/* An observer turns one host's answers over a transport into observations.
 * There are two, and both must say the same of the same host: agentobs.c (the
 * stream of xendeck-agent) and shellobs.c (xl, xentop, xenstore-watch in one
 * long-lived remote shell). */

enum observer_fault {
	OBSERVER_ABSENT,  /* no agent there, or one it cannot use: try shell */
	OBSERVER_UNHEARD, /* no word from it at all: there or not, try shell */
	OBSERVER_DENIED,  /* not root, no sudo, no xl: asks for the operator */
	OBSERVER_BROKEN,  /* ended, garbage, endless frame: reconnect */
	OBSERVER_SILENT,  /* no sign of life for too long: reconnect */
	OBSERVER_NO_XEN,  /* the host runs without the hypervisor: reconnect */
};

struct observer_cb {
	/* o is borrowed for the call; looked: as in struct event. */
	void (*obs)(void *arg, const struct obs *o, struct mono looked);
	/* All definitions that the host has now; borrowed. */
	void (*defs)(void *arg, const struct def_file *files, size_t n,
	    const char *note);
	/* Something the operator should see beside the host, e.g. "xentop not
	 * there: no network figures"; NULL takes it back. */
	void (*note)(void *arg, const char *text);
	/* Nothing more will come; only free may be called, and not from inside
	 * this callback. */
	void (*failed)(void *arg, enum observer_fault fault, const char *why);
	/* To ask: text as it came, or NULL and why there is none. Borrowed. */
	void (*answer)(void *arg, enum backend_ask what, const char *text,
	    size_t n, const char *error);
};

/* What a shell command needs differently from a console. */
struct observer_terms {
	bool brief;          /* nobody reads exact CPU metrics or the topology */
	int64_t patience_ms; /* a slow host gets this long for each step; or 0 */
	/* Nothing waits for metrics or for a domain, so that only news bring a
	 * list sooner than this; or 0. */
	int64_t calm_ms;
	/* Storage steps will follow, and look for logins in this directory; or
	 * "". */
	char logins[32];
};

struct observer;

struct observer_ops {
	const char *name; /* "agent", "shell" */
	/* The transport is up and stays so; refresh_ms is how often figures
	 * are wanted. Never NULL. */
	struct observer *(*open)(struct transport *t,
	    const struct conf_host *host, int refresh_ms,
	    const struct observer_cb *cb, void *arg, struct mono now);
	/* Lowers *deadline to when tick is wanted. */
	void (*deadline)(struct observer *o, struct mono *deadline);
	/* Called after the transport's postpoll, and at the deadline. All
	 * callbacks come from here or from the transport's postpoll. */
	void (*tick)(struct observer *o, struct mono now);
	/* Wants a text; that no answer comes is the caller's to notice. */
	void (*ask)(struct observer *o, enum backend_ask what);
	/* Wants an observation soon that is made after this. */
	void (*look)(struct observer *o);
	/* The step that its first full report (metrics and definitions) waits
	 * for, and since when; NULL if none is under way. Every step has a time
	 * limit. May be NULL. */
	const char *(*awaited)(const struct observer *o, struct mono *since);
	void (*free)(struct observer *o); /* closes its channels */
};

struct observer {
	const struct observer_ops *ops;
	struct observer_terms terms; /* may be set before the first tick */
};

extern const struct observer_ops observer_agent;
extern const struct observer_ops observer_shell;
extern const struct observer_ops observer_server; /* of a host without Xen */

#endif
