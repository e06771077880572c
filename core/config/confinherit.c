/* Inheritance between rules. The reader resolves it once, so the first rule
 * that matches a VM has all of that VM's values. */
#include "core/config/confinherit.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/window.h"

/* The entries of one section. */
struct rules {
	char *v;
	size_t n, size;
	const struct conf_index *index;
};

static struct rules
rules_of(const struct conf *c, enum conf_section_id section)
{
	if (section == CONF_VM)
		return (struct rules){ (char *)c->vms, c->nvms, sizeof *c->vms,
			&c->vms_index };
	if (section == CONF_BACKUP)
		return (struct rules){ (char *)c->backups, c->nbackups,
			sizeof *c->backups, &c->backups_index };
	return (struct rules){ (char *)c->replicas, c->nreplicas,
		sizeof *c->replicas, &c->replicas_index };
}

static bool
has_rules(enum conf_section_id section)
{
	return section == CONF_VM || section == CONF_BACKUP ||
	    section == CONF_REPLICA;
}

/* The setting is the first member of struct conf_heir. */
static size_t
heir_offset(enum conf_section_id section)
{
	return conf_find_setting(section, CONFINHERIT)->offset;
}

static const struct conf_heir *
heir_of(enum conf_section_id section, const void *entry)
{
	return (const void *)((const char *)entry + heir_offset(section));
}

static uint64_t
bit_of(enum conf_section_id section, const struct conf_setting *s)
{
	return UINT64_C(1) << (s - conf_sections[section].settings);
}

bool
confinherit_applies(enum conf_section_id section, const struct conf_setting *s)
{
	return has_rules(section) && strcmp(s->name, "match") != 0 &&
	    strcmp(s->name, "cluster") != 0 &&
	    strcmp(s->name, CONFINHERIT) != 0;
}

bool
confinherit_is_heir(enum conf_section_id section, const void *entry)
{
	return has_rules(section) && heir_of(section, entry)->inherit;
}

void
confinherit_note(enum conf_section_id section, void *entry,
    const struct conf_setting *s)
{
	struct conf_heir *heir = (void *)((char *)entry + heir_offset(section));

	heir->taken |= bit_of(section, s);
}

bool
confinherit_lacks(enum conf_section_id section, const void *entry,
    const struct conf_setting *s)
{
	return (heir_of(section, entry)->taken & bit_of(section, s)) != 0;
}

bool
confinherit_takes(enum conf_section_id section, const void *entry,
    const struct conf_setting *s)
{
	return confinherit_is_heir(section, entry) &&
	    confinherit_lacks(section, entry, s);
}

const void *
confinherit_parent(const struct conf *c, enum conf_section_id section,
    const void *entry)
{
	const struct rules r = rules_of(c, section);
	const struct conf_setting *match = conf_find_setting(section, "match");
	const struct conf_setting *cluster =
	    conf_find_setting(section, "cluster");
	const char *name = conf_get_text(match, entry);

	if (!confinherit_is_heir(section, entry))
		return NULL;
	for (size_t i = (size_t)((const char *)entry - r.v) / r.size + 1;
	     (i = conf_index_next(r.index, name, i)) < r.n; i++) {
		const char *later = r.v + i * r.size;
		const char *limit = conf_get_text(cluster, later);

		if ((limit == NULL ||
			str_same(limit, conf_get_text(cluster, entry))) &&
		    globs_covers(conf_get_text(match, later), name))
			return later;
	}
	return NULL;
}

static bool
is_whole_days(int64_t ms)
{
	return ms > 0 && ms % WINDOW_DAY_MS == 0;
}

static bool
takes_schedule(const struct conf_backup *heir)
{
	return confinherit_takes(CONF_BACKUP, heir,
		   conf_find_setting(CONF_BACKUP, "every")) &&
	    confinherit_takes(CONF_BACKUP, heir,
		conf_find_setting(CONF_BACKUP, "at"));
}

/* A time of day goes only with an interval of whole days. A rule with a
 * schedule of its own gets no hourly backups that it has not asked for. */
static bool
suits_backup(const struct conf_setting *s, const struct conf_backup *heir,
    const struct conf_backup *parent)
{
	if (strcmp(s->name, "hourly") == 0)
		return takes_schedule(heir);
	if (strcmp(s->name, "every") == 0)
		return heir->at == NULL || is_whole_days(parent->every_ms);
	return strcmp(s->name, "at") != 0 || is_whole_days(heir->every_ms);
}

static void
take_values(enum conf_section_id section, void *entry, const void *parent)
{
	for (const struct conf_setting *s = conf_sections[section].settings;
	     s->name != NULL; s++) {
		if (!confinherit_takes(section, entry, s) ||
		    (section == CONF_BACKUP && !suits_backup(s, entry, parent)))
			continue;
		if (conf_is_text(s))
			x_replace(conf_text(s, entry),
			    conf_get_text(s, parent));
		else
			conf_set(s, entry, conf_get(s, parent));
	}
}

/* From the last rule to the first, since a parent may be an heir too. */
static void
resolve_section(struct conf *c, enum conf_section_id section)
{
	const struct rules r = rules_of(c, section);

	for (size_t i = r.n; i-- > 0;) {
		void *entry = r.v + i * r.size;
		const void *parent = confinherit_parent(c, section, entry);

		if (parent != NULL)
			take_values(section, entry, parent);
	}
}

void
confinherit_resolve(struct conf *c)
{
	resolve_section(c, CONF_VM);
	resolve_section(c, CONF_BACKUP);
	resolve_section(c, CONF_REPLICA);
	for (size_t i = 0; i < c->nreplicas; i++)
		if (c->replicas[i].to == NULL)
			c->replicas[i].to = x_strdup(CONF_NO_REPLICA);
}
