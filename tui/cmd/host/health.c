/* health: the rows of core/protect/health.h. */
#include "tui/cmd/host/health.h"

#include <stdio.h>

#include "core/protect/health.h"
#include "core/protect/poolforecast.h"

void
verb_health_add_rows(struct listing *out, const struct model *m,
    const struct host *h, const char *label, const char *kind)
{
	for (struct health_row r = { NULL }; health_next(&r, m, h->id, kind);) {
		listing_row(out);
		listing_alert(out, r.level != NOTE_INFO);
		listing_text(out, label);
		listing_text(out, r.fact->key);
		listing_text(out, h->health == HOST_LIVE ? r.word : "stale");
		listing_text(out, r.text);
	}
}

struct host_rows {
	struct listing *out;
	const struct host *host;
};

static void
add_forecast(void *arg, const struct health_fault *f)
{
	const struct host_rows *r = arg;

	listing_row(r->out);
	listing_alert(r->out, true);
	listing_text(r->out, r->host->name);
	listing_text(r->out, f->item);
	listing_text(r->out, "warning");
	listing_text(r->out, f->text);
}

static void
list_health(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "host", "item", "state",
		"detail", NULL };
	struct err err;
	uint32_t only;

	if (verb_call_host(&only, call->args.n > 0 ? call->args.v[0] : NULL, m,
		&err) != 0) {
		snprintf(out->note, sizeof out->note, "%.399s", err.msg);
		return;
	}
	out->columns = columns;
	FOR_EACH_HOST (h, m) {
		if (only != MODEL_NONE && h->id != only)
			continue;
		verb_health_add_rows(out, m, h, h->name, HEALTH_OF_HOST);
		verb_health_add_rows(out, m, h, h->name, HEALTH_OF_SHARES);
		poolforecast_faults(m, h->id, add_forecast,
		    &(struct host_rows){ out, h });
		if (h->health != HOST_LIVE || model_defs(m, h->id) == NULL)
			snprintf(out->note, sizeof out->note,
			    "%s does not report its health", h->name);
	}
}

const struct verb verb_health = {
	.name = "health",
	.also = ALSO("disk health", "pool health", "cluster health"),
	.title = "Show the health of disks and links",
	.operands = { { "HOST", .type = IS_OPTIONAL } },
	.help = "show disk, RAID, ZFS, DRBD, SAN and bond state",
	.search = "smart iscsi multipath nfs share mount",
	.callings = "smart, raid, disk health",
	.examples = "health --json",
	.list = list_health,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_POOL,
};
