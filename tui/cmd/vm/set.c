/* set: a VM's hardware and settings, for good. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/hardware/hardware.h"
#include "tui/call/option_link.h"
#include "tui/cmd/rule/set_rules.h"
#include "tui/cmd/vm/firmware_option.h"
#include "tui/cmd/vm/set_form.h"
#include "tui/session/settings_rules.h"

enum { VCPUS_MAX = 4096, BOOT_DEVICES = 3 };

static const struct verb_option options[] = {
	{ "--memory", "SIZE", .alias = "-r",
	    .help = "memory, such as 4G; a number is in MiB" },
	{ "--max-memory", "SIZE",
	    .help = "up to which it can grow while it runs" },
	{ "--vcpus", "N", .alias = "-c", .help = "the number of vCPUs" },
	{ "--max-vcpus", "N", .help = "how many it can get while it runs" },
	{ "--add-disk", "[DISK=]SIZE",
	    .help = "create an empty disk, such as 20G or xvdb=20G" },
	{ "--pool", "NAME", IS_POOL,
	    .help = "the new disk's pool; default: the first disk's" },
	OPTION_SHARED_LINK,
	{ "--grow-disk", "[DISK=][+]SIZE",
	    .help = "such as xvda=40G or xvdb=+10G" },
	{ "--grow-disk-by", "[DISK=]SIZE",
	    .help = "such as 10G, or xvdb=10G if it has several disks" },
	{ "--remove-disk", "DISK",
	    .help = "its volume is set aside, not destroyed" },
	{ "--lose-unwritten",
	    .help = "remove that disk although the guest may have it mounted" },
	{ "--cd", "ISO|none", IS_ISO | IS_CHOICE,
	    .help = "the disc in an HVM guest's drive" },
	{ "--add-nic", "BRIDGE", IS_EXCLUSIVE,
	    .help = "or a network, or settings: bridge=xenbr0,ip=192.0.2.7" },
	{ "--remove-nic", "MAC|NUMBER", .help = "NICs are numbered from 0" },
	{ "--filter-nic", "all|NUMBER", IS_CHOICE,
	    .help = "keep it out of VLANs; if routed, away from the hosts" },
	{ "--trunk-nic", "MAC|NUMBER",
	    .help = "let the guest use VLAN tags itself" },
	{ "--add-pci", "[HOST/]ADDRESS", IS_EXCLUSIVE,
	    .help = "a device from pci list; it ties the VM to that host" },
	{ "--remove-pci", "ADDRESS",
	    .help = "the device goes back to its host" },
	{ "--description", "TEXT", .alias = "-d",
	    .help = "an empty text removes it" },
	{ "--priority", "N", .help = "from 1 to 9, as in the rules" },
	{ "--boot", "ORDER",
	    .help = "of an HVM guest, such as cdrom,disk,network" },
	{ "--type", "pvh|pv", IS_CHOICE,
	    .help = "make a PV guest PVH, so that it can migrate live" },
	{ "--firmware", "FILE|none", IS_CHOICE, .file = FILE_BINARY,
	    .help = "boot an HVM guest by UEFI, with this OVMF.fd" },
	OPTIONS_OF_RULES,
	{ .name = NULL },
};

static const char *const listed_options[] = { "--add-disk", "--grow-disk",
	"--grow-disk-by", "--remove-disk", "--cd", "--add-pci", "--remove-pci",
	"--firmware", NULL };

static const struct {
	char letter; /* xl.cfg(5) */
	const char *words[3];
} boot_devices[BOOT_DEVICES] = {
	{ 'c', { "disk", "hd", "hdd" } },
	{ 'd', { "cdrom", "dvd", "iso" } },
	{ 'n', { "network", "net", "pxe" } },
};

/* --- Options -------------------------------------------------------------- */

static char
boot_letter(const char *word, size_t n)
{
	for (size_t i = 0; i < BOOT_DEVICES; i++)
		for (size_t k = 0; k < 3; k++)
			if (strlen(boot_devices[i].words[k]) == n &&
			    strncasecmp(boot_devices[i].words[k], word, n) == 0)
				return boot_devices[i].letter;
	return '\0';
}

/* Words, or xl's own letters. */
static int
read_boot(char out[BOOT_DEVICES + 1], const char *text, struct err *err)
{
	bool letters = text[strspn(text, "cdn")] == '\0';
	const char *s = text;
	size_t n = 0;

	memset(out, 0, BOOT_DEVICES + 1);
	while (*s != '\0') {
		size_t length = letters ? 1 : strcspn(s, ", ");
		char letter = *s;

		if (!letters)
			letter = boot_letter(s, length);
		if (letter == '\0' || strchr(out, letter) != NULL)
			break;
		out[n++] = letter;
		s += length + strspn(s + length, ", ");
	}
	return n > 0 && *s == '\0' ?
	    0 :
	    err_set(err, ERR_USAGE,
		"--boot: expected an order of disk, cdrom and network, not "
		"'%.100s'",
		text);
}

static int
read_type(enum vm_type *out, const char *text, struct err *err)
{
	if (strcasecmp(text, "pvh") == 0)
		*out = VM_TYPE_PVH;
	else if (strcasecmp(text, "pv") == 0)
		*out = VM_TYPE_PV;
	else
		return err_set(err, ERR_USAGE,
		    "--type: expected pvh or pv, not '%.100s'", text);
	return 0;
}

/* "xvda=40G", "xvda +10G", "51712=40G", "+10G", "xvda by 10G". */
static int
read_growth(struct hardware_change *c, char disk[OBS_TEXT_MAX + 1],
    const struct verb_call *call, struct err *err)
{
	bool adds = verb_call_flag(call, "--grow-disk-by");
	const char *option = adds ? "--grow-disk-by" : "--grow-disk";
	const char *text = verb_call_option(call, option), *size;
	bool only_size;
	size_t n;

	if (text == NULL)
		return 0;
	if (adds && verb_call_flag(call, "--grow-disk"))
		return err_set(err, ERR_USAGE,
		    "--grow-disk-by: not together with --grow-disk");
	only_size = str_begins(text, "by ") ||
	    (strchr("+0123456789", *text) != NULL && strchr(text, '=') == NULL);
	n = only_size ? 0 : strcspn(text, "=+ ");
	size = text + n + strspn(text + n, "= ");
	snprintf(disk, OBS_TEXT_MAX + 1, "%.*s", (int)n, text);
	c->grow = disk;
	c->grow_by = adds || *size == '+' || str_begins(size, "by ");
	size += str_begins(size, "by ") ? strlen("by ") : *size == '+';
	if (*size == '\0')
		return err_set(err, ERR_USAGE,
		    "%s: missing size, as in %.60s=+10G", option,
		    n > 0 ? disk : "xvda");
	return verb_read_size(&c->grow_kb, option, size, false, err);
}

/* "20G" or "xvdb=20G". */
static int
read_new_disk(struct hardware_change *c, char disk[OBS_TEXT_MAX + 1],
    const struct verb_call *call, struct err *err)
{
	const char *text = verb_call_option(call, "--add-disk");
	const char *equals = text != NULL ? strchr(text, '=') : NULL;

	if (equals != NULL) {
		snprintf(disk, OBS_TEXT_MAX + 1, "%.*s", (int)(equals - text),
		    text);
		c->add_as = disk;
		text = equals + 1;
	}
	return verb_read_size(&c->add_kb, "--add-disk", text, false, err);
}

static int
read_numbers(struct hardware_change *c, const struct verb_call *call,
    struct err *err)
{
	if (verb_read_size(&c->mem_kb, "--memory",
		verb_call_option(call, "--memory"), true, err) != 0 ||
	    verb_read_size(&c->maxmem_kb, "--max-memory",
		verb_call_option(call, "--max-memory"), true, err) != 0 ||
	    verb_call_number(&c->vcpus, call, "--vcpus", VCPUS_MAX, err) != 0 ||
	    verb_call_number(&c->vcpus_max, call, "--max-vcpus", VCPUS_MAX,
		err) != 0)
		return -1;
	return verb_call_number(&c->priority, call, "--priority", 9, err);
}

/* --- The plan ------------------------------------------------------------- */

static void
describe(struct verb_result *out, const struct hardware_result *r,
    const struct vm *vm, const struct model *m)
{
	bool production = model_conf(m)->clusters[vm->cluster].production;
	struct buf shown;

	if (r->told.len > 0)
		snprintf(out->warning, sizeof out->warning, "%.*s",
		    (int)r->told.len - 1, r->told.p);
	buf_init(&shown, (size_t)2 * DEFS_FILE_MAX);
	if (def_redact(&shown, r->text.p, r->text.len) == 0)
		snprintf(out->preview, sizeof out->preview, "%s", shown.p);
	buf_free(&shown);
	for (char *s = out->preview; *(s += strcspn(s, "\t")) != '\0';)
		*s = ' ';
	/* With a summary, the form has the file behind F2. */
	if (out->plan.n > 0)
		snprintf(out->summary, sizeof out->summary,
		    vm->ncopies > 0 ? "%s is not restarted." :
				      "%s stays stopped.",
		    vm->name);
	out->harmless = !r->takes_away && !r->removes_disk && !r->doubtful;
	if (r->removes_disk || (r->takes_away && production))
		snprintf(out->word, sizeof out->word, "%s", vm->name);
}

/* "change web1 (memory 8G)". */
static void
entitle(struct plan *p, const struct verb_call *call, const struct vm *vm,
    bool pending)
{
	const char *gap = " (";
	struct buf title = BUF_INIT(OBS_TEXT_MAX);

	buf_printf(&title, "change %s", vm->name);
	for (const struct verb_option *o = call->verb->options; o->name != NULL;
	     o++) {
		const char *value = verb_call_option(call, o->name);

		if (value == NULL)
			continue;
		buf_printf(&title, "%s%s%s%s", gap, o->name + 2,
		    value[0] != '\0' ? " " : "", value);
		gap = ", ";
	}
	if (gap[0] == ',')
		buf_puts(&title, pending ? "; needs reboot --cold)" : ")");
	x_replace(&p->title, title.p);
	buf_free(&title);
}

static int
plan_hardware(struct verb_result *out, struct buf *rules,
    const struct verb_call *call, const struct vm *vm, const struct model *m,
    struct err *err)
{
	const char *order = verb_call_option(call, "--boot");
	const char *type = verb_call_option(call, "--type");
	char disk[OBS_TEXT_MAX + 1], new_disk[OBS_TEXT_MAX + 1];
	char boot[BOOT_DEVICES + 1];
	struct hardware_change c = { .boot = order != NULL ? boot : NULL,
		.description = verb_call_option(call, "--description"),
		.pool = verb_call_option(call, "--pool"),
		.remove_disk = verb_call_option(call, "--remove-disk"),
		.cd = verb_call_option(call, "--cd"),
		.add_pci = verb_call_option(call, "--add-pci"),
		.remove_pci = verb_call_option(call, "--remove-pci"),
		.add_nic = verb_call_option(call, "--add-nic"),
		.remove_nic = verb_call_option(call, "--remove-nic"),
		.filter_nic = verb_call_option(call, "--filter-nic"),
		.trunk_nic = verb_call_option(call, "--trunk-nic"),
		.if_needed = verb_call_flag(call, "--if-needed") };
	struct hardware_result r = { .doubtful = false };
	struct arena mem = { NULL };
	struct firmware firmware;
	int rc;

	if (read_numbers(&c, call, err) != 0 ||
	    (order != NULL && read_boot(boot, order, err) != 0) ||
	    (type != NULL && read_type(&c.type, type, err) != 0) ||
	    read_new_disk(&c, new_disk, call, err) != 0 ||
	    read_growth(&c, disk, call, err) != 0)
		return -1;
	if (c.pool != NULL && c.add_kb == 0)
		return err_set(err, ERR_USAGE, "--pool needs --add-disk");
	if (c.remove_disk != NULL && c.remove_disk[0] == '\0')
		return err_set(err, ERR_USAGE, "--remove-disk: missing disk");
	buf_init(&r.told, TASK_MAX);
	buf_init(&r.text, DEFS_FILE_MAX);
	if (verb_call_flag(call, "--firmware"))
		c.firmware = &firmware;
	rc = firmware_option_read(&firmware, &mem, call, err);
	if (rc == 0)
		rc = hardware_plan(&out->plan, &r, &c, vm, m, err);
	if (rc == 0) {
		describe(out, &r, vm, m);
		entitle(&out->plan, call, vm, r.needs_start);
		settings_rules_follow(rules, vm, c.priority, c.description, m);
	}
	buf_free(&r.told);
	buf_free(&r.text);
	arena_free(&mem);
	return rc;
}

/* Rules alone need no definition, and no host that answers. */
static bool
has_only_rules(const struct verb_call *call)
{
	bool any = false;

	for (const struct verb_option *o = options; o->name != NULL; o++) {
		if (!verb_call_flag(call, o->name))
			continue;
		if (!verb_set_is_rule(o->name))
			return false;
		any = true;
	}
	return any;
}

static int
plan_set(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	struct buf rules = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	if (vm == NULL)
		return -1;
	if (has_only_rules(call)) {
		out->harmless = true;
		entitle(&out->plan, call, vm, false);
	} else {
		rc = plan_hardware(out, &rules, call, vm, m, err);
	}
	if (rc == 0)
		rc = verb_set_rules(out, call, vm, rules.p, m, err);
	buf_free(&rules);
	return rc;
}

static bool
fits(const struct vm *vm, const struct model *m)
{
	(void)m;
	return vm->defined && vm->state != VM_MIGRATING;
}

const struct verb verb_set = {
	.name = "set",
	.title = "Change a VM's hardware",
	.operands = { OPERAND_VMS },
	.options = options,
	.help = "change a VM's memory, disks, NICs, autostart and more",
	.details =
	    "It changes the definition on every host that has one, and the "
	    "running VM where Xen can. It shows what waits for the next start. "
	    "An unreachable host gets the change before xendeck starts the VM "
	    "there. Without options, it writes changes that hosts have missed.",
	.search = "hardware memory ram vcpus add resize grow disks nics pci "
		  "iso pvh uefi",
	.callings = "hardware, resources, scale, modify, reconfigure, "
		    "devices, limits",
	.examples = "set web1 --memory 8G\n"
		    "set web1 --add-disk 20G\n"
		    "set web1 --grow-disk-by 10G\n"
		    "set db1 --start-order 1\n"
		    "set web1 --autostart yes --apart-from web2",
	.plan = plan_set,
	.each_vm = true,
	.changes_vm = true,
	.fits = fits,
	.wants = WANT_POOLS | WANT_ISOS | WANT_PCI,
	.wants_with = listed_options,
	.subjects = FOR_VM,
	.fields = &verb_set_form,
	.relatives = RELATIVES({ "--add-disk", "*=*", true,
				   "name the disk, as in --add-disk xvdb=20G" },
	    { "--add-nic", "*mac=*", true,
		"name the NIC, as in --add-nic xenbr0,mac=00:16:3e:00:00:07" },
	    { "--remove-nic", "*:*", true, "give the NIC's MAC address" },
	    { "--grow-disk-by", "*", false,
		"give the new size, as in --grow-disk xvda=40G" },
	    { "--grow-disk", "*+*", false,
		"give the new size, as in --grow-disk xvda=40G" },
	    { "--grow-disk", "*by *", false,
		"give the new size, as in --grow-disk xvda=40G" }),
};
