/* Finds the autostart entries that would not start a VM from its definition. */
#include "core/doctor/doctor_boot.h"

#include "core/base/str.h"
#include "core/doctor/doctor_fix.h"
#include "core/model/bootentry.h"
#include "core/xen/defs.h"

static void
check_file(struct doctor *d, const struct host *h, const char *vm,
    const char *entry)
{
	static const struct fault stale = { TOPIC_XENDOMAINS, GRADE_PROBLEM,
		"Put what you need into the latter, then run `xendeck "
		"autostart enable %s`." };
	static const struct fault inside = { TOPIC_XENDOMAINS, GRADE_HINT,
		"Replace that folder in the setting \"definitions\", then run "
		"`xendeck autostart enable %s`." };
	char name[OBS_NAME_MAX + 1];
	const struct vm named = remedy_named_vm(name, h->cluster, vm);
	const struct remedy link = { REMEDY_ENABLE_AUTOSTART, .vm = &named };
	const struct def *def =
	    defs_find(model_defs(d->m, h->id), &(struct uuid){ { 0 } }, vm);

	if (bootentry_is_backup(entry))
		doctor_fix_add(d, TOPIC_XENDOMAINS, GRADE_PROBLEM, link, vm,
		    "%s also starts the old version %s at boot.", h->name,
		    entry);
	else if (def == NULL)
		doctor_fix_add(d, TOPIC_XENDOMAINS, GRADE_PROBLEM, link, vm,
		    "%s has no file on %s but %s, so xendeck cannot start it "
		    "or back it up.",
		    vm, h->name, entry);
	else if (str_same(def->path, entry))
		findings_check(&d->found, true, &inside, vm,
		    "The definition %s on %s is an autostart entry, and goes "
		    "when that is disabled.",
		    entry, h->name);
	else if (bootentry_stale(d->m, h->id, def) == entry)
		findings_check(&d->found, true, &stale, vm,
		    "%s starts %s at boot from %s, which differs from %s.",
		    h->name, vm, entry, def->path);
}

void
doctor_boot(struct doctor *d)
{
	FOR_EACH_HOST (h, d->m) {
		const struct setup_fact *f = NULL;

		while (h->health == HOST_LIVE &&
		    (f = bootentry_next_file(d->m, h->id, NULL, f)) != NULL)
			check_file(d, h, f->key, f->value);
	}
}
