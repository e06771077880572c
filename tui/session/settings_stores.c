/* Reviews a change of settings for what a backup store would ignore. */
#include "tui/session/settings_stores.h"

#include <inttypes.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/config/confkey.h"
#include "core/config/confstore.h"
#include "core/protect/protection.h"

#define RETENTION "keep_*"
#define SCHEDULE  "every at"

/* A setting that a change gives a value. */
struct change {
	const void *entry; /* a backup rule or a store */
	const char *setting;
};

struct review {
	const struct conf *after;
	struct change *v;
	size_t n, cap;
};

static void
read_changes(struct review *r, const char *changes)
{
	char *lines = x_strdup(changes), *rest = lines, *line;

	while ((line = strtok_r(rest, "\n", &rest)) != NULL) {
		char *tab = strchr(line, '\t');
		struct confkey k;

		if (tab == NULL)
			continue;
		*tab = '\0';
		if (confkey_parse(&k, line, NULL) == 0 && k.setting != NULL &&
		    (k.kind->section == CONF_BACKUP ||
			k.kind->section == CONF_STORE))
			*X_APPEND(r->v, r->n, r->cap) =
			    (struct change){ confkey_entry(&k, r->after),
				    k.setting->name };
	}
	x_free(lines);
}

static bool
is_changed(const struct review *r, const void *entry, const char *settings)
{
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].entry == entry &&
		    globs_match(settings, r->v[i].setting))
			return true;
	return false;
}

/* Whether the store keeps another number than the rule, and that is news: the
 * rule's number has just been set, or the store has begun to keep fewer. */
static bool
ignores_number(const struct review *r, const struct conf_store *store,
    const struct conf_backup *rule, const struct conf_setting *s)
{
	const struct conf_backup there =
	    confstore_rule(r->after, rule, store->name);
	int64_t wanted = conf_get(s, rule), kept = conf_get(s, &there);

	if (wanted < s->min || wanted == kept)
		return false;
	return is_changed(r, rule, s->name) ||
	    (kept < wanted && !conf_print_is_default(s, rule) &&
		(is_changed(r, store, s->name) ||
		    is_changed(r, rule, "stores")));
}

/* Returns whether it has appended a line. */
static bool
put_retention(struct buf *out, const struct review *r,
    const struct conf_store *store, const struct conf_backup *rule)
{
	const struct conf_backup there =
	    confstore_rule(r->after, rule, store->name);
	struct buf settings = BUF_INIT(BUF_UNLIMITED),
		   options = BUF_INIT(BUF_UNLIMITED);
	char kept[CONFSTORE_RETENTION];
	bool any;

	for (const struct conf_setting *s = conf_sections[CONF_BACKUP].settings;
	     s->name != NULL; s++) {
		if (!globs_match(RETENTION, s->name) ||
		    !ignores_number(r, store, rule, s))
			continue;
		buf_printf(&settings, "%s%s = %" PRId64,
		    settings.len > 0 ? ", " : "", s->name, conf_get(s, rule));
		buf_printf(&options, " --keep-%s %" PRId64,
		    str_after(s->name, "keep_"), conf_get(s, rule));
	}
	any = settings.len > 0;
	if (any)
		buf_printf(out,
		    "For %s, %s has no effect in the store %s, "
		    "which keeps %s ones. To change that for all its VMs, "
		    "run: xendeck store set %s%s\n",
		    rule->match, settings.p, store->name,
		    confstore_retention(kept, &there), store->name, options.p);
	buf_free(&settings);
	buf_free(&options);
	return any;
}

/* A store with a slower schedule beside one that follows the rule is usual. */
static bool
is_schedule_ignored(const struct review *r, const struct conf_backup *rule)
{
	const struct confstore_list stores = confstore_of(r->after, rule);

	for (size_t i = 0; i < stores.n; i++) {
		const struct conf_backup there =
		    confstore_rule(r->after, rule, stores.v[i]);

		if (there.every_ms == rule->every_ms &&
		    (there.at == rule->at || str_same(there.at, rule->at)))
			return false;
	}
	return is_changed(r, rule, SCHEDULE);
}

/* Returns whether it has appended a line. */
static bool
put_schedule(struct buf *out, const struct review *r,
    const struct conf_store *store, const struct conf_backup *rule)
{
	char schedule[PROTECTION_SCHEDULE];

	if (!is_schedule_ignored(r, rule))
		return false;
	buf_printf(out,
	    "The schedule for %s has no effect in the store %s, which has its "
	    "own: %s. To remove that for all its VMs, run: xendeck store "
	    "set %s --every '' --at ''\n",
	    rule->match, store->name,
	    protection_schedule(schedule, store->every_ms, store->at, NULL),
	    store->name);
	return true;
}

/* The first rule stands for the others, as a command may change hundreds. */
static void
put_store(struct buf *out, const struct review *r,
    const struct conf_store *store)
{
	bool has_retention = false, has_schedule = false;

	for (size_t i = 0; i < r->after->nbackups; i++) {
		const struct conf_backup *rule = &r->after->backups[i];
		const struct confstore_list stores =
		    confstore_of(r->after, rule);

		if (!confstore_has(&stores, store->name))
			continue;
		if (!has_retention)
			has_retention = put_retention(out, r, store, rule);
		if (!has_schedule)
			has_schedule = put_schedule(out, r, store, rule);
	}
}

void
settings_stores_put_ignored(struct buf *out, const char *changes,
    const struct conf *after)
{
	struct review r = { .after = after };

	if (after->nstores > 0)
		read_changes(&r, changes);
	for (size_t i = 0; r.n > 0 && i < after->nstores; i++)
		put_store(out, &r, &after->stores[i]);
	x_free(r.v);
}
