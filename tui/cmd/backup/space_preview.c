/* The part of a preview that says whether its copies fit. */
#include "tui/cmd/backup/space_preview.h"

#include <ctype.h>

#include "core/base/headroom.h"
#include "core/base/units.h"

/* A large cluster gets the lines of its first pools, and those in trouble. */
enum { POOLS_SHOWN = 4, POOLS_WARNED = 4 };

static int
percent(int64_t kb, int64_t size_kb)
{
	enum { MOST = 9999 };
	double share = size_kb > 0 ? 100 * (double)kb / (double)size_kb : 0;

	return share < MOST ? (int)share : MOST;
}

static void
warn_of_pool(struct verb_result *out, const struct spaceplan *p,
    const struct pool *pool, const struct space *s, enum spaceplan_fit fit)
{
	char size[UNITS_TEXT], advice[SPACE_ADVICE];

	verb_warn(out,
	    "%s: pool %s on %s would be about %d %% full, and copies stop at "
	    "%d %%. Extend it by %s, %sor protect fewer VMs%s.",
	    fit == SPACEPLAN_TIGHT ? "Space is tight" : "This cannot fit",
	    pool->name, model_host(p->m, pool->host)->name,
	    percent(s->used_kb, s->size_kb), HEADROOM_COPIES,
	    units_text_kb(size,
		s->used_kb * 100 / SPACE_TIGHT_PERCENT - s->size_kb),
	    s->kb[SPACE_STORE] > 0 ? "keep the backups elsewhere (--store), " :
				     "",
	    space_advice(advice, p->m, pool));
}

static void
show_pool(struct verb_result *out, const struct spaceplan *p,
    const struct pool *pool, const struct space *s)
{
	char used[UNITS_TEXT], size[UNITS_TEXT];
	struct buf parts = BUF_INIT(BUF_UNLIMITED);

	space_put_parts(&parts, s);
	verb_preview(out, "Pool %s on %s will hold about %s of %s%s%s.",
	    pool->name, model_host(p->m, pool->host)->name,
	    units_text_kb(used, s->used_kb), units_text_kb(size, s->size_kb),
	    parts.len > 0 ? ": " : "", parts.len > 0 ? parts.p : "");
	buf_free(&parts);
}

static void
show_pools(struct verb_result *out, const struct spaceplan *p)
{
	const struct inventory *inv = inventory_of(p->m);
	size_t shown = 0, short_of_space = 0;

	for (size_t i = 0; i < inv->npools; i++) {
		enum spaceplan_fit fit;
		struct space after;
		bool warns;

		if (!p->pools[i].is_asked)
			continue;
		fit = spaceplan_judge_pool(&after, p, &inv->pools[i]);
		warns =
		    fit != SPACEPLAN_FITS && short_of_space++ < POOLS_WARNED;
		if (shown++ < POOLS_SHOWN || warns)
			show_pool(out, p, &inv->pools[i], &after);
		if (warns)
			warn_of_pool(out, p, &inv->pools[i], &after, fit);
	}
	if (short_of_space > POOLS_WARNED)
		verb_warn(out, "In all, %zu pools will be short of space.",
		    short_of_space);
}

static void
show_store(struct verb_result *out, const struct spaceplan_store *s)
{
	enum spaceplan_fit fit = spaceplan_judge_store(s);
	int64_t kb = s->used_kb + s->more.kb;
	char used[UNITS_TEXT], size[UNITS_TEXT];

	if (s->size_kb > 0)
		verb_preview(out, "Store %s will hold about %s of %s.", s->name,
		    units_text_kb(used, kb), units_text_kb(size, s->size_kb));
	else if (s->more.kb > 0)
		verb_preview(out,
		    "Store %s will get up to %s; its free space is unknown.",
		    s->name, units_text_kb(used, s->more.kb));
	if (s->hourly_kb > 0)
		verb_preview(out,
		    "Hourly backups may take %s in %s; they stop while it is "
		    "over %d %% full.",
		    units_text_kb(used, s->hourly_kb), s->name,
		    SPACE_TIGHT_PERCENT);
	if (fit != SPACEPLAN_FITS)
		verb_warn(out,
		    "%s: store %s has %s, and should have %s for this. Enlarge "
		    "it, choose another (--store), or leave out disks (protect "
		    "VM --exclude).",
		    fit == SPACEPLAN_TIGHT ? "Space is tight" :
					     "This cannot fit",
		    s->name, units_text_kb(size, s->size_kb),
		    units_text_kb(used, kb * 100 / SPACE_TIGHT_PERCENT));
}

void
verb_preview_space(struct verb_result *out, struct spaceplan *p,
    uint32_t asked_cluster)
{
	if (asked_cluster == CONF_NO_CLUSTER && p->counted.nnames == 0)
		return;
	spaceplan_add_rules(p, asked_cluster);
	show_pools(out, p);
	for (size_t i = 0; i < p->nstores; i++)
		if (p->stores[i].is_asked)
			show_store(out, &p->stores[i]);
}

void
verb_preview_first_copies(struct verb_result *out, struct spaceplan *p,
    const struct verb_call *call)
{
	const char *title = out->plan.title;

	if (p->counted.nnames == 0)
		return;
	out->explains |= verb_call_flag(call, "--dry-run");
	/* A form shows the title only in place of a preview. */
	if (out->preview[0] == '\0' && title != NULL)
		verb_preview(out, "%c%s.", toupper((unsigned char)title[0]),
		    title + 1);
	verb_preview_space(out, p, CONF_NO_CLUSTER);
}
