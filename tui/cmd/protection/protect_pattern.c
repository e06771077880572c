/* Joins the changes to a pattern's rules with those of the VMs that it matches.
 * Both are the lines of core/config/confedit.h. */
#include "tui/cmd/protection/protect_pattern.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/storage/protect.h"

bool
protect_pattern_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct protect_pattern *pattern, const struct conf *conf)
{
	struct confkey own = { .kind = confkey_kind(section) }, rule;
	bool found = confkey_rule(&rule, conf, section, pattern->cluster,
			 pattern->text) != NULL;
	bool limited =
	    conf->nclusters > 1 || (found && rule.cluster[0] != '\0');

	snprintf(own.name, sizeof own.name, "%s", pattern->text);
	if (limited)
		snprintf(own.cluster, sizeof own.cluster, "%s",
		    conf->clusters[pattern->cluster].name);
	confkey_text(out, &own);
	return found && str_same(rule.name, own.name) &&
	    str_same(rule.cluster, own.cluster);
}

/* Appends the lines about that rule to `own`, without its key, and all other
 * lines to `rest`. */
static void
split(struct buf *own, struct buf *rest, const char *changes, const char *key)
{
	buf_puts(own, "");
	buf_puts(rest, "");
	for (const char *line = changes, *end;
	     line != NULL && (end = strchr(line, '\n')) != NULL;
	     line = end + 1) {
		const char *dot = str_after(line, key);

		if (dot != NULL && *dot == '.' &&
		    dot[1 + strcspn(dot + 1, ".\t\n")] != '.')
			buf_add(own, dot, (size_t)(end + 1 - dot));
		else
			buf_add(rest, line, (size_t)(end + 1 - line));
	}
}

/* Whether the pattern's rule is, or will be, the first one that matches it. */
static bool
is_reached(const struct vm *vm, enum conf_section_id section,
    const struct protect_pattern *pattern, const struct conf *conf)
{
	struct confkey rule;

	if (vm->cluster != pattern->cluster || vm->is_isolated)
		return false;
	return confkey_rule(&rule, conf, section, vm->cluster, vm->name) ==
	    NULL ||
	    globs_covers(rule.name, pattern->text);
}

static void
drop_if_same(struct buf *all, const char *key, const char *settings)
{
	struct buf own = BUF_INIT(BUF_UNLIMITED),
		   rest = BUF_INIT(BUF_UNLIMITED);

	split(&own, &rest, all->p, key);
	if (str_same(own.p, settings)) {
		buf_clear(all);
		buf_puts(all, rest.p);
	}
	buf_free(&own);
	buf_free(&rest);
}

static void
drop_repeats(struct buf *all, const char *own, enum conf_section_id section,
    const struct protect_pattern *pattern, const struct model *m)
{
	struct buf settings = BUF_INIT(BUF_UNLIMITED);
	struct buf rest = BUF_INIT(BUF_UNLIMITED);
	char key[CONFKEY_TEXT];

	protect_pattern_key(key, section, pattern, model_conf(m));
	split(&settings, &rest, own, key);
	for (size_t i = 0; settings.len > 0 && i < pattern->vms.n; i++) {
		const struct vm *vm = model_vm(m, pattern->vms.v[i]);

		protect_key(key, section, vm, m);
		if (is_reached(vm, section, pattern, model_conf(m)))
			drop_if_same(all, key, settings.p);
	}
	buf_free(&settings);
	buf_free(&rest);
}

void
protect_pattern_add(struct buf *all, const char *own,
    const struct protect_pattern *pattern, const struct model *m)
{
	drop_repeats(all, own, CONF_VM, pattern, m);
	drop_repeats(all, own, CONF_BACKUP, pattern, m);
	drop_repeats(all, own, CONF_REPLICA, pattern, m);
	buf_puts(all, own);
}
