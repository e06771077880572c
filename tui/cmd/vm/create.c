/* create, import and clone. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/config/confstore.h"
#include "core/create/clone.h"
#include "core/storage/protect.h"
#include "core/xen/defread.h"
#include "tui/call/choices.h"
#include "tui/call/option_link.h"
#include "tui/cmd/vm/create_check.h"
#include "tui/cmd/vm/create_file.h"
#include "tui/cmd/vm/create_form.h"
#include "tui/cmd/vm/create_read.h"
#include "tui/session/exemptions.h"
#include "tui/session/settings_rules.h"
#include "tui/session/settings_step.h"

static bool
has_volume(const struct newvm *n, const char *role)
{
	char name[DISK_PATH_MAX];

	snprintf(name, sizeof name, "/%s-%s", n->name, role);
	return n->paths.len > 0 && strstr(n->paths.p, name) != NULL;
}

static void
sum_up(struct verb_result *out, const struct newvm *n, const struct model *m)
{
	struct arena mem = { NULL };
	struct def d = { .ndisks = 0 };
	char memory[UNITS_TEXT];

	def_read(&d, &mem, n->text.p, n->text.len);
	snprintf(out->summary, sizeof out->summary,
	    "Create %s on %s in %s: %s, %d vCPU%s, %zu disk%s in %s%s%s.",
	    n->name, model_host(m, n->host)->name,
	    model_conf(m)->clusters[n->cluster].name,
	    units_memory_exact(memory, d.mem_kb), d.vcpus,
	    words_plural((size_t)d.vcpus), d.ndisks, words_plural(d.ndisks),
	    n->pool->name, has_volume(n, "swap") ? "; one is swap" : "",
	    has_volume(n, "seed") ? "; one holds its first-boot settings" : "");
	arena_free(&mem);
}

static void
measure(struct verb_result *out, const struct newvm *n, const struct model *m)
{
	const struct host *h = model_host(m, n->host);
	const struct pool *p = n->pool;

	if (n->start && h->facts.free_kb >= 0)
		out->memory =
		    (struct verb_usage){ "", h->facts.mem_kb - h->facts.free_kb,
			    n->mem_kb, h->facts.mem_kb };
	if (p->free_kb >= 0)
		out->pool = (struct verb_usage){ "", p->size_kb - p->free_kb,
			n->disk_kb, p->size_kb };
	snprintf(out->memory.label, sizeof out->memory.label, "Memory of %s",
	    h->name);
	snprintf(out->pool.label, sizeof out->pool.label, "Pool %s", p->name);
}

enum { CLONES_MAX = 100 };

/* A rule that matches the new name must not outrank the options. */
static void
put_options(struct buf *changes, struct verb_result *out, const struct newvm *n,
    const struct model *m)
{
	struct vm vm = { .id = MODEL_NONE,
		.cluster = n->cluster,
		.name = x_strdup(n->name) };

	if (settings_rules_follow(changes, &vm, n->priority, n->description, m))
		verb_warn(out,
		    "%s gets its own rule for that priority or description.",
		    n->name);
	x_free(vm.name);
}

static int
change_rules(struct plan *p, const struct buf *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	if (changes->len > 0 &&
	    settings_step_lead(p, changes->p, host, m, err) != 0)
		return err_prefix(err, "cannot change the rules for that name");
	return 0;
}

static void
tell_coverage(struct verb_result *out, const struct newvm *n,
    const struct model *m)
{
	struct buf coverage;

	buf_init(&coverage, sizeof out->warning);
	protect_put_coverage(&coverage, n->name, n->pool, m);
	verb_warn(out, "%s", coverage.p);
	if (confstore_vm_rule(model_conf(m), n->cluster, n->name,
		CONFSTORE_MAIN)
		.every_ms != 0)
		snprintf(out->remark, sizeof out->remark, "%s", coverage.p);
	buf_free(&coverage);
}

static void
describe(struct verb_result *out, const struct newvm *n, const struct model *m)
{
	char left[UNITS_TEXT];

	if (n->told.len > 0)
		verb_warn(out, "%s", n->told.p);
	if (n->nics[0].network == NULL ||
	    n->nics[0].network->type != NETWORK_ROUTED)
		verb_create_warn_gateways(out, &n->net);
	if (!exemptions_are_left(m, n->cluster, n->name))
		tell_coverage(out, n, m);
	sum_up(out, n, m);
	verb_preview(out, "On %s in cluster %s; pool %s has %s free.\n\n%s",
	    model_host(m, n->host)->name,
	    model_conf(m)->clusters[n->cluster].name, n->pool->name,
	    units_text_kb(left, n->pool->free_kb), n->text.p);
	for (char *tab = out->preview; (tab = strchr(tab, '\t')) != NULL;)
		*tab = ' ';
}

static int
add_clones(struct verb_result *out, const struct newvm *first, struct clone *c,
    int count, const struct model *m, struct err *err)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	char name[OBS_NAME_MAX + 16];
	uint32_t host = MODEL_NONE;
	int rc = 0;

	for (int i = 0; rc == 0 && i < count; i++) {
		struct newvm n = *first;

		n.seed += (uint64_t)i;
		n.series = first->name;
		n.nth = i;
		if (count > 1) {
			snprintf(name, sizeof name, "%.200s%d", first->name,
			    i + 1);
			n.name = name;
		}
		if ((rc = netspec_nth(&n.net, &first->net, i, err)) != 0)
			break;
		rc = clone_plan(&out->plan, &n, c, m, err);
		host = n.host;
		if (rc == 0 && i == 0)
			describe(out, &n, m);
		if (rc == 0)
			put_options(&changes, out, &n, m);
		if (rc == 0 && count == 1)
			measure(out, &n, m);
		verb_create_warn_name(out, &n, m);
		newvm_free(&n);
	}
	if (rc == 0)
		rc = change_rules(&out->plan, &changes, host, m, err);
	buf_free(&changes);
	return rc;
}

static int
clone_of(const char *origin, struct arena *a, struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct clone c = { .origin = verb_call_find_vm(origin, m, err),
		.keep_identity = verb_call_flag(call, "--keep-identity") };
	struct newvm n;
	int count = 1;

	if (c.origin == NULL ||
	    verb_create_read_vm(&n, a, c.origin->cluster, call, m, err) != 0 ||
	    verb_call_number(&count, call, "--count", CLONES_MAX, err) != 0 ||
	    verb_create_check(out, &n, m, err) != 0)
		return -1;
	if (count > 1 && verb_call_flag(call, "--mac"))
		return err_set(err, ERR_USAGE,
		    "--mac: several clones cannot share an address");
	out->plan.title = x_asprintf("clone %s as %s", c.origin->name, n.name);
	if (add_clones(out, &n, &c, count, m, err) != 0)
		return -1;
	out->harmless = c.seeded && count == 1 && c.origin->ncopies == 0;
	return 0;
}

static int
check_templates(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	if (inventory_of(m)->ntemplates > 0 || verb_call_flag(call, "--iso"))
		return 0;
	if (inventory_of(m)->template_error != NULL)
		return err_set(err, ERR_FAILED, "%s",
		    inventory_of(m)->template_error);
	return err_set(err,
	    verb_call_flag(call, "--template") ? ERR_FAILED : ERR_USAGE,
	    "there is no template yet; add one with template add, or give "
	    "--image or --iso. To boot an existing VM, use start");
}

static bool
gets_address(const struct newvm *n, const struct model *m)
{
	struct newvm joined = *n;

	/* The plan reports a failure. */
	return newvm_join(&joined, m, NULL) != 0 || joined.net.addressed;
}

/* import without a NAME takes that of a .vmx file. */
static int
take_name(struct newvm *n, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const struct sourceinfo *source = &inventory_of(m)->source;

	if (call->args.n == verb_operands(call->verb).n)
		return 0;
	if (source->error != NULL)
		return err_set(err, ERR_FAILED, "%s", source->error);
	if (source->name == NULL)
		return err_set(err, ERR_USAGE,
		    "missing NAME; only a .vmx file supplies one");
	n->name = source->name;
	return 0;
}

static int
create_from(const char *image, struct arena *a, struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct create c;
	struct newvm n;
	int rc;

	if ((image == NULL && check_templates(call, m, err) != 0) ||
	    verb_create_read(&c, a, image, call, err) != 0 ||
	    verb_create_read_vm(&n, a, CONF_NO_CLUSTER, call, m, err) != 0 ||
	    take_name(&n, call, m, err) != 0 ||
	    create_defaults(&c, &n, m, err) != 0 ||
	    verb_create_check(out, &n, m, err) != 0)
		return -1;
	if (image != NULL && strncmp(image, "ssh://", 6) == 0 && n.start &&
	    !gets_address(&n, m))
		return err_set(err, ERR_REFUSED,
		    "the copy would start with the running machine's address; "
		    "add --address or --no-start");
	verb_create_warn_name(out, &n, m);
	if (call->own_key != NULL && create_needs_key(&c)) {
		n.key_file = call->own_key;
		verb_warn(out, "You can log in as root with your key %s.",
		    strrchr(n.key_file, '/') + 1);
	}
	out->plan.title = x_asprintf("create %s", n.name);
	out->harmless = true;
	if (c.iso != NULL && n.start)
		snprintf(out->installs, sizeof out->installs, "%s", n.name);
	rc = create_plan(&out->plan, &n, &c, m, err);
	if (rc == 0) {
		describe(out, &n, m);
		put_options(&changes, out, &n, m);
		measure(out, &n, m);
		rc = change_rules(&out->plan, &changes, n.host, m, err);
	}
	buf_free(&changes);
	newvm_free(&n);
	return rc;
}

/* import takes them from SOURCES on, and clone from CLONED on. */
enum { SOURCES = 4, CLONED = 16 };

static const struct verb_option options[] = {
	{ "--template", "NAME", IS_TEMPLATE, .alias = "-t",
	    .help = "source: a template" },
	{ "--clone", "VM", IS_VM, .help = "source: a VM" },
	{ "--image", "FILE", IS_SOURCE, .file = FILE_IMAGE,
	    .help = "source: an image, tarball or export on this machine" },
	{ "--iso", "ISO", IS_ISO,
	    .help =
		"source: an installer from iso list, or a path on the host" },
	[SOURCES] = { "--disk", "SIZE,...", .alias = "-f",
	    .help =
		"the root disk, by default as large as its source; then empty "
		"disks" },
	{ "--swap", "SIZE", .alias = "-s", .help = "a swap disk" },
	{ "--type", CREATE_TYPES, IS_CHOICE, .help = "the kind of guest" },
	{ "--setup", CREATE_SETUPS, IS_CHOICE,
	    .help = "how the guest gets its settings" },
	{ "--cluster", "NAME", IS_CLUSTER,
	    .help = "create it in this cluster" },
	{ "--pool", "NAME", IS_POOL, .help = "the storage pool" },
	{ "--firmware", "FILE", .file = FILE_BINARY,
	    .help = "boot by UEFI, with this OVMF.fd" },
	{ "--kernel", "PATH", .help = "a kernel on the host, instead of GRUB" },
	{ "--ramdisk", "PATH", .help = "its initrd" },
	{ "--extra", "TEXT", .help = "its arguments" },
	{ "--vlan", "N,...", IS_SEVERAL,
	    .help = "for each NIC; the tag of its frames" },
	{ "--lose-unwritten",
	    .help = "take a suspended VM without its memory" },
	[CLONED] = { "--memory", "SIZE", .alias = "-r",
	    .help =
		"RAM; a bare number is MiB; by default the source's, or 1G" },
	{ "--max-memory", "SIZE", .help = "how much it can get while it runs" },
	{ "--vcpus", "N", .alias = "-c",
	    .help = "by default the source's, or 1" },
	{ "--max-vcpus", "N", .help = "how many it can get while it runs" },
	{ "--description", "TEXT", .alias = "-d",
	    .help = "shown beside the VM" },
	{ "--priority", "N", .help = "1 is the most important, 9 the least" },
	{ "--network", "NAME,...", IS_NETWORK | IS_SEVERAL,
	    .help = "for each NIC; it supplies the address, gateway and DNS" },
	{ "--bridge", "NAME,...", IS_SEVERAL,
	    .help = "one for each NIC; by default that of xl.conf" },
	{ "--mac", "MAC,...", IS_SEVERAL,
	    .help = "for each NIC; new: not an export's" },
	{ "--address", "IP,...", IS_SEVERAL, .alias = "-i",
	    .help = "such as 192.0.2.30/24, or dhcp; 2=IP for NIC 2" },
	{ "--gateway", "IP,...", IS_SEVERAL,
	    .help = "the default routes of IPv4 and IPv6" },
	{ "--dns", "IP,...", IS_SEVERAL, .help = "name servers" },
	{ "--ssh-key", "FILE", .file = FILE_KEY,
	    .help = "public keys for root, or none; by default yours" },
	{ "--user-data", "FILE", .file = FILE_TEXT,
	    .help = "your own data for cloud-init" },
	{ "--on", "HOST", IS_HOST, .help = "by default the planner chooses" },
	{ "--count", "N", .help = "so many clones, numbered from 1" },
	{ "--keep-identity",
	    .help = "let it start with its source's name and addresses; a "
		    "clone is not edited" },
	OPTION_NO_ENCRYPT,
	OPTION_SHARED_LINK,
	{ "--no-start", .help = "leave it stopped" },
	{ .name = NULL },
};

/* Whether this is xl's "create FILE", which takes only --on. */
static bool
names_file(const struct verb_call *call)
{
	for (const struct verb_option *o = options; o->name != NULL; o++)
		if (verb_call_option(call, o->name) != NULL &&
		    strcmp(o->name, "--on") != 0)
			return false;
	return strchr(call->args.v[0], '/') != NULL ||
	    fnmatch("*.cfg", call->args.v[0], 0) == 0;
}

/* The options must suit the source. */
static int
check_options(const struct verb_call *call, bool clones, struct err *err)
{
	if (!clones && verb_call_flag(call, "--count"))
		return err_set(err, ERR_USAGE, "--count is for clones");
	for (const struct verb_option *o = options; o < options + CLONED; o++)
		if (clones && verb_call_flag(call, o->name) &&
		    strcmp(o->name, "--clone") != 0)
			return err_set(err, ERR_USAGE, "a clone takes no %s",
			    o->name);
	return 0;
}

/* From an image, unless origin names a VM to clone. */
static int
plan_from(const char *origin, struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct arena a = { NULL };
	int rc;

	if (check_options(call, origin != NULL, err) != 0)
		return -1;
	if (origin != NULL)
		rc = clone_of(origin, &a, out, call, m, err);
	else
		rc = create_from(verb_call_typed(call, IS_SOURCE), &a, out,
		    call, m, err);
	arena_free(&a);
	return rc;
}

static int
plan_new(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	if (names_file(call))
		return verb_create_file(out, call, m, err);
	return plan_from(verb_call_option(call, "--clone"), out, call, m, err);
}

static int
plan_import(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_from(NULL, out, call, m, err);
}

static int
plan_clone(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_from(call->args.v[0], out, call, m, err);
}

const struct verb verb_create = {
	.name = "create",
	.title = "Create a VM",
	.operands = { { "NAME", .alias = "--name" } },
	.options = options,
	.help = "create a VM with its disks, and start it",
	.details = "As with xl, create FILE.cfg starts the VM that this file "
		   "on a host defines. An option with a list, except --disk, "
		   "can also be repeated.",
	.callings = "new, install, run, cloud-init, provision, deploy",
	.examples = "create -t debian12 -i 192.0.2.30/24 -r 512M -f 10G web5\n"
		    "create /etc/xen/web4.cfg --on adler",
	.plan = plan_new,
	.wants = WANT_POOLS | WANT_SOURCE | WANT_ISOS,
	.subjects =
	    FOR_CLUSTER | FOR_HOST | FOR_VM | FOR_POOL | FOR_TEMPLATE | FOR_ISO,
	.fields = &verb_create_form,
	.wants_key = true,
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_import = {
	.name = "import",
	.title = "Import a VM",
	.operands = { { "SOURCE", .type = IS_SOURCE, .file = FILE_IMAGE },
	    { "NAME", .type = IS_OPTIONAL, .alias = "--name" } },
	.options = options + SOURCES,
	.help = "create a VM from an image, an export or ssh://HOST",
	.details = "For a VMware VM, give its folder or its .vmx file, which "
		   "also supplies the NAME. The disks get their newest state, "
		   "with all snapshots merged.",
	.callings = "ova, ovf, qcow2, vmdk, vmware, proxmox, import disk, "
		    "import image, v2v",
	.examples = "import disk.qcow2 web5\n"
		    "import /mnt/esxi/mail",
	.plan = plan_import,
	.wants = WANT_POOLS | WANT_SOURCE | WANT_ISOS,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_POOL,
	.fields = &verb_import_form,
	.wants_key = true,
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_clone = {
	.name = "clone",
	.title = "Clone a VM",
	.operands = { OPERAND_VM, { "NAME", .alias = "--name" } },
	.options = options + CLONED,
	.help = "copy a VM under a new identity",
	.callings = "copy, full clone, linked clone, fork",
	.examples = "clone web4 test --count 3",
	.plan = plan_clone,
	.wants = WANT_POOLS | WANT_SOURCE,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &verb_clone_form,
	.done_if = BECAUSE_MADE_BEFORE,
};
