/* Finds what would boot from an outdated copy: an autostart entry instead of
 * the definition, or a kernel instead of the host's. */
#include "core/doctor/doctor_boot.h"

#include "core/base/str.h"
#include "core/doctor/doctor_fix.h"
#include "core/model/bootentry.h"
#include "core/model/defdiff.h"
#include "core/pools/bootcopy.h"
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
	static const struct fault masked = { TOPIC_XENDOMAINS, GRADE_UNKNOWN,
		"Run this with a login that can read the files of %s." };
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
	else if (def_is_redacted(def->text))
		findings_check(&d->found, true, &masked, vm,
		    "%s has a masked password, so it cannot be compared with "
		    "%s "
		    "on %s.",
		    def->path, entry, h->name);
	else if (bootentry_stale(d->m, h->id, def) == entry)
		findings_check(&d->found, true, &stale, vm,
		    "%s starts %s at boot from %s, which differs from %s.",
		    h->name, vm, entry, def->path);
}

static void
check_kernel(struct doctor *d, const struct vm *vm)
{
	static const struct fault pinned = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"Name the host's own kernel and ramdisk with `xendeck edit "
		"%s`, once the guest has their modules." };
	static const struct fault away = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"When its host is back and the guest has the modules, name the "
		"host's own kernel and ramdisk with `xendeck edit %s`." };
	const struct def *def = def_of_vm(d->m, vm, MODEL_NONE);
	const struct fault *fault = &pinned;

	if (def == NULL)
		return;
	if (model_host(d->m, vm->def_host)->health != HOST_LIVE)
		fault = &away;
	for (size_t i = 0; i < def->nneeds; i++)
		if (def->needs[i].kind == NEED_KERNEL &&
		    bootcopy_is(model_conf(d->m), def->needs[i].path))
			findings_check(&d->found, true, fault, vm->name,
			    "%s boots a copy of %s from a failover or restore, "
			    "which gets no updates.",
			    vm->name, str_base_name(def->needs[i].path));
}

void
doctor_boot(struct doctor *d)
{
	FOR_EACH_VM (vm, d->m)
		check_kernel(d, vm);
	FOR_EACH_HOST (h, d->m) {
		const struct setup_fact *f = NULL;

		while (h->health == HOST_LIVE &&
		    (f = bootentry_next_file(d->m, h->id, NULL, f)) != NULL)
			check_file(d, h, f->key, f->value);
	}
}
