/* template add, list and delete. Templates are files on this machine, and under
 * HA on every host. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/create/create.h"
#include "core/pools/dependants.h"
#include "core/pools/privacy.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "tui/call/choices.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/template/download.h"
#include "tui/cmd/vm/create_check.h"

static int
put_disk(struct task *t, const struct obs_disk *d, const struct model *m,
    struct err *err)
{
	char path[DISK_PATH_MAX];

	if (vmdisk_device(path, m, t->host, d, err) != 0)
		return -1;
	if (privacy_is_encrypted(m, pool_volume(m, t->host, path)))
		risks_add(&t->risks, RISK_PLAINTEXT,
		    "%s would lose its encryption in the template's file",
		    path);
	pool_route(t, m, t->host, path);
	STEP_PUT(&t->args,
	    .image.disks = ONE_ITEM(image_disk, path,
		vmdisk_copy_format(path, d->format)));
	return 0;
}

/* Of the disks beside the root, the first by its device after that one. */
static const struct obs_disk *
next_disk(const struct def *d, const struct obs_disk *root,
    const struct obs_disk *after)
{
	const struct obs_disk *next = NULL;

	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks; o++)
		if (o != root && vmdisk_is_own(o) && !vmdisk_is_seed(o) &&
		    (after == NULL || strcmp(o->vdev, after->vdev) > 0) &&
		    (next == NULL || strcmp(o->vdev, next->vdev) < 0))
			next = o;
	return next;
}

/* Without its other disks, a guest boots with empty mount points. With them,
 * each new VM has their data. So the operator must choose. */
static int
check_disks_chosen(const struct def *d, const struct obs_disk *root,
    const struct verb_call *call, struct err *err)
{
	if (verb_call_flag(call, "--all-disks") ||
	    verb_call_flag(call, "--root-only"))
		return 0;
	for (const struct obs_disk *o = NULL;
	     (o = next_disk(d, root, o)) != NULL;)
		if (!vmdisk_is_swap(o))
			return err_set(err, ERR_REFUSED,
			    "%s also has disk %s; add --all-disks, or "
			    "--root-only if new VMs do not need it",
			    d->name, o->vdev);
	return 0;
}

/* A template has only whole disks, so its fstab would not find that one. */
static int
check_whole(const struct def *d, const struct obs_disk *o, struct err *err)
{
	if (vmdisk_is_swap(o) || strpbrk(o->vdev, "0123456789") == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "--all-disks: %s is attached as a partition, so new VMs would not "
	    "mount it. To copy the whole VM, run: xendeck clone %s NAME",
	    o->vdev, d->name);
}

/* They keep their letters, because the guest's fstab may count on that. */
static void
put_names(struct task *t, struct verb_result *out,
    const struct obs_disk *const *disks, size_t n)
{
	char old[SOURCE_DISKS] = { 0 }, letters[SOURCE_DISKS];
	struct buf vdevs = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < n; i++)
		old[i] = vmdisk_letter(disks[i]->vdev);
	create_name_disks(letters, &vdevs, old, n);
	STEP_PUT(&t->args, .image.vdevs = vdevs.p);
	buf_free(&vdevs);
	for (size_t i = 0; i < n; i++)
		if (old[i] != letters[i])
			verb_warn(out, "Disk %s becomes xvd%c in new VMs.",
			    disks[i]->vdev, letters[i]);
}

static int
put_disks(struct task *t, struct verb_result *out, const struct def *d,
    const struct obs_disk *root, bool all, const struct model *m,
    struct err *err)
{
	const struct obs_disk *disks[SOURCE_DISKS] = { root };
	size_t n = 1;

	for (const struct obs_disk *o = NULL;
	     (o = next_disk(d, root, o)) != NULL;) {
		if (!all) {
			verb_warn(out, "Disk %s is skipped.", o->vdev);
			continue;
		}
		if (n == SOURCE_DISKS)
			return err_set(err, ERR_REFUSED,
			    "--all-disks: a template has at most %d disks",
			    SOURCE_DISKS);
		if (check_whole(d, o, err) != 0)
			return -1;
		disks[n++] = o;
	}
	for (size_t i = 0; i < n; i++)
		if (put_disk(t, disks[i], m, err) != 0)
			return -1;
	put_names(t, out, disks, n);
	return 0;
}

static const char *
type_of(const struct def *d)
{
	if (d->type == VM_TYPE_HVM)
		return "hvm";
	return d->type == VM_TYPE_PVH ? "pvh" : "pv";
}

/* After -1 there is no task to free. */
static int
begin_from_vm(struct task *t, struct verb_result *out, const char **type,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct vm *vm =
	    verb_call_find_vm(verb_call_option(call, "--vm"), m, err);
	const struct obs_disk *root;
	uint32_t host;
	const struct def *d =
	    vm != NULL ? vmdisk_definition(&host, vm, m, err) : NULL;

	if (d == NULL || vmdisk_check_stopped(vm, m, err) != 0)
		return -1;
	if ((root = vmdisk_root(d)) == NULL)
		return err_set(err, ERR_FAILED, "%s has no root disk to copy",
		    vm->name);
	if (check_disks_chosen(d, root, call, err) != 0)
		return -1;
	task_init(t, &out->plan, model_conf(m), host);
	t->vm = vm->name;
	if (*type == NULL)
		*type = type_of(d);
	if (put_disks(t, out, d, root, verb_call_flag(call, "--all-disks"), m,
		err) == 0)
		return 0;
	task_free(t);
	return -1;
}

/* A job needs a host, even where it touches none. */
static void
begin_here(struct task *t, const struct plan *p, const struct conf *conf)
{
	uint32_t host = conf_self(conf) != CONF_NO_HOST ? conf_self(conf) : 0;

	while (host + 1 < conf->nhosts &&
	    conf->clusters[conf->hosts[host].cluster].read_only)
		host++;
	task_init(t, p, conf, host);
}

/* Under HA, any host may be the next to run commands. */
static void
add_sharing(struct task *t, struct verb_result *out, const char *text,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct task_step *s = NULL;

	if (conf_self(conf) == CONF_NO_HOST)
		return;
	FOR_EACH_HOST (h, m) {
		if (h->cluster != conf_ha_cluster(conf) ||
		    h->id == conf_self(conf))
			continue;
		if (h->health == HOST_DOWN) {
			verb_warn(out,
			    "%s is unreachable. Guard updates its "
			    "templates when it is back.",
			    h->name);
			continue;
		}
		if (s == NULL)
			s = task_step(t, TASK_FINISH, TASKSTEP_TEMPLATE_SHARE,
			    "%s", text);
		STEP_PUT(&s->args, .peers = ONE_TEXT(h->name));
	}
}

static int
check_source(const struct verb_call *call, struct err *err)
{
	bool vm = verb_call_flag(call, "--vm");

	if (call->args.n == 0 ||
	    call->args.n + vm + verb_call_flag(call, "--debootstrap") != 2)
		return err_set(err, ERR_USAGE,
		    "expected a name and one source: a file or URL, "
		    "--debootstrap or --vm");
	if (!vm && verb_call_flag(call, "--all-disks"))
		return err_set(err, ERR_USAGE, "--all-disks: is only for --vm");
	if (verb_call_flag(call, "--root-only") &&
	    (!vm || verb_call_flag(call, "--all-disks")))
		return err_set(err, ERR_USAGE,
		    "--root-only: is only for --vm without --all-disks");
	if (call->args.n == 1 && verb_call_flag(call, "--checksum"))
		return err_set(err, ERR_USAGE,
		    "--checksum: is only for a file or URL");
	return pool_check_name(call->args.v[0], err);
}

static int
plan_add_template(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *suite = verb_call_option(call, "--debootstrap");
	const char *setup = NULL, *type = NULL;
	struct verb_download d = { .checksum = "" };
	struct task t;

	if (check_source(call, err) != 0 ||
	    verb_call_choice(&setup, call, "--setup", CREATE_SETUPS, err) !=
		0 ||
	    verb_call_choice(&type, call, "--type", CREATE_TYPES, err) != 0)
		return -1;
	if (pool_template(m, call->args.v[0]) != NULL) {
		err_set(err, ERR_REFUSED, "template %s already exists",
		    call->args.v[0]);
		return err_because(err, BECAUSE_MADE_BEFORE);
	}
	if (call->args.n == 2 &&
	    verb_download_read(&d, call->args.v[1], call, err) != 0)
		return -1;
	if (!verb_call_flag(call, "--vm")) {
		char *source = suite != NULL ?
		    x_asprintf("debootstrap:%s", suite) :
		    x_strdup(d.file);

		begin_here(&t, &out->plan, model_conf(m));
		STEP_PUT(&t.args, .source = source,
		    .image.checksum = d.checksum);
		x_free(source);
	} else if (begin_from_vm(&t, out, &type, call, m, err) != 0) {
		return -1;
	}
	STEP_PUT(&t.args, .name = call->args.v[0], .image.setup = setup,
	    .image.type = type);
	task_step(&t, TASK_PREPARE, TASKSTEP_TEMPLATE_BUILD,
	    "build the image of template %s", call->args.v[0]);
	task_step(&t, TASK_FINISH, TASKSTEP_TEMPLATE_PUBLISH,
	    "add the template %s", call->args.v[0]);
	add_sharing(&t, out, "copy the template to the other hosts", m);
	STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN), .recovery.draft = true);
	task_add(&out->plan, &t, "add the template %s", call->args.v[0]);
	out->harmless = true;
	return 0;
}

/* Their clones do not need them. One that was given to a VM stays. */
static void
remove_copies(struct verb_result *out, const char *name, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct conf *conf = model_conf(m);

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		struct task t;

		if (templatecache_template(v) == NULL ||
		    strcmp(templatecache_template(v), name) != 0 ||
		    conf->clusters[conf->hosts[v->host].cluster].read_only ||
		    vmdisk_user(m, v, NULL) != NULL ||
		    dependants_check(m, v, DEPENDANTS_BY_DATA, NULL) != 0)
			continue;
		task_init(&t, &out->plan, conf, v->host);
		volplan_change(&t, v, TASKSTEP_REMOVE, "remove");
		task_add(&out->plan, &t, "remove %s", v->path);
	}
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (inv->host_error[i] != NULL)
			verb_warn(out,
			    "%s is not listed, and keeps any copy in its "
			    "pools.",
			    model_host(m, i)->name);
}

static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct task t;

	if (pool_find_template(m, call->args.v[0], err) == NULL)
		return -1;
	begin_here(&t, &out->plan, model_conf(m));
	STEP_PUT(&t.args, .name = call->args.v[0]);
	task_step(&t, TASK_FINISH, TASKSTEP_TEMPLATE_DELETE,
	    "delete the template %s", call->args.v[0]);
	add_sharing(&t, out, "delete the template on the other hosts", m);
	STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN), .recovery.draft = true);
	task_add(&out->plan, &t, "delete the template %s", call->args.v[0]);
	remove_copies(out, call->args.v[0], m);
	snprintf(out->word, sizeof out->word, "%s", call->args.v[0]);
	return 0;
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "template", "size", "type",
		"setup", NULL };
	static const struct listing_key keys[] = {
		{ 'n', "New VM", "create" },
		{ '+', "Add", "template add" },
		{ 'd', "Delete", "template delete" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);

	out->columns = columns;
	out->keys = keys;
	if (inv->template_error != NULL)
		snprintf(out->note, sizeof out->note, "%s",
		    inv->template_error);
	for (size_t i = 0; i < inv->ntemplates; i++) {
		listing_row(out);
		listing_about(out,
		    &(struct subject){ .kind = FOR_TEMPLATE,
			.template = inv->templates[i].name });
		listing_text(out, inv->templates[i].name);
		listing_size(out, inv->templates[i].kb);
		listing_text(out, inv->templates[i].type);
		listing_text(out, inv->templates[i].setup);
	}
	row_filter_named(out, "template", call);
}

static const struct verb_option options[] = {
	{ "--debootstrap", "SUITE", .help = "install this Debian release" },
	{ "--vm", "VM", IS_VM, .help = "copy the root disk of a stopped VM" },
	{ "--all-disks", .help = "and its other disks" },
	{ "--root-only", .help = "or leave those out" },
	OPTION_NO_ENCRYPT,
	OPTION_CHECKSUM,
	{ "--type", CREATE_TYPES, IS_CHOICE,
	    .help = CREATE_TYPES "; by default what boots it" },
	{ "--setup", CREATE_SETUPS, IS_CHOICE, .help = CREATE_SETUPS },
	{ .name = NULL },
};

static const struct verb_field fields[] = {
	{ "Name", .help = "the template's name" },
	{ "File", .help = "a cloud image, root tarball or export; or its URL",
	    .flags = FIELD_OPTIONAL },
	{ "Checksum", "--checksum", .flags = 0 },
	{ "Type", "--type", "the mode of its VMs; by default what boots it",
	    .words = CREATE_TYPES },
	{ "Setup", "--setup",
	    "how a new guest learns its name; by default what suits it",
	    .words = CREATE_SETUPS },
	{ "VM", "--vm", "instead of a file: a stopped VM's root disk",
	    FIELD_MORE, .offer = offer_stopped_vms },
	{ "All disks", "--all-disks", "that VM's other disks too",
	    .flags = FIELD_MORE },
	{ "Root only", "--root-only", "leave that VM's other disks out",
	    .flags = FIELD_MORE },
	{ "Debian", "--debootstrap", "instead of a file: install this release",
	    .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_template_add = {
	.name = "template add",
	.also = ALSO("template import"),
	.title = "Add a template",
	.operands = { { .name = "NAME" },
	    { "FILE|URL", .type = IS_OPTIONAL, .file = FILE_IMAGE } },
	.options = options,
	.help = "add a cloud image or root tarball as a template",
	.callings = "pull, cloud image, create template, convert to template",
	.examples = "template add debian12 debian-12-generic-amd64.qcow2",
	.plan = plan_add_template,
	.wants = WANT_TEMPLATES,
	.subjects = FOR_TEMPLATE,
	.fields =
	    &(const struct verb_form){ "Add a template", .fields = fields },
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_template_list = {
	.name = "template list",
	.title = "List the templates",
	.operands = { { "TEMPLATE", .type = IS_TEMPLATE | IS_OPTIONAL } },
	.help = "list the templates",
	.callings = "templates, images",
	.examples = "template list",
	.list = list,
	.wants = WANT_TEMPLATES,
	.subjects = FOR_CLUSTER | FOR_POOL,
};

const struct verb verb_template_delete = {
	.name = "template delete",
	.title = "Delete a template",
	.operands = { { "TEMPLATE", .type = IS_TEMPLATE } },
	.help = "delete a template; its VMs do not need it",
	.examples = "template delete debian12",
	.plan = plan_delete,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_TEMPLATES | WANT_POOLS,
	.subjects = FOR_TEMPLATE,
	.done_if = BECAUSE_ABSENT,
};
