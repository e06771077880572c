/* Doctor's rule that "ok" needs evidence from every host. The checks pass over
 * a host that has not answered, so the other hosts' answers would stand for
 * all. */
#include "core/doctor/doctor.h"
#include "core/model/inventory.h"
#include "core/model/unread.h"

enum evidence {
	NEEDS_LINK = 1 << 0,
	NEEDS_REPORT = 1 << 1, /* its guest files, set-up and health */
	NEEDS_PROBES = 1 << 2,
	NEEDS_LISTING = 1 << 3,
	NEEDS_CLOCK = 1 << 4,
	NEEDS_MEMORY = 1 << 5,
	NEEDS_HEALTH = 1 << 6, /* an answer to each health query */
};

/* A switch, so that the compiler asks for the evidence of a new topic. */
static unsigned
needs_of(enum topic topic)
{
	switch (topic) {
	case TOPIC_SUDO:
	case TOPIC_AGENT:
	case TOPIC_TRUST: return NEEDS_LINK;
	case TOPIC_CLOCK: return NEEDS_CLOCK;
	case TOPIC_BALLOON:
	case TOPIC_CAPACITY: return NEEDS_REPORT | NEEDS_MEMORY;
	case TOPIC_XENDOMAINS:
	case TOPIC_DEFINITIONS:
	case TOPIC_BACKUPS: return NEEDS_REPORT;
	case TOPIC_ALARMS: return NEEDS_REPORT | NEEDS_HEALTH;
	case TOPIC_BRIDGES: return NEEDS_REPORT | NEEDS_PROBES;
	case TOPIC_STORAGE: return NEEDS_REPORT | NEEDS_PROBES | NEEDS_LISTING;
	case TOPIC_LEFTOVERS: return NEEDS_REPORT | NEEDS_LISTING;
	case TOPIC_TOOLS: return NEEDS_PROBES;
	case TOPIC_SSH:
	case TOPIC_FENCING:
	case TOPIC_GUARD:
	case TOPIC_LIBGUESTFS:
	case TOPIC_COUNT: break;
	}
	return 0;
}

static bool
is_listed(const struct inventory *inv, uint32_t host)
{
	for (size_t i = 0; i < inv->nunlisted; i++)
		if (inv->unlisted[i].host == host)
			return false;
	return inv->known && inv->host_error[host] == NULL;
}

/* What the host has failed to give, after its name; or NULL. */
static const char *
lack_of(const struct doctor *d, const struct host *h, unsigned needs)
{
	if (needs != 0 && h->health != HOST_LIVE)
		return "is not connected";
	if ((needs & NEEDS_REPORT) != 0 && !unread_is_none(d->m, h->id))
		return "has not sent all its guest files";
	if ((needs & NEEDS_PROBES) != 0 &&
	    probes_find(d->probes, h->id, PROBE_CPU, "-") == NULL)
		return "did not run the test script";
	if ((needs & NEEDS_LISTING) != 0 &&
	    !is_listed(inventory_of(d->m), h->id))
		return "has not listed all its storage";
	if ((needs & NEEDS_CLOCK) != 0 && h->clock_ms < 0)
		return "has not reported its time";
	if ((needs & NEEDS_MEMORY) != 0 && h->facts.mem_kb <= 0)
		return "has not answered xl info";
	if ((needs & NEEDS_HEALTH) != 0 &&
	    hostsetup_get(model_setup(d->m, h->id), "late", NULL) != NULL)
		return "has not answered a health query";
	return NULL;
}

/* One finding for a topic will do, and none beside a worse one. */
static void
check_topic(struct doctor *d, enum topic topic, const struct host *h)
{
	const struct fault unchecked = {
		topic, GRADE_UNKNOWN,
		h->health != HOST_LIVE ?
		    "Run doctor again when %s is connected." :
		    "See `xendeck status`. For a slow host, add --timeout 5m."
	};
	unsigned needs = needs_of(topic);
	const char *lack;

	if (conf_is_server(model_conf(d->m), h->id))
		needs &= NEEDS_LISTING;
	if (d->found.worst[topic] >= GRADE_UNKNOWN ||
	    (d->found.worst[topic] == GRADE_SKIPPED && h->health != HOST_LIVE))
		return;
	if ((lack = lack_of(d, h, needs)) != NULL)
		findings_check(&d->found, true, &unchecked, h->name, "%s %s.",
		    h->name, lack);
}

void
doctor_evidence(struct doctor *d)
{
	static const struct fault unread = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"Make that path readable on %s. `xendeck health` shows its "
		"shares." };
	struct err why;

	FOR_EACH_HOST (h, d->m) {
		if (h->health == HOST_LIVE &&
		    unread_check(d->m, h->id, &why) != 0)
			findings_check(&d->found, true, &unread, h->name, "%s.",
			    why.msg);
		for (enum topic topic = 0; topic < TOPIC_COUNT; topic++)
			check_topic(d, topic, h);
	}
}
