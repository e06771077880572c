/* Whether what a host shows was looked at after a certain moment: what arrives
 * later may have been on its way for long. Where it was not, the host is asked to
 * look at once; one look is good for all that happened before it was asked for. */
#include "core/jobs/jobs_priv.h"

enum {
	/* Of a host that cannot say when it looked (an old agent): hardly any
	 * observation is on its way for so long. */
	SURE_AT_LAST_MS = 15 * 1000,
	LOST_MS = 5000, /* a question without an answer */
};

bool
jobs_looked(const struct model *m, uint32_t host, struct mono since)
{
	const struct host *h;

	if (!jobs_host_live(m, host))
		return false;
	h = model_host(m, host);
	return h->looked.ns != MONO_ZERO.ns ? mono_before(since, h->looked) :
	    mono_before(mono_add_ms(since, SURE_AT_LAST_MS), h->last);
}

bool
jobs_look(struct jobs_at *a, const struct jobs_turn *t, uint32_t host,
    struct mono since)
{
	struct mono *asked;

	if (jobs_looked(t->m, host, since))
		return true;
	if (host >= a->j->conf->nhosts)
		return false;
	asked = &a->j->asked[host];
	if (mono_before(*asked, since) ||
	    mono_reached(mono_add_ms(*asked, LOST_MS), t->now)) {
		*asked = t->now;
		jobs_ask_look(a, host);
	}
	mono_lower(t->deadline, mono_add_ms(*asked, LOST_MS));
	return false;
}
