/* A VM's new name in its definitions, too: else the next start would bring back
 * the old one, and nobody would find it by the new one until then. A stopped VM
 * has nothing else to rename.
 *
 * The step that names the VM is REQ_RENAME, or for a stopped VM a REQ_DEF_NOTE
 * with the new name. By it, the journal hands notices and history on. */
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/autostart.h"
#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/commands/command.h"
#include "core/commands/unfinished.h"
#include "core/model/absent.h"
#include "core/model/backupname.h"
#include "core/model/debtindex.h"
#include "core/model/defdiff.h"
#include "core/model/defedit.h"
#include "core/model/defpending.h"
#include "core/model/pacemaker.h"
#include "core/pools/copies.h"
#include "core/protect/remedy.h"
#include "core/safety/safety.h"
#include "core/xen/xlpatch.h"

struct renaming {
	const struct vm *vm;
	const char *name;
	char repository[BACKUPNAME_SIZE];
	const struct model *m;
};

/* Two of one name are why one of them is renamed. The other one keeps that
 * name's backups. */
static void
renaming_init(struct renaming *x, const struct vm *vm, const char *name,
    const struct model *m)
{
	*x = (struct renaming){ .vm = vm, .name = name, .m = m };
	backupname_of(x->repository, m, vm);
	if (vm->conflict == CONFLICT_NAME && strcmp(x->repository, vm->name) == 0)
		x->repository[0] = '\0';
}

/* The VM's own definition on that host; or NULL. */
static const struct def *
def_on(const struct renaming *x, uint32_t host)
{
	const struct def *d = def_of_vm(x->m, x->vm, host);

	if (d == NULL || model_host(x->m, host)->cluster != x->vm->cluster ||
	    def_is_another(d, x->vm) ||
	    (x->vm->conflict == CONFLICT_NAME && host != x->vm->host))
		return NULL;
	return d;
}

static int
put_renamed(struct buf *text, const struct renaming *x, uint32_t host,
    struct err *err)
{
	struct arena a = { NULL };
	int rc = defedit_rename_keeping(text,
	    defpending_def(&a, x->m, x->vm, host), x->name, x->repository, err);

	arena_free(&a);
	return rc;
}

static int
write_def(struct plan *p, const struct renaming *x, uint32_t host,
    struct err *err)
{
	const struct def *d = def_on(x, host);
	struct buf text = BUF_INIT(DEFS_FILE_MAX + 1);
	int rc;

	rc = put_renamed(&text, x, host, err);
	if (rc == 0)
		rc = defplan_write(p, x->m, x->vm, host, d->path, d, text.p, err);
	buf_free(&text);
	return rc;
}

/* The records get the definition of the host that has the current disks. */
static void
rename_records(struct plan *p, const struct renaming *x, uint32_t after)
{
	uint32_t host = current_holder(x->m, x->vm);
	struct buf text = BUF_INIT(DEFS_FILE_MAX + 1);

	if (host == MODEL_NONE || def_on(x, host) == NULL)
		return;
	if (put_renamed(&text, x, host, NULL) == 0)
		copies_plan_update(p, NULL, x->m, x->vm, text.p, after);
	buf_free(&text);
}

/* Whether that host may have a definition, and cannot be written now. */
static bool
misses(const struct renaming *x, uint32_t host)
{
	const struct host *h = model_host(x->m, host);

	return h->cluster == x->vm->cluster && (model_defs(x->m, host) == NULL ||
	    (h->health != HOST_LIVE && def_on(x, host) != NULL));
}

/* After the first host's file. The other hosts' changes are pending from then on,
 * if a UUID tells which of their definitions is meant. */
static uint32_t
add_note(struct plan *p, const struct renaming *x, const struct def *d)
{
	uint32_t written = (uint32_t)p->n - 1;
	char uuid[UUID_STR];
	struct request r;
	struct buf patch;

	request_init(&r, REQ_DEF_NOTE);
	r.host = p->steps[written].req.host;
	r.cluster = x->vm->cluster;
	r.uuid = x->vm->uuid;
	r.name = x_strdup(x->vm->name);
	r.arg = x->vm->ncopies == 0 ? x_strdup(x->name) : NULL;
	if (!uuid_is_nil(&d->uuid)) {
		buf_init(&patch, BUF_UNLIMITED);
		xlpatch_text(&patch, "name", x->name);
		defedit_put_repository(&patch, x->name, x->repository);
		uuid_format(uuid, &d->uuid);
		r.arg2 = x_strdup(uuid);
		r.body = x_strdup(patch.p);
		buf_free(&patch);
	}
	plan_after(p, plan_add(p, &r, NULL), written);
	return written + 1;
}

static bool
needs_note(const struct renaming *x, const struct def *d)
{
	for (uint32_t i = 0; i < model_nhosts(x->m); i++)
		if (misses(x, i) && !uuid_is_nil(&d->uuid))
			return true;
	return x->vm->ncopies == 0;
}

int
action_rename_defs(struct plan *p, const struct vm *vm, const char *name,
    const struct model *m, struct err *err)
{
	uint32_t renamed = vm->ncopies > 0 ? (uint32_t)p->n - 1 : UINT32_MAX;
	bool written = false;
	struct renaming x;

	if (vm->conflict == CONFLICT_NONE && copies_check_rename(m, vm, err) != 0)
		return -1;
	if (copyindex_check_name(m, vm->cluster, name, err) != 0 ||
	    autostart_check_copies(m, vm, err) != 0)
		return -1;
	renaming_init(&x, vm, name, m);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct def *d = def_on(&x, i);

		if (d == NULL || misses(&x, i))
			continue;
		if (write_def(p, &x, i, err) != 0) {
			if (vm->ncopies == 0)
				return -1;
			continue; /* action_rename_warn says so */
		}
		if (renamed != UINT32_MAX)
			plan_after(p, (uint32_t)p->n - 2, renamed);
		if (!written && needs_note(&x, d))
			renamed = add_note(p, &x, d);
		written = true;
	}
	if (renamed == UINT32_MAX)
		return absent_refuse_undefined(err, m, vm);
	rename_records(p, &x, renamed);
	return 0;
}

/* --- A stopped VM --------------------------------------------------------- */

/* By the rules for xl rename, as xl must start it by that name. */
static int
check_name(const struct vm *vm, const char *name, const struct model *m,
    struct err *err)
{
	const struct vm *other = name == NULL ? NULL :
	    model_find_vm(m, vm->cluster, &(struct uuid){ { 0 } }, name);
	struct command c;
	struct request r;
	int rc;

	if (other != NULL)
		return err_set(err, ERR_REFUSED, "a VM named %.100s already exists",
		    name);
	action_request(&r, REQ_RENAME, vm,
	    &(struct vm_copy){ .host = vm->host, .domid = 1 }, m);
	r.arg = x_strdup(name);
	rc = command_build(&c, model_conf(m), &r, err);
	if (rc == 0)
		command_free(&c);
	request_free(&r);
	return rc;
}

static int
check_stopped(const struct vm *vm, const struct model *m, struct err *err)
{
	FOR_EACH_HOST (h, m) {
		if (h->cluster != vm->cluster)
			continue;
		if (h->health != HOST_LIVE && !notice_host_is_down(m, h))
			return err_set(err, ERR_UNREACHABLE, "cannot verify whether "
			    "%.100s is running: %.100s is not reporting (%s)",
			    vm->name, h->name, host_health_name(h->health));
		if (h->health == HOST_LIVE && host_makes_again(h, vm->name))
			return err_set(err, ERR_REFUSED, "%.100s is restarting on "
			    "%.100s; rename it once it runs", vm->name, h->name);
	}
	return 0;
}

int
action_rename_check(const struct vm *vm, const char *name, const struct model *m,
    struct err *err)
{
	if (check_stopped(vm, m, err) != 0 || check_name(vm, name, m, err) != 0 ||
	    pacemaker_check_unmanaged(m, vm->cluster, vm->name, err) != 0)
		return -1;
	if (vm->ncopies == 0 && debtindex_wants(m, vm))
		return remedy_refuse(err, remedy_for_down(m, vm), m,
		    "an unfinished job has left %.64s down; first", vm->name);
	return unfinished_check_vm(m, vm->cluster, vm->name, err);
}

/* --- What keeps the old name ---------------------------------------------- */

static bool
can_write(const struct renaming *x, uint32_t host)
{
	struct plan p;
	bool can;

	plan_init(&p);
	can = def_on(x, host) != NULL && write_def(&p, x, host, NULL) == 0;
	plan_free(&p);
	return can;
}

void
action_rename_warn(struct buf *out, const struct vm *vm, const char *name,
    const struct model *m)
{
	bool any = false, noted = false;
	struct renaming x;

	renaming_init(&x, vm, name, m);
	for (uint32_t i = 0; !any && i < model_nhosts(m); i++) {
		any = can_write(&x, i);
		noted = any && !uuid_is_nil(&def_on(&x, i)->uuid);
	}
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (misses(&x, i) && noted)
			buf_printf(out, "%s is unreachable. It gets the new name "
			    "before xendeck starts the VM there.\n",
			    model_host(m, i)->name);
		else if (misses(&x, i) || (def_on(&x, i) != NULL && !can_write(&x, i)))
			buf_printf(out, "A definition on %s keeps the old name: change "
			    "it there before the next start.\n",
			    model_host(m, i)->name);
	if (conf_find_backup(model_conf(m), vm->cluster, vm->name) != NULL &&
	    (!any || x.repository[0] == '\0'))
		buf_printf(out, "The backups of %s keep that name, and %s starts "
		    "without any.\n", vm->name, name);
}
