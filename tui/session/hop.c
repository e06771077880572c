/* Connects forwarded commands to backends/ha. */
#include "tui/session/hop.h"

#include "backends/ha/haforward.h"
#include "tui/session/hanode.h"

static enum haforward_pace
pace_of(const struct hop *h)
{
	if (h->is_urgent)
		return HAFORWARD_URGENT;
	return h->is_brisk ? HAFORWARD_BRISK : HAFORWARD_PATIENT;
}

int
hop_find(struct hop *h, struct err *err)
{
	h->host = conf_self(h->conf);
	h->has_guard = h->host != CONF_NO_HOST && hanode_runs_guard();
	if (!h->has_guard)
		h->host =
		    haforward_find(h->conf, pace_of(h), &h->has_guard, err);
	return h->host != CONF_NO_HOST ? 0 : -1;
}

int
hop_run(const struct hop *h, const char *const *words, bool reads,
    struct err *err)
{
	return haforward_run(h->conf, h->host, words, reads, pace_of(h), err);
}
