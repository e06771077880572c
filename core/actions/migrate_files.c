/* Preflight for the files that a guest needs on the target: boot files and
 * hotplug scripts. */
#include "core/actions/migrate_priv.h"
#include "core/actions/moveneeds.h"
#include "core/base/str.h"
#include "core/model/hostneeds.h"

/* A live guest keeps its configuration, and one with disks brings its own. Any
 * other takes the target's. */
static const struct def *
definition_there(const struct passage *p)
{
	const struct def *d = NULL;

	if (p->audit)
		d = hostneeds_def(p->m, p->vm, p->to->id);
	else if (!p->live && !p->moves_disks)
		d = migrate_def_on(p, p->to->id);
	return d != NULL ? d : migrate_def_known(p);
}

/* The i-th, or NULL. */
static const struct need *
boot_file(const struct passage *p, size_t i)
{
	const struct def *d = definition_there(p);

	if (d == NULL || i >= d->nneeds || needs_is_disk(&d->needs[i]))
		return NULL;
	return &d->needs[i];
}

static bool
is_carried(const struct passage *p, const struct need *file)
{
	return p->moves_disks && !p->live && needs_is_carried(file);
}

/* The NICs whose scripts the target will run. */
static const struct obs_nic *
nics_there(size_t *n, const struct passage *p)
{
	const struct obs_dom *dom = passage_devices(p);
	const struct def *d = definition_there(p);

	if (p->live || d == NULL) {
		*n = dom != NULL ? dom->nnics : 0;
		return dom != NULL ? dom->nics : NULL;
	}
	*n = d->nnics;
	return d->nics;
}

/* A live migration that lacks one of them leaves the guest running. */
static size_t
settings_there(struct moveneeds_setting v[MOVENEEDS_SETTINGS],
    const struct passage *p)
{
	const struct def *d = definition_there(p);

	return p->live || p->audit || p->copy == NULL || d == NULL ?
	    0 :
	    moveneeds_settings(v, d);
}

int
migrate_want_start(struct buf *out, const struct passage *p, struct err *err)
{
	const struct def *d = definition_there(p);
	const struct need *file;

	if (p->live || p->copy == NULL || d == NULL)
		return 0;
	for (size_t i = 0; (file = boot_file(p, i)) != NULL; i++)
		if (needs_is_observable(file) && !is_carried(p, file) &&
		    probe_line(out, PROBE_FILE, file->path, err) != 0)
			return -1;
	return moveneeds_ask_network(out, p->m, d, p->to->id, err);
}

int
migrate_ask_files(struct buf *out, const struct passage *p, struct err *err)
{
	struct moveneeds_setting settings[MOVENEEDS_SETTINGS];
	char name[DISK_PATH_MAX];
	const struct need *file;
	size_t nnics, n = settings_there(settings, p);
	const struct obs_nic *nics = nics_there(&nnics, p);
	int rc = 0;

	for (size_t i = 0; (file = boot_file(p, i)) != NULL; i++)
		if (file->path[0] == '/')
			rc |= probe_line(out, PROBE_FILE, file->path, err);
	for (size_t i = 0; i < nnics; i++)
		if (moveneeds_vif_script(name, p->m, p->to->id, &nics[i]))
			rc |= probe_line(out, PROBE_FILE, name, err);
	for (size_t i = 0; i < n; i++)
		rc |= probe_line(out, settings[i].ask, settings[i].value, err);
	return rc;
}

void
migrate_judge_file(struct migrate_target *t, const struct passage *p,
    const char *path, bool needed_now)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, p->to->id, PROBE_FILE, path);

	if (path[0] != '/')
		migrate_say(t, MIGRATE_WARNS, "unchecked",
		    "Not checked: whether %s has %s.", p->to->name, path);
	else if (a == NULL)
		migrate_say_unasked(t, p, p->to, "file", "whether it has %s",
		    path);
	else if (a->said != PROBE_YES && needed_now)
		migrate_say(t, MIGRATE_BLOCKS, "file", "%s is missing on %s.",
		    path, p->to->name);
	else if (a->said != PROBE_YES)
		migrate_say(t, MIGRATE_WARNS, "file",
		    "%s is missing on %s, so %s cannot reboot there.", path,
		    p->to->name, p->vm->name);
}

static void
judge_scripts(struct migrate_target *t, const struct passage *p)
{
	const struct def *d = definition_there(p);
	char path[DISK_PATH_MAX];
	size_t n;
	const struct obs_nic *nics = nics_there(&n, p);
	struct err why;

	for (size_t i = 0; i < n; i++)
		if (moveneeds_vif_script(path, p->m, p->to->id, &nics[i]))
			migrate_judge_file(t, p, path, true);
	if (d != NULL && !p->audit &&
	    moveneeds_check_defaults(p->m, d, p->from->id, p->to->id, &why) !=
		0)
		migrate_say(t, p->live ? MIGRATE_WARNS : MIGRATE_BLOCKS,
		    "script", "%s.", why.msg);
}

static void
judge_setting(struct migrate_target *t, const struct passage *p,
    const struct moveneeds_setting *s)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, p->to->id, s->ask, s->value);

	if (a == NULL)
		migrate_say_unasked(t, p, p->to, "setting",
		    "whether it has the %s %s", s->noun, s->value);
	else if (a->said == PROBE_NO)
		migrate_say(t, MIGRATE_BLOCKS, "setting",
		    "%s has no %s %s. Change the setting %s with xendeck edit "
		    "%s.",
		    p->to->name, s->noun, s->value, s->key, p->vm->name);
	else if (a->said != PROBE_YES)
		migrate_say(t, MIGRATE_BLOCKS, "setting",
		    "Cannot verify that %s has the %s %s: %s.", p->to->name,
		    s->noun, s->value, a->text);
}

/* QEMU opens an HVM guest's kernel even when it receives the guest. */
static void
judge_boot_file(struct migrate_target *t, const struct passage *p,
    const struct need *file)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, p->to->id, PROBE_FILE, file->path);
	bool lacks = a != NULL && a->said != PROBE_YES;

	/* Its folder has Xen's version in its name. */
	if (lacks && !p->live && str_same(str_base_name(file->path), "pygrub"))
		migrate_say(t, MIGRATE_BLOCKS, "file",
		    "%s is missing on %s. Set bootloader = 'pygrub' with "
		    "xendeck edit %s.",
		    file->path, p->to->name, p->vm->name);
	else if (!is_carried(p, file))
		migrate_judge_file(t, p, file->path,
		    !p->live || p->copy->type == VM_TYPE_HVM);
	else if (lacks)
		migrate_say(t, MIGRATE_MENDED, "file",
		    "%s lacks the %s %s, and gets a copy.", p->to->name,
		    needs_noun(file), file->path);
}

void
migrate_judge_files(struct migrate_target *t, const struct passage *p)
{
	struct moveneeds_setting settings[MOVENEEDS_SETTINGS];
	size_t n = settings_there(settings, p);
	const struct need *file;

	judge_scripts(t, p);
	for (size_t i = 0; i < n; i++)
		judge_setting(t, p, &settings[i]);
	for (size_t i = 0; (file = boot_file(p, i)) != NULL; i++)
		judge_boot_file(t, p, file);
}
