/* store list: how large each backup store is, and how fast it fills. */
#include <stdio.h>

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/confkey.h"
#include "core/model/storegrowth.h"
#include "core/model/storestate.h"
#include "core/pools/pool.h"
#include "core/protect/poolforecast.h"
#include "core/protect/space.h"
#include "tui/call/call.h"

enum { MOST_DAYS = 999 };

/* A negative figure is unknown. */
struct figures {
	int64_t size_kb, free_kb, percent;
	int64_t age_ms; /* 0: the store has just answered */
};

/* A store on a thin volume has no more free space than its pool. */
static int64_t
limit_by_pool(int64_t free_kb, const char *store, const struct model *m)
{
	const uint32_t host = confstore_host(model_conf(m), store);

	FOR_EACH_KIN (v, inventory_of(m), MODEL_NONE, SPACE_STORE_VOLUME) {
		const struct pool *p = pool_of_volume(m, v);

		if (v->host == host && str_same(v->name, SPACE_STORE_VOLUME) &&
		    p != NULL && p->kind->sparse && p->free_kb < free_kb)
			return p->free_kb;
	}
	return free_kb;
}

/* Without an answer, they are those of the last job there. */
static struct figures
figures_of(const char *store, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct storestate last = { .percent = -1, .free_kb = -1 };
	int64_t age_ms;

	for (const struct store_size *s = inv->stores;
	     s < inv->stores + inv->nstores; s++)
		if (str_same(s->name, store) && s->size_kb > 0)
			return (struct figures){ s->content_kb,
				limit_by_pool(s->free_kb, store, m),
				(s->size_kb - s->free_kb) * 100 / s->size_kb,
				0 };
	age_ms = storestate_room(&last, m, store);
	return (struct figures){ -1, last.free_kb, last.percent,
		age_ms != INT64_MAX ? age_ms : -1 };
}

static void
put_size(struct listing *out, int64_t kb, const char *unknown)
{
	if (kb >= 0)
		listing_size(out, kb);
	else
		listing_number(out, unknown, "_kb", -1);
}

static void
put_growth(struct listing *out, const char *store, int64_t free_kb,
    const char *unknown, const struct model *m)
{
	char size[UNITS_TEXT], rate[2 * UNITS_TEXT];
	char full[POOLFORECAST_TEXT] = "";
	int64_t kb = 0, days = -1;

	if (storegrowth_of(&kb, m, store)) {
		kb = kb > 0 ? kb : 0;
		snprintf(rate, sizeof rate, "%s a day", units_memory(size, kb));
		listing_number(out, kb > 0 ? rate : "none", "_kb_per_day",
		    (double)kb);
	} else {
		listing_number(out, unknown, "_kb_per_day", -1);
	}
	if (kb > 0 && free_kb >= 0 && free_kb / kb <= MOST_DAYS) {
		days = free_kb / kb;
		poolforecast_text(full, days);
	}
	listing_number(out, full, "_days", (double)days);
}

/* Why figures are missing or old; or "". Returns out. */
static const char *
remark_on(char out[NOTICE_TEXT], const char *store, struct figures f,
    const struct model *m)
{
	char age[UNITS_TEXT];

	out[0] = '\0';
	if (f.age_ms > 0)
		snprintf(out, NOTICE_TEXT, "as of %s ago",
		    units_text_age(age, f.age_ms));
	else if (f.free_kb < 0)
		snprintf(out, NOTICE_TEXT, "df has no answer there");
	for (uint32_t i = 0; f.age_ms != 0 && i < model_conf(m)->nclusters; i++)
		if (f.free_kb < 0 && storestate_is_append_only(m, i, store))
			snprintf(out, NOTICE_TEXT,
			    "its login allows only borg");
	return out;
}

static void
put_store(struct listing *out, const char *store, const char *unknown,
    const struct model *m)
{
	const char *location = confstore_location(model_conf(m), store);
	const struct figures f = figures_of(store, m);
	char use[24] = "", key[CONFKEY_TEXT];
	char remark[NOTICE_TEXT];

	snprintf(key, sizeof key, "store.%s", store);
	if (f.percent >= 0)
		snprintf(use, sizeof use, "%d%%", (int)f.percent);
	listing_row(out);
	listing_about(out,
	    &(struct subject){ FOR_SETTING, .store = store, .setting = key });
	listing_alert(out, f.percent >= SPACE_TIGHT_PERCENT);
	listing_text(out, store);
	put_size(out, f.size_kb, unknown);
	put_size(out, f.free_kb, unknown);
	listing_number(out, use, "_percent", (double)f.percent);
	put_growth(out, store, f.free_kb, unknown, m);
	listing_text(out, location != NULL ? location : "beside the journal");
	listing_text(out, remark_on(remark, store, f, m));
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "name", "size", "free", "use",
		"growth", "forecast", "location", "note", NULL };
	const struct confstore_list all = confstore_all(model_conf(m));

	out->columns = out->in_text = columns;
	out->opens = "store show";
	for (size_t i = 0; i < all.n; i++)
		put_store(out, all.v[i],
		    call->format == FORMAT_TEXT ? "unknown" : "", m);
}

const struct verb verb_store_list = {
	.name = "store list",
	.title = "List the backup stores",
	.help = "list the backup stores, with their size and free space",
	.details = "SIZE is what the backups take. FREE, USE and GROWTH are of "
		   "the store's file system. GROWTH is the average of the last "
		   "week, and needs three days of backups.",
	.examples = "store list",
	.list = list,
	.wants = WANT_POOLS | WANT_STORES | WANT_STORE_CONTENT,
	.section = CONF_STORE,
};
