/* create, import and clone. */
#include <arpa/inet.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/storage/create.h"
#include "tui/commands/verb_call.h"
#include "tui/commands/verb_create_file.h"

enum { CLONES_MAX = 100 };

/* Its number of bits; 0 if the first n bytes are no address. */
static int
address_bits(const char *text, size_t n)
{
	char copy[INET6_ADDRSTRLEN + 1];
	struct in6_addr any;

	snprintf(copy, sizeof copy, "%.*s", (int)n, text);
	return inet_pton(AF_INET, copy, &any) == 1 ? 32 :
	    inet_pton(AF_INET6, copy, &any) == 1   ? 128 :
						     0;
}

static int
check_network(const struct newvm *n, struct err *err)
{
	const char *slash = n->address != NULL ? strchr(n->address, '/') : NULL;
	long prefix = slash != NULL &&
		slash[1 + strspn(slash + 1, "0123456789")] == '\0' ?
	    strtol(slash + 1, NULL, 10) :
	    0;

	if (n->address != NULL &&
	    (prefix < 1 ||
		prefix > address_bits(n->address, strcspn(n->address, "/"))))
		return err_set(err, ERR_USAGE,
		    "--address needs an address with its prefix, such as "
		    "192.0.2.30/24");
	if (n->gateway != NULL &&
	    (n->address == NULL ||
		address_bits(n->gateway, strlen(n->gateway)) == 0))
		return err_set(err, ERR_USAGE,
		    "--gateway needs an IP address, and --address too");
	for (const char *s = n->dns; s != NULL;
	     s = strchr(s, ',') != NULL ? strchr(s, ',') + 1 : NULL)
		if (address_bits(s, strcspn(s, ",")) == 0)
			return err_set(err, ERR_USAGE,
			    "--dns needs IP addresses with commas between "
			    "them");
	return 0;
}

static int
read_newvm(struct newvm *n, uint32_t cluster, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*n = (struct newvm){
		.name = call->args.v[call->args.n - 1],
		.description = verb_call_option(call, "--description"),
		.address = verb_call_option(call, "--address"),
		.gateway = verb_call_option(call, "--gateway"),
		.dns = verb_call_option(call, "--dns"),
		.key_file = verb_call_option(call, "--ssh-key"),
		.pool_name = verb_call_option(call, "--pool"),
		.cluster = cluster,
		.mem_kb = 1 << 20,
		.start = verb_call_option(call, "--no-start") == NULL,
		.seed = call->seed,
	};
	if (check_network(n, err) != 0 ||
	    verb_call_size(&n->mem_kb, verb_call_option(call, "--memory"),
		err) != 0)
		return -1;
	return verb_call_place(&n->cluster, &n->host, call, m, err);
}

static void
describe(struct verb_result *out, const struct newvm *n, const struct model *m)
{
	snprintf(out->preview, sizeof out->preview, "On %s, in pool %s:\n%s",
	    model_host(m, n->host)->name, n->pool->name, n->text.p);
}

/* The address i places further, within its last byte. */
static int
nth_address(char *out, size_t size, const char *address, int i, struct err *err)
{
	const char *dot = strrchr(address, '.');
	char *rest = NULL;
	long last = dot != NULL ? strtol(dot + 1, &rest, 10) + i : 255;

	if (last > 254)
		return err_set(err, ERR_USAGE,
		    "--count needs an IPv4 address with enough free numbers "
		    "after it");
	snprintf(out, size, "%.*s.%ld%s", (int)(dot - address), address, last,
	    rest);
	return 0;
}

static int
clone_of(const char *origin, struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_find_vm(origin, m, err);
	char name[OBS_NAME_MAX + 16], address[80];
	struct newvm first;
	int count = 1, rc = 0;
	bool seeded = false;

	if (vm == NULL || read_newvm(&first, vm->cluster, call, m, err) != 0 ||
	    verb_call_number(&count, call, "--count", CLONES_MAX, err) != 0)
		return -1;
	out->plan.title = x_asprintf("clone %s as %s", vm->name, first.name);
	for (int i = 0; rc == 0 && i < count; i++) {
		struct newvm n = first;

		n.seed += (uint64_t)i;
		if (count > 1) {
			snprintf(name, sizeof name, "%.200s%d", first.name,
			    i + 1);
			n.name = name;
		}
		if (i > 0 && n.address != NULL) {
			if (nth_address(address, sizeof address, n.address, i,
				err) != 0)
				return -1;
			n.address = address;
		}
		rc = create_clone(&out->plan, &n, vm, &seeded, m, err);
		if (rc == 0 && i == 0)
			describe(out, &n, m);
		newvm_free(&n);
	}
	if (rc == 0 && !seeded &&
	    (first.address != NULL || first.key_file != NULL ||
		first.dns != NULL))
		return err_set(err, ERR_FAILED,
		    "%s has no seed disk, so a clone cannot be configured; use "
		    "template add --vm",
		    vm->name);
	if (!seeded)
		snprintf(out->warning, sizeof out->warning,
		    "%s has no seed disk: the clone keeps the host name and IP "
		    "settings inside it.",
		    vm->name);
	out->harmless = seeded && count == 1;
	return rc;
}

static int
read_create(struct create *c, const struct verb_call *call, struct err *err)
{
	c->template = verb_call_option(call, "--template");
	c->iso = verb_call_option(call, "--iso");
	c->kernel = verb_call_option(call, "--kernel");
	c->ramdisk = verb_call_option(call, "--ramdisk");
	c->extra = verb_call_option(call, "--extra");
	c->bridge = verb_call_option(call, "--bridge");
	if ((c->template != NULL) + (c->image != NULL) + (c->iso != NULL) != 1)
		return err_set(err, ERR_USAGE,
		    "expected one source: --template, --clone, --image or "
		    "--iso. To boot an existing VM, use start");
	if (c->iso != NULL && c->iso[0] != '/')
		return err_set(err, ERR_USAGE,
		    "--iso needs an absolute path on the host");
	if (c->bridge != NULL && pool_check_name(c->bridge, NULL) != 0)
		return err_set(err, ERR_USAGE, "'%s' is not a bridge name",
		    c->bridge);
	if (verb_call_size(&c->root_kb, verb_call_option(call, "--disk"),
		err) != 0 ||
	    verb_call_size(&c->swap_kb, verb_call_option(call, "--swap"),
		err) != 0 ||
	    verb_call_number(&c->vcpus, call, "--vcpus", 512, err) != 0 ||
	    verb_call_number(&c->vlan, call, "--vlan", 4094, err) != 0 ||
	    verb_call_number(&c->priority, call, "--priority", 9, err) != 0 ||
	    verb_call_choice(&c->type, call, "--type", CREATE_TYPES, err) != 0)
		return -1;
	return verb_call_choice(&c->setup, call, "--setup", CREATE_SETUPS, err);
}

static int
create_from(const char *image, struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct create c = { .image = image };
	struct newvm n;
	int rc;

	if (read_create(&c, call, err) != 0 ||
	    read_newvm(&n, CONF_NO_CLUSTER, call, m, err) != 0)
		return -1;
	out->plan.title = x_asprintf("create %s", n.name);
	out->harmless = true;
	rc = create_plan(&out->plan, &n, c, m, err);
	if (rc == 0)
		describe(out, &n, m);
	if (image != NULL && strncmp(image, "ssh://", 6) == 0 && n.start &&
	    n.address == NULL)
		rc = err_set(err, ERR_REFUSED,
		    "the copy would start with the running machine's address; "
		    "add --address or --no-start");
	newvm_free(&n);
	return rc;
}

/* import takes them from SOURCES on, and clone from CLONED on. */
enum { SOURCES = 4, CLONED = 19 };

static const struct verb_option options[] = {
	{ "--template", "-t", "NAME", "source: a template" },
	{ "--clone", NULL, "VM", "source: a stopped VM" },
	{ "--image", NULL, "FILE",
	    "source: a disk image or root tarball on this machine" },
	{ "--iso", NULL, "PATH", "source: an installer ISO on the host" },
	[SOURCES] = { "--memory", "-r", "SIZE", "RAM; by default 1G" },
	{ "--disk", "-f", "SIZE",
	    "the root disk; by default as large as its source" },
	{ "--swap", "-s", "SIZE", "a swap disk" },
	{ "--vcpus", "-c", "N", "by default 1" },
	{ "--description", "-d", "TEXT", "shown beside the VM" },
	{ "--type", NULL, "TYPE", CREATE_TYPES },
	{ "--setup", NULL, "KIND", CREATE_SETUPS },
	{ "--priority", NULL, "N", "1 is the most important, 9 the least" },
	{ "--cluster", NULL, "NAME", "create it in this cluster" },
	{ "--pool", NULL, "NAME", "the storage pool" },
	{ "--bridge", NULL, "NAME",
	    "by default the one in the host's xl.conf" },
	{ "--vlan", NULL, "N", "needs Open vSwitch or Xen 4.20" },
	{ "--kernel", NULL, "PATH", "a kernel on the host, instead of GRUB" },
	{ "--ramdisk", NULL, "PATH", "its initrd" },
	{ "--extra", NULL, "TEXT", "its arguments" },
	[CLONED] = { "--address", "-i", "IP/BITS",
	    "such as 192.0.2.30/24; by default DHCP" },
	{ "--gateway", NULL, "IP", "the default route" },
	{ "--dns", NULL, "IP,...", "name servers" },
	{ "--ssh-key", NULL, "FILE", "public keys for root" },
	{ "--on", NULL, "HOST", "by default the host with most free memory" },
	{ "--count", NULL, "N", "so many clones, numbered from 1" },
	{ "--no-start", NULL, NULL, "leave it stopped" },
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

static int
plan_create(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *origin = verb_call_option(call, "--clone");
	bool imports = strcmp(call->verb->name, "import") == 0;

	if (verb_call_count(call, imports ? 2 : 1, err) != 0)
		return -1;
	if (!imports && names_file(call))
		return verb_create_file(out, call, m, err);
	if (origin == NULL && verb_call_option(call, "--count") != NULL)
		return err_set(err, ERR_USAGE, "--count is for clones");
	if (origin == NULL)
		return create_from(imports ? call->args.v[0] :
					     verb_call_option(call, "--image"),
		    out, call, m, err);
	for (const struct verb_option *o = options; o < options + CLONED; o++)
		if (verb_call_option(call, o->name) != NULL &&
		    strcmp(o->name, "--clone") != 0)
			return err_set(err, ERR_USAGE, "a clone takes no %s",
			    o->name);
	return clone_of(origin, out, call, m, err);
}

static int
plan_clone(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return verb_call_count(call, 2, err) != 0 ?
	    -1 :
	    clone_of(call->args.v[0], out, call, m, err);
}

const struct verb verb_create = {
	.name = "create",
	.group = GROUP_STORAGE,
	.args = "NAME",
	.options = options,
	.help = "create a VM with its disks, and start it",
	.details = "As with xl, create FILE.cfg starts the VM that this file "
		   "on a host defines.",
	.examples = "create -t debian12 -i 192.0.2.30/24 -r 512M -f 10G web5\n"
		    "create /etc/xen/web1.cfg --on cs1",
	.plan = plan_create,
	.wants = WANT_POOLS,
	.form = true,
};

const struct verb verb_import = {
	.name = "import",
	.group = GROUP_STORAGE,
	.args = "SOURCE NAME",
	.options = options + SOURCES,
	.help = "create a VM from an image, a tarball or ssh://HOST",
	.examples = "import disk.qcow2 web5",
	.plan = plan_create,
	.wants = WANT_POOLS,
};

const struct verb verb_clone = {
	.name = "clone",
	.group = GROUP_STORAGE,
	.args = "VM NAME",
	.options = options + CLONED,
	.help = "copy a stopped VM under a new identity",
	.examples = "clone web1 test --count 3",
	.plan = plan_clone,
	.wants = WANT_POOLS,
};
