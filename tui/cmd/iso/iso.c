/* iso add, copy, list and delete. */
#include <stdio.h>
#include <string.h>

#include "core/pools/pool.h"
#include "core/storage/iso.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/template/download.h"

#define GUARD_UPDATES                                                          \
	"%s is unreachable. Guard updates its ISOs when it is back."

/* On the first reachable host of --cluster, or of any. */
static int
begin(struct task *t, uint32_t *cluster, const struct plan *p,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	uint32_t host;

	*cluster = CONF_NO_CLUSTER;
	if (verb_call_flag(call, "--cluster") &&
	    verb_call_place(cluster, &host, call, m, err) != 0)
		return -1;
	for (host = 0; host < model_nhosts(m); host++)
		if (iso_belongs_on(m, host, *cluster) &&
		    inventory_of(m)->host_error[host] == NULL) {
			task_init(t, p, model_conf(m), host);
			return 0;
		}
	err_set(err, ERR_UNREACHABLE, "each host is unreachable or read-only");
	return -1;
}

static void
spread(struct verb_result *out, struct task *t, const char *name,
    uint32_t cluster, const struct model *m)
{
	const char *skipped = iso_spread(t, name, cluster, m);

	if (skipped != NULL && conf_self(model_conf(m)) != CONF_NO_HOST)
		verb_warn(out, GUARD_UPDATES, skipped);
	else if (skipped != NULL)
		verb_warn(out, ISO_SKIPPED, skipped, name);
	verb_preview(out, "Each host gets %s in %s.", name,
	    conf_iso_directory(model_conf(m)));
	task_add(&out->plan, t, "copy %s to the hosts", name);
	out->harmless = true;
}

static int
plan_new(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *name = verb_call_option(call, "--name");
	struct verb_download d;
	uint32_t cluster;
	struct task t;

	if (verb_download_read(&d, call->args.v[0], call, err) != 0)
		return -1;
	if (name == NULL)
		name = d.name;
	if (iso_check_name(name, err) != 0)
		return err_prefix(err, "--name");
	if (iso_find(m, MODEL_NONE, name, NULL) != NULL) {
		err_set(err, ERR_REFUSED,
		    "%s exists already. Give another --name, or use iso copy "
		    "for hosts that lack it",
		    name);
		return err_because(err, BECAUSE_MADE_BEFORE);
	}
	if (begin(&t, &cluster, &out->plan, call, m, err) != 0)
		return -1;
	STEP_PUT(&t.args, .source = d.file, .image.checksum = d.checksum);
	task_step(&t, TASK_PREPARE, TASKSTEP_ISO_FETCH, "fetch and check %s",
	    name);
	task_recovery(&t, TASK_THEN_CLEAN);
	spread(out, &t, name, cluster, m);
	return 0;
}

static int
plan_spread(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t cluster;
	struct task t;

	if (iso_find(m, MODEL_NONE, call->args.v[0], err) == NULL ||
	    begin(&t, &cluster, &out->plan, call, m, err) != 0)
		return -1;
	spread(out, &t, call->args.v[0], cluster, m);
	return 0;
}

static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	const struct vm *user;
	const char *name;
	uint32_t cluster;
	struct task t;

	name = call->args.v[0];
	user = iso_user(m, name);
	if (user != NULL && firmware_is_name(name))
		return err_set(err, ERR_REFUSED,
		    "%s boots with it. First run: xendeck set %s --firmware "
		    "FILE",
		    user->name, user->name);
	if (user != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has it in its drive. First run: xendeck set %s --cd "
		    "none",
		    user->name, user->name);
	if (iso_find(m, MODEL_NONE, name, err) == NULL ||
	    begin(&t, &cluster, &out->plan, call, m, err) != 0)
		return -1;
	STEP_PUT(&t.args, .path = iso_path(path, model_conf(m), name));
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		if (!iso_belongs_on(m, i, cluster))
			continue;
		if (inventory_of(m)->host_error[i] != NULL)
			verb_warn(out,
			    conf_self(model_conf(m)) != CONF_NO_HOST ?
				GUARD_UPDATES :
				"%s is unreachable, and keeps any copy.",
			    model_host(m, i)->name);
		else if (iso_find(m, i, name, NULL) != NULL)
			task_step(&t, TASK_FINISH, TASKSTEP_ISO_DELETE,
			    "delete %s", name)
			    ->host = i;
	}
	task_add(&out->plan, &t, "delete the ISO %s", name);
	return 0;
}

static void
add_row(struct listing *out, const struct iso *iso, const struct model *m)
{
	const struct vm *user = iso_user(m, iso->name);
	struct buf hosts = BUF_INIT(TASK_MAX);

	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct iso *copy = iso_find(m, i, iso->name, NULL);

		if (copy != NULL)
			buf_printf(&hosts, "%s%s%s", hosts.len > 0 ? " " : "",
			    model_host(m, i)->name,
			    copy->bytes != iso->bytes ? " (differs)" : "");
	}
	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = FOR_ISO, .iso = iso->name });
	listing_text(out, iso->name);
	listing_size(out, iso->bytes / 1024);
	listing_text(out, user != NULL ? user->name : "");
	listing_text(out, hosts.p);
	buf_free(&hosts);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "iso", "size", "vm", "hosts",
		NULL };
	static const struct listing_key keys[] = {
		{ 'n', "New VM", "create" },
		{ '+', "Add", "iso add" },
		{ 'c', "Copy", "iso copy" },
		{ 'd', "Delete", "iso delete" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);
	struct err err;

	out->columns = columns;
	out->keys = keys;
	for (size_t i = 0; i < inv->nisos; i++)
		if (iso_find(m, MODEL_NONE, inv->isos[i].name, NULL) ==
		    &inv->isos[i])
			add_row(out, &inv->isos[i], m);
	if (inventory_check_whole(m, &err) != 0)
		snprintf(out->note, sizeof out->note, "%.399s", err.msg);
	row_filter_named(out, "iso", call);
}

static const struct verb_field fields[] = {
	{ "File", .help = "an ISO on this machine, or its URL" },
	{ "Checksum", .option = "--checksum" },
	{ "Name", .option = "--name" },
	{ .label = NULL },
};

const struct verb verb_iso_add = {
	.name = "iso add",
	.also = ALSO("iso import"),
	.title = "Add an ISO",
	.operands = { { "FILE|URL", .file = FILE_IMAGE } },
	.options = OPTIONS(OPTION_CHECKSUM,
	    { "--name", "NAME", .help = "by default that of the file" },
	    OPTION_CLUSTER),
	.help = "copy an installer ISO to the hosts",
	.callings = "upload, download",
	.examples = "iso add alpine-virt.iso",
	.plan = plan_new,
	.wants = WANT_POOLS | WANT_ISOS,
	.subjects = FOR_ISO,
	.fields = &(const struct verb_form){ "Add an ISO", .fields = fields },
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_iso_copy = {
	.name = "iso copy",
	.title = "Copy an ISO to all hosts",
	.operands = { { "ISO", .type = IS_ISO } },
	.options = OPTIONS(OPTION_CLUSTER),
	.help = "copy an ISO to the hosts that lack it",
	.examples = "iso copy debian-13-netinst.iso",
	.plan = plan_spread,
	.wants = WANT_POOLS | WANT_ISOS,
	.subjects = FOR_ISO,
};

const struct verb verb_iso_list = {
	.name = "iso list",
	.also = ALSO("cd list"),
	.title = "List the ISOs",
	.operands = { { "ISO", .type = IS_ISO | IS_OPTIONAL } },
	.help = "list the installer ISOs",
	.search = "cd dvd upload",
	.callings = "iso",
	.examples = "iso list",
	.list = list,
	.wants = WANT_POOLS | WANT_ISOS,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_POOL | FOR_TEMPLATE,
};

const struct verb verb_iso_delete = {
	.name = "iso delete",
	.title = "Delete an ISO",
	.operands = { { "ISO", .type = IS_ISO } },
	.help = "delete an ISO from all hosts",
	.examples = "iso delete debian-13-netinst.iso",
	.plan = plan_delete,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_POOLS | WANT_ISOS,
	.subjects = FOR_ISO,
	.done_if = BECAUSE_ABSENT,
};
