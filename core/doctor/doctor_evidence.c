/* Doctor's rule that "ok" needs evidence from every host. The checks pass over
 * a host that has not answered, so the other hosts' answers would stand for
 * all. */
#include "core/doctor/doctor.h"
#include "core/model/hoststate.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/model/unread.h"
#include "core/pools/pool.h"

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
		return hostoff_is(d->m, h) ? "is off" : "is not connected";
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

unsigned
doctor_wants(const struct model *m)
{
	bool has_backups = model_conf(m)->nbackups > 0 ||
	    notice_next(m, NOTICE_BACKUP, NULL) != NULL;

	return WANT_POOLS | (has_backups ? WANT_STORE_CHECK : 0);
}

/* The journal's word on backups counts only while their stores answer. */
static void
check_own_folders(struct doctor *d)
{
	static const struct fault store = { TOPIC_BACKUPS, GRADE_PROBLEM,
		"Repair the store or its login, until `xendeck backup list` "
		"shows the backups." };
	static const struct fault unasked = { TOPIC_BACKUPS, GRADE_UNKNOWN,
		"See `xendeck backup list`." };
	static const struct fault templates = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Repair that, until `xendeck template list` shows the "
		"templates." };
	const struct inventory *inv = inventory_of(d->m);

	if (inv->template_error != NULL)
		findings_check(&d->found, true, &templates, "templates", "%s.",
		    inv->template_error);
	if ((doctor_wants(d->m) & WANT_STORE_CHECK) == 0)
		return;
	if (!inv->known)
		findings_check(&d->found, true, &unasked, "stores",
		    "The backup stores were not checked.");
	else if (inv->error != NULL)
		findings_check(&d->found, true, &store, "stores",
		    "A backup store fails: %s.", inv->error);
}

void
doctor_evidence(struct doctor *d)
{
	static const struct fault unread = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"Make that path readable on %s. `xendeck health` shows its "
		"shares." };
	struct err why;

	check_own_folders(d);
	FOR_EACH_HOST (h, d->m) {
		if (h->health == HOST_LIVE &&
		    unread_check(d->m, h->id, &why) != 0)
			findings_check(&d->found, true, &unread, h->name, "%s.",
			    why.msg);
		for (enum topic topic = 0; topic < TOPIC_COUNT; topic++)
			check_topic(d, topic, h);
	}
}
