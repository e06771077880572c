#ifndef XENDECK_NOTIFY_H
#define XENDECK_NOTIFY_H

#include "core/alarms/urgency.h"
#include "core/base/weburl.h"
#include "core/monitor/checkrun.h"

/* The event and the kind of the weekly report. */
#define NOTIFY_REPORT "report"

/* The facts of a notification, as clean text; "" where there is none. */
struct notification {
	const char *event; /* alarm, recovery, ended, test or report */
	const char *level, *kind, *cluster, *subject, *host, *check, *item,
	    *text;
	int64_t wall_ms; /* of the event; its delivery may be much later */
	/* For people. Each may be NULL; text stands in for the first two. */
	const char *title; /* the event in few words, without the cluster */
	const char *body;  /* lines of sentences, the most important first */
	const char *next;  /* what to do */
	enum urgency urgency;
	bool is_state; /* of the whole cluster: it outdates all before it */
	const char *address; /* for SMTP; NULL: all of the action's */
};

enum { NOTIFY_MS = 120000 /* for one try */, NOTIFY_ADDRESS = 512 };

/* host: that sends it, or "". The texts are borrowed. */
struct notification
notify_test(const struct conf *conf, const char *host, int64_t wall_ms);

/* Where an action's messages go, without a secret. It may return site. */
const char *
notify_target(char site[WEBURL_SITE], const struct conf_reaction *r);

/* Copies the list's first address, and returns the rest. */
const char *notify_next_address(char out[NOTIFY_ADDRESS], const char *list);
/* Whether a try that failed with this output must not be repeated. */
bool notify_is_refusal(const struct conf_reaction *r, const char *output);

/* One try, for mail, webhook and script. */
struct checkrun *
notify_new_run(const struct conf_reaction *r, const struct notification *n);
/* One call of the heartbeat's URL. */
struct checkrun *notify_new_heartbeat(const char *url);

#endif
