/* Such a name is no error, as its VM may be created later. */
#include "core/model/unmatched.h"

#include <fnmatch.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/config/confkey.h"

enum { VMS = 1, HOSTS = 2, OTHERS = 4 };

static const struct source {
	const char *setting;
	enum conf_section_id section;
	unsigned names;
} sources[] = {
	{ "match", CONF_VM, VMS },
	{ "match", CONF_BACKUP, VMS },
	{ "match", CONF_REPLICA, VMS },
	{ "vms", CONF_GROUP, VMS },
	{ "vms", CONF_CHECK, VMS },
	{ "hosts", CONF_CHECK, HOSTS },
	{ "match", CONF_REACTION, VMS | HOSTS | OTHERS },
};

struct search {
	const struct conf *conf;
	const struct model *m;
	unmatched_fn *found;
	void *arg;
};

/* What else an alarm can be about. */
static bool
matches_other(const struct conf *conf, const char *word)
{
	char machine[GLOBS_WORD];

	for (size_t i = 0; i < conf->nchecks; i++)
		for (const char *list = conf->checks[i].machines;
		     globs_word(&list, machine);)
			if (fnmatch(word, machine, 0) == 0)
				return true;
	return conf_find_cluster(conf, word) != CONF_NO_CLUSTER;
}

static bool
matches(const struct search *s, unsigned names, const char *word)
{
	for (uint32_t i = 0;
	     (names & VMS) != 0 && i < model_conf(s->m)->nclusters; i++)
		if (!globs_is_pattern(word) &&
		    model_find_vm(s->m, i, &(struct uuid){ { 0 } }, word) !=
			NULL)
			return true;
	for (size_t i = 0; (names & VMS) != 0 && i < model_nvms(s->m); i++)
		if (globs_fits(word, model_vm_at(s->m, i)->name))
			return true;
	for (size_t i = 0; (names & HOSTS) != 0 && i < s->conf->nhosts; i++)
		if (fnmatch(word, s->conf->hosts[i].name, 0) == 0)
			return true;
	return strcmp(word, "*") == 0 ||
	    ((names & OTHERS) != 0 && matches_other(s->conf, word));
}

static void
search_entry(const struct search *s, const struct source *source,
    struct confkey k, const void *entry)
{
	char key[CONFKEY_TEXT], word[GLOBS_WORD];
	const char *text;

	k.setting = conf_sections[source->section].settings;
	while (strcmp(k.setting->name, source->setting) != 0)
		k.setting++;
	text = conf_get_text(k.setting, entry);
	confkey_text(key, &k);
	if (k.setting->type == CONF_LIST) {
		while (globs_word(&text, word))
			if (!matches(s, source->names, word))
				s->found(s->arg, key, word);
	} else if (text != NULL && !matches(s, source->names, text)) {
		s->found(s->arg, key, text);
	}
}

void
unmatched_each(const struct conf *conf, const struct model *m,
    unmatched_fn *found, void *arg)
{
	const struct search s = { conf, m, found, arg };
	const void *entry;
	struct confkey k;

	for (size_t i = 0; i < sizeof sources / sizeof *sources; i++) {
		const struct confkind *kind = confkey_kind(sources[i].section);

		for (size_t n = 0;
		     (entry = confkey_entry_at(&k, conf, kind, n)) != NULL; n++)
			search_entry(&s, &sources[i], k, entry);
	}
}
