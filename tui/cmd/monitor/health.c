/* health and pacemaker status: the rows of core/protect/health.h. */
#include <stdio.h>

#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "core/protect/poolforecast.h"
#include "tui/call/call.h"

static void
add_rows(struct listing *out, const struct model *m, const struct host *h,
    const char *label, const char *kind)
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

	(void)call;
	out->columns = columns;
	FOR_EACH_HOST (h, m) {
		add_rows(out, m, h, h->name, HEALTH_OF_HOST);
		add_rows(out, m, h, h->name, HEALTH_OF_SHARES);
		poolforecast_faults(m, h->id, add_forecast,
		    &(struct host_rows){ out, h });
		if (h->health != HOST_LIVE || model_defs(m, h->id) == NULL)
			snprintf(out->note, sizeof out->note,
			    "%s does not report its health", h->name);
	}
}

static void
list_pacemaker(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "cluster", "item", "state",
		"detail", NULL };
	struct err err;

	(void)call;
	out->columns = columns;
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		uint32_t via = pacemaker_host(m, i);

		if (via != MODEL_NONE)
			add_rows(out, m, model_host(m, via),
			    model_conf(m)->clusters[i].name,
			    HEALTH_OF_PACEMAKER);
		else if (pacemaker_check_unmanaged(m, i, "", &err) != 0 ||
		    (pacemaker_has_guard(m, i) &&
			pacemaker_unknown(m, i, &err) != 0))
			snprintf(out->note, sizeof out->note, "%.399s",
			    err.msg);
	}
	if (out->n == 0 && out->note[0] == '\0')
		snprintf(out->note, sizeof out->note,
		    "no reachable host runs Pacemaker");
}

const struct verb verb_health = {
	.name = "health",
	.args = "",
	.help = "show disk, RAID, ZFS, DRBD, SAN and bond state",
	.search = "smart iscsi multipath nfs share mount",
	.examples = "health --json",
	.list = list_health,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_POOL,
};

const struct verb verb_pacemaker_status = {
	.name = "pacemaker status",
	.group = GROUP_HA,
	.args = "",
	.help = "show Pacemaker's quorum, nodes and resources",
	.examples = "pacemaker status",
	.list = list_pacemaker,
	.subjects = FOR_CLUSTER,
	.rare = true,
};
