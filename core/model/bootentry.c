/* Finds a VM's boot entries, and those that would start a second copy. */
#include "core/model/bootentry.h"

#include <stdio.h>
#include <string.h>

#include "core/base/cksum.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/crash.h"
#include "core/model/notice.h"
#include "core/xen/defs.h"

const char *
bootentry_find(const struct model *m, uint32_t host, const char *name)
{
	const struct hostsetup *setup = model_setup(m, host);
	const char *path = hostsetup_get(setup, "boot", name);

	return path != NULL ? path : hostsetup_get(setup, "saved", name);
}

bool
bootentry_exists(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    hostsetup_get(model_setup(m, h->id), "boot", vm->name) !=
			NULL)
			return true;
	return false;
}

/* Whether xendomains has had its turn there, after the VM's last run. A login
 * that cannot read xl's logs does not know. */
static bool
has_booted_since(const struct model *m, const struct host *h,
    const struct vm *vm)
{
	return h->health == HOST_LIVE && !h->facts.starting &&
	    h->facts.uptime_s >= OBS_BOOT_S &&
	    hostsetup_get(model_setup(m, h->id), "ran", NULL) != NULL &&
	    crash_last_logged_ms(m, vm) <
	    h->last_wall_ms - h->facts.uptime_s * 1000;
}

bool
bootentry_has_failed(const struct model *m, const struct vm *vm)
{
	if (vm->state != VM_DORMANT || !vm->defined ||
	    (vm->ran.host != MODEL_NONE && !vm->cut_off) ||
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL ||
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    hostsetup_get(model_setup(m, h->id), "boot", vm->name) !=
			NULL &&
		    has_booted_since(m, h, vm))
			return true;
	return false;
}

static bool
is_entry(const struct hostsetup *setup, const char *kind, const char *path)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, kind, NULL, f)) != NULL)
		if (str_same(f->value, path))
			return true;
	return false;
}

const char *
bootentry_dangling(const struct model *m, uint32_t host, const char *kind,
    const char *path)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, "boot-link", NULL, f)) != NULL)
		if (str_same(str_base_name(f->value), str_base_name(path)) &&
		    globs_match("*.disabled/*", f->key) ==
			str_same(kind, "boot-off") &&
		    !is_entry(setup, kind, f->key))
			return f->key;
	return NULL;
}

const struct setup_fact *
bootentry_next_file(const struct model *m, uint32_t host, const char *name,
    const struct setup_fact *prev)
{
	const struct hostsetup *setup = model_setup(m, host);

	while ((prev = hostsetup_next(setup, "boot", name, prev)) != NULL)
		if (hostsetup_get(setup, "boot-copy", prev->value) != NULL)
			return prev;
	return NULL;
}

bool
bootentry_is_backup(const char *entry)
{
	return globs_match("*~", entry);
}

const char *
bootentry_stale(const struct model *m, uint32_t host, const struct def *d)
{
	const struct setup_fact *f = NULL;
	char sum[CKSUM_TEXT];

	while ((f = bootentry_next_file(m, host, d->name, f)) != NULL) {
		if (str_same(f->value, d->path) ||
		    bootentry_is_backup(f->value))
			continue;
		/* The host's sum is that of the text with its passwords. */
		if (def_is_redacted(d->text))
			return NULL;
		cksum_text(sum, d->text, d->len);
		if (!str_same(hostsetup_get(model_setup(m, host), "boot-copy",
				  f->value),
			sum))
			return f->value;
	}
	return NULL;
}

const struct host *
bootentry_threat(const struct model *m, const struct vm *vm)
{
	for (uint32_t i = 0; vm->ncopies > 0 && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		if (h->cluster == vm->cluster &&
		    bootentry_find(m, i, vm->name) != NULL &&
		    vm_copy_on(vm, i) == NULL)
			return h;
	}
	return NULL;
}

static bool
restores_guests(const struct hostsetup *setup)
{
	const char *value = hostsetup_get(setup, "xendomains", "restores");

	return value != NULL && strcmp(value, "no") != 0;
}

const char *
bootentry_hazard(const struct model *m, const struct host *h)
{
	const struct hostsetup *setup = model_setup(m, h->id);

	if (restores_guests(setup))
		return "saves its guests at shutdown and restores them at boot "
		       "(XENDOMAINS_SAVE)";
	if (hostsetup_get(setup, "boot", NULL) != NULL)
		return "starts guests at boot (XENDOMAINS_AUTO)";
	if (h->seen && !h->recalled &&
	    model_conf(m)->hosts[h->id].transport != TRANSPORT_SIM &&
	    hostsetup_get(setup, "xendomains", "restores") == NULL)
		return "has not reported what it starts at boot";
	return NULL;
}

/* Whether it may have saved a VM that runs elsewhere, or is about to. */
static bool
may_restore_twin(const struct model *m, const struct host *h, bool moving)
{
	if (h->health == HOST_LIVE || !restores_guests(model_setup(m, h->id)))
		return false;
	if (moving)
		return true;
	FOR_EACH_VM (vm, m)
		if (vm->cluster == h->cluster && vm->ncopies > 0 &&
		    model_host(m, vm->host)->health == HOST_LIVE)
			return !host_rests_empty(h);
	return false;
}

bool
bootentry_warning(char *out, size_t size, const struct model *m, uint32_t host,
    bool moving)
{
	enum { NAMES_MAX = 200 };
	const struct host *h = model_host(m, host);
	bool any = false;
	struct buf names = BUF_INIT(NAMES_MAX);

	FOR_EACH_VM (vm, m) {
		if (vm->cluster != h->cluster || vm->ncopies == 0 ||
		    (!moving && vm->host == host) ||
		    bootentry_find(m, host, vm->name) == NULL)
			continue;
		buf_printf(&names, "%s%.64s", any ? ", " : "", vm->name);
		any = true;
	}
	if (any)
		snprintf(out, size,
		    "When %s boots, xendomains starts a second copy of %s%s. "
		    "Boot it without Xen first and remove these autostart "
		    "entries.",
		    h->name, names.p, names.overflowed ? " and more" : "");
	buf_free(&names);
	if (any || !may_restore_twin(m, h, moving))
		return any;
	snprintf(out, size,
	    "If %s was shut down in order, xendomains restores a second copy "
	    "of its VMs at boot. Boot it without Xen first and empty its "
	    "XENDOMAINS_SAVE folder.",
	    h->name);
	return true;
}

bool
bootentry_would_double(const struct model *m, const struct host *h)
{
	char text[NOTICE_TEXT];

	return h->health != HOST_LIVE &&
	    bootentry_warning(text, sizeof text, m, h->id, false);
}
