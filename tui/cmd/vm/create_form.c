/* The forms of create, import and clone. */
#include "tui/cmd/vm/create_form.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/xen/xlcfg.h"
#include "tui/call/choices.h"
#include "tui/call/file_operands.h"
#include "tui/cmd/vm/create_check.h"
#include "tui/cmd/vm/create_read.h"
#include "tui/cmd/vm/firmware_option.h"

static const char *
source_option(const char *value)
{
	if (globs_match("*.[Ii][Ss][Oo]", value))
		return "--iso";
	return strpbrk(value, "/:") != NULL ? "--image" : "--template";
}

static void
offer_sources(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char size[UNITS_TEXT];

	for (const struct template *t = inv->templates;
	     t < inv->templates + inv->ntemplates; t++)
		field_choice(out, t->name, "%s, %s, %s",
		    units_text_kb(size, t->kb), t->type, t->setup);
	offer_isos(out, call, m);
	if (out->n > 0 && !verb_call_flag(call, "--clone"))
		field_initial(out, "%s", out->choices[0].value);
}

/* What the source implies; false if it is unknown. */
static bool
read_defaults(struct create *c, struct newvm *n, const struct verb_call *call,
    const struct model *m)
{
	size_t name = verb_begins_with(call->verb, IS_SOURCE);
	struct err ignored;

	*c = (struct create){ .template = verb_call_option(call, "--template"),
		.iso = verb_call_option(call, "--iso"),
		.image = name > 0 && call->args.n > 0 ?
		    call->args.v[0] :
		    verb_call_option(call, "--image"),
		.setup = verb_call_option(call, "--setup") };
	*n = (struct newvm){
		.name = call->args.n > name ? call->args.v[name] : "",
		.pool_name = verb_call_option(call, "--pool"),
	};
	n->cluster = offer_place(&n->host, call, m);
	verb_read_size(&n->mem_kb, "--memory",
	    verb_call_option(call, "--memory"), true, &ignored);
	return (c->template != NULL || c->iso != NULL || c->image != NULL) &&
	    create_defaults(c, n, m, NULL) == 0;
}

static void
put_size(struct field_offer *out, int64_t kb)
{
	long long mib = kb / 1024;

	if (mib > 0 && mib % 1024 == 0)
		field_initial(out, "%lldG", mib / 1024);
	else if (mib > 0)
		field_initial(out, "%lldM", mib);
}

static void
offer_memory(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m))
		put_size(out, n.mem_kb);
}

static void
offer_vcpus(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m))
		field_initial(out, "%d", n.vcpus);
}

static void
offer_disk(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m))
		put_size(out, c.root_kb > 0 ? c.root_kb : c.source_kb[0]);
}

static void
offer_type(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m))
		field_initial(out, "%s", c.type);
}

static void
offer_setup(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m) && c.image == NULL)
		field_initial(out, "%s", c.setup);
}

/* With the addresses of its networks. False if the fields are not valid yet. */
static bool
read_joined(struct newvm *n, struct arena *a, const struct verb_call *call,
    const struct model *m)
{
	struct err ignored;
	uint32_t host;

	return call->args.n == verb_operands(call->verb).n &&
	    verb_create_read_vm(n, a, offer_place(&host, call, m), call, m,
		&ignored) == 0 &&
	    newvm_join(n, m, &ignored) == 0;
}

/* An imported guest keeps its own settings. */
static void
offer_address(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct arena a = { NULL };
	char list[NETSPEC_LIST];
	struct newvm n;

	if (read_joined(&n, &a, call, m) && n.net.addressed)
		field_initial(out, "%s", netspec_addresses(list, &n.net));
	else if (!verb_begins_with(call->verb, IS_SOURCE) &&
	    !verb_call_flag(call, "--image"))
		field_initial(out, "dhcp");
	arena_free(&a);
}

/* Takes the gateway that a network or another VM has in the same subnet. */
static void
borrow_gateway(struct newvm *n, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct arena a = { NULL };
	struct xlcfg c;

	for (size_t i = 0; i < conf->nnetworks; i++)
		netspec_inherit(&n->net, conf->networks[i].gateway, NULL);
	for (size_t i = 0;
	     i < model_nvms(m) && netspec_unrouted(&n->net) != NETSPEC_FAMILIES;
	     i++) {
		const struct vm *vm = model_vm_at(m, i);
		const struct def *d = def_of_vm(m, vm, MODEL_NONE);

		if (d == NULL || vm->cluster != n->cluster ||
		    strstr(d->text, NEWVM_GATEWAY) == NULL)
			continue;
		arena_reset(&a);
		xlcfg_read(&c, &a, d->text, d->len);
		netspec_inherit(&n->net, xlcfg_string(&c, NEWVM_GATEWAY), NULL);
	}
	arena_free(&a);
}

static void
offer_gateway(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct arena a = { NULL };
	char list[NETSPEC_LIST];
	struct create c;
	struct newvm n;

	if (read_defaults(&c, &n, call, m) && c.iso == NULL &&
	    strcmp(c.setup, "none") != 0 && read_joined(&n, &a, call, m)) {
		borrow_gateway(&n, m);
		field_initial(out, "%s", netspec_gateways(list, &n.net));
	}
	arena_free(&a);
}

static bool
is_users_file(const char *name)
{
	char *path = verb_files_own(name);
	bool exists = path != NULL;

	x_free(path);
	return exists;
}

static void
offer_key(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct create c;
	struct newvm n;

	for (const char *const *key = verb_files_keys; *key != NULL; key++)
		if (is_users_file(*key))
			field_choice(out, *key, "your key");
	if (out->n > 0 && read_defaults(&c, &n, call, m) &&
	    create_needs_key(&c))
		field_initial(out, "%s", out->choices[0].value);
	if (is_users_file("~/.ssh/authorized_keys"))
		field_choice(out, "~/.ssh/authorized_keys",
		    "all who can log in here");
}

/* Where the plan would put it; false if nowhere. Once the other fields are
 * valid, they decide as they will for the plan. */
static bool
place(struct newvm *n, struct arena *a, const struct verb_call *call,
    const struct model *m)
{
	struct create c, typed;
	struct err ignored;
	struct plan none;

	plan_init(&none);
	read_defaults(&c, n, call, m);
	if (n->name[0] != '\0' &&
	    (verb_create_read(&typed, a, c.image, call, &ignored) != 0 ||
		verb_create_read_vm(n, a, CONF_NO_CLUSTER, call, m, &ignored) !=
		    0 ||
		create_defaults(&typed, n, m, &ignored) != 0 ||
		newvm_join(n, m, &ignored) != 0))
		read_defaults(&c, n, call, m);
	return n->cluster != CONF_NO_CLUSTER &&
	    newvm_place(n, &none, m, &ignored) == 0;
}

static void
offer_new_host(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct arena a = { NULL };
	struct newvm n;

	offer_hosts(out, call, m);
	if (place(&n, &a, call, m))
		field_initial(out, "%s", model_host(m, n.host)->name);
	arena_free(&a);
}

static void
offer_new_pool(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct arena a = { NULL };
	struct newvm n;

	offer_pools(out, call, m);
	if (place(&n, &a, call, m))
		field_initial(out, "%s", n.pool->name);
	arena_free(&a);
}

static void
offer_clone_name(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	if (call->args.n > 0)
		offer_copy_name(out, call->args.v[0], m);
}

static void
offer_import_name(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const char *name = inventory_of(m)->source.name;

	if (call->args.n > 0 && name != NULL)
		field_initial(out, "%s", name);
}

/* clang-format off */
#define NAME_HELP "letters and digits, with . _ or - between them"
#define MORE_LIST (FIELD_MORE | FIELD_LIST)
#define ADDRESS \
	{ "Network", "--network", "a named network; network add makes one", \
	    FIELD_LIST, .offer = offer_networks }, \
	{ "Address", "--address", .flags = FIELD_LIST, .offer = offer_address }
#define HARDWARE \
	{ "Memory", "--memory", "such as 512M or 4G", .initial = "1G", \
	    .offer = offer_memory }, \
	{ "vCPUs", "--vcpus", "virtual CPUs", .initial = "1", \
	    .offer = offer_vcpus }, \
	{ "Disk", "--disk", "the root disk's size; \"10G, 50G\" adds an empty disk", \
	    FIELD_LIST, .offer = offer_disk }, \
	ADDRESS, \
	{ "Gateway", "--gateway", .flags = FIELD_LIST | FIELD_PROPOSES, \
	    .offer = offer_gateway }, \
	{ "SSH key", "--ssh-key", .flags = FIELD_PROPOSES, .offer = offer_key }, \
	{ "Pool", "--pool", .flags = FIELD_FIRM, .offer = offer_new_pool }, \
	{ "Host", "--on", .flags = FIELD_FIRM, .offer = offer_new_host }
#define MORE_NETWORK \
	{ "DNS", "--dns", .flags = MORE_LIST }, \
	{ "User data", "--user-data", "a file with your own data for cloud-init", \
	    .flags = FIELD_MORE }, \
	{ "Do not start", "--no-start", .flags = FIELD_MORE }
#define MORE_LIMITS \
	{ "Max memory", "--max-memory", .flags = FIELD_MORE }, \
	{ "Max vCPUs", "--max-vcpus", .flags = FIELD_MORE }, \
	{ "MAC", "--mac", .flags = MORE_LIST }
#define MORE_SETTINGS \
	{ "Cluster", "--cluster", .flags = FIELD_MORE | FIELD_FIRM, \
	    .offer = offer_clusters }, \
	{ "Bridge", "--bridge", "\"xenbr0, xenbr1\" makes two NICs", MORE_LIST, \
	    .offer = offer_bridges }, \
	MORE_NETWORK, \
	{ "Description", "--description", .flags = FIELD_MORE }, \
	{ "Swap", "--swap", .flags = FIELD_MORE }, \
	MORE_LIMITS, \
	{ "VLAN", "--vlan", .flags = MORE_LIST }, \
	{ "Priority", "--priority", .flags = FIELD_MORE }, \
	{ "Type", "--type", "the virtualization mode", FIELD_MORE, \
	    .words = CREATE_TYPES, .offer = offer_type }, \
	{ "Setup", "--setup", "how the guest learns its name and address", \
	    FIELD_MORE, .words = CREATE_SETUPS, .offer = offer_setup }, \
	{ "Firmware", "--firmware", .flags = FIELD_MORE, \
	    .offer = firmware_option_offer }, \
	{ "Kernel", "--kernel", .flags = FIELD_MORE }, \
	{ "Ramdisk", "--ramdisk", "the kernel's initrd", .flags = FIELD_MORE }, \
	{ "Arguments", "--extra", "the kernel's arguments", .flags = FIELD_MORE }
/* clang-format on */

static const struct verb_field create_fields[] = {
	{ "Name", .help = NAME_HELP },
	{ "Source", "--template",
	    "a template, an ISO from iso add, or an image's path",
	    FIELD_PROPOSES, .offer = offer_sources, .others = "--iso --image",
	    .option_for = source_option },
	HARDWARE,
	MORE_SETTINGS,
	{ .label = NULL },
};

static const struct verb_field import_fields[] = {
	{ "Source",
	    .help = "an image, tarball, export or VMware folder here, or "
		    "ssh://HOST" },
	{ "Name", .help = NAME_HELP, .offer = offer_import_name },
	HARDWARE,
	MORE_SETTINGS,
	{ .label = NULL },
};

static const struct verb_field clone_fields[] = {
	{ "VM", .help = "a running VM is copied from snapshots",
	    .offer = offer_vms },
	{ "Name", .help = NAME_HELP, .offer = offer_clone_name },
	{ "Count", "--count", .initial = "1" },
	ADDRESS,
	{ "Host", "--on", .offer = offer_hosts },
	{ "Gateway", "--gateway", .flags = MORE_LIST },
	{ "SSH key", "--ssh-key", .flags = FIELD_MORE, .offer = offer_key },
	MORE_NETWORK,
	{ "Memory", "--memory", "by default the original's",
	    .flags = FIELD_MORE },
	{ "vCPUs", "--vcpus", "by default the original's",
	    .flags = FIELD_MORE },
	MORE_LIMITS,
	{ "Bridge", "--bridge", "one for each NIC; by default the original's",
	    .flags = MORE_LIST },
	{ "Description", "--description", .flags = FIELD_MORE },
	{ "Priority", "--priority", .flags = FIELD_MORE },
	{ "Plain copy", "--keep-identity", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb_form verb_create_form = { "Create a VM",
	.fields = create_fields };
const struct verb_form verb_import_form = { "Import a VM",
	.fields = import_fields };
const struct verb_form verb_clone_form = { "Clone a VM",
	.fields = clone_fields };
