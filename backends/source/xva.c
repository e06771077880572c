/* Reads ova.xml, as xapi's export.ml writes it: one XML-RPC struct, whose
 * "objects" are database records with a class, an id and a "snapshot" of their
 * fields. A VBD attaches a VDI to the VM, and a VIF attaches a network. */
#include "backends/source/xva.h"

#include <stdlib.h>
#include <string.h>

#include "backends/source/xmltree.h"
#include "core/create/create.h"
#include "core/pools/vmdisk.h"

enum { VCPUS_MAX = 4096, DEVICES_MAX = 256, LETTERS = 26 };

/* A VBD's or VIF's fields. */
struct device {
	const struct xmltree *fields;
	int64_t rank;
};

static const struct xmltree *
member(const struct xmltree *value, const char *name)
{
	return xmltree_find(xmltree_with(xmltree_find(value, "struct/member"),
				"name", name),
	    "value");
}

/* A string needs no element for its type; a boolean has one. */
static const char *
text_of(const struct xmltree *value, const char *name)
{
	value = member(value, name);
	if (value == NULL)
		return "";
	return value->child != NULL ? value->child->text : value->text;
}

static bool
has(const struct xmltree *value, const char *name, const char *text)
{
	return strcmp(text_of(value, name), text) == 0;
}

/* 0 unless it is between 1 and the limit. */
static int64_t
number(const struct xmltree *value, const char *name, int64_t limit)
{
	long long n = strtoll(text_of(value, name), NULL, 10);

	return n > 0 && n <= limit ? n : 0;
}

static bool
is_true(const struct xmltree *value, const char *name)
{
	return has(value, name, "1") || has(value, name, "true");
}

static const struct xmltree *
fields_of(const struct xmltree *objects, const char *id)
{
	while (objects != NULL && !has(objects, "id", id))
		objects = xmltree_next(objects);
	return member(objects, "snapshot");
}

/* A device is "2" or "xvdc". Any other comes last. */
static int64_t
rank_of(const char *device)
{
	char letter = vmdisk_letter(device);

	if (letter != 0)
		return letter - 'a';
	return *device >= '0' && *device <= '9' ? strtoll(device, NULL, 10) :
						  INT64_MAX;
}

/* The VM's devices of one class, sorted by the field `order`. -1 if there are
 * too many. */
static int
list_devices(struct device v[DEVICES_MAX], const struct xmltree *objects,
    const char *vm, const char *class, const char *order)
{
	int n = 0;

	for (; objects != NULL; objects = xmltree_next(objects)) {
		struct device d = { member(objects, "snapshot"), 0 };
		int i;

		if (!has(objects, "class", class) || !has(d.fields, "VM", vm))
			continue;
		if (n == DEVICES_MAX)
			return -1;
		d.rank = rank_of(text_of(d.fields, order));
		for (i = n++; i > 0 && v[i - 1].rank > d.rank; i--)
			v[i] = v[i - 1];
		v[i] = d;
	}
	return n;
}

/* The boot disk becomes xvda, and a disk that was xvda takes its place. */
static void
put_first(struct xva *x, size_t boot)
{
	struct xva_disk disk = x->disks[boot];

	if (x->disks[0].letter == 'a')
		x->disks[boot] = x->disks[0];
	else
		memmove(x->disks + 1, x->disks, boot * sizeof disk);
	x->disks[0] = disk;
}

static int
read_disks(struct xva *x, const struct xmltree *objects, const char *vm,
    struct err *err)
{
	struct device v[DEVICES_MAX];
	int n = list_devices(v, objects, vm, "VBD", "userdevice");
	size_t boot = SOURCE_DISKS;

	for (int i = 0; i < n; i++) {
		const char *vdi = text_of(v[i].fields, "VDI");
		int64_t bytes = number(fields_of(objects, vdi), "virtual_size",
		    INT64_C(1) << 60);

		if (has(v[i].fields, "type", "CD") ||
		    is_true(v[i].fields, "empty"))
			continue;
		if (bytes == 0)
			return err_set(err, ERR_FAILED,
			    "it gives no size for the disk \"%.100s\"", vdi);
		if (x->ndisks == SOURCE_DISKS) {
			n = -1;
			break;
		}
		if (boot == SOURCE_DISKS && is_true(v[i].fields, "bootable"))
			boot = x->ndisks;
		x->disks[x->ndisks++] = (struct xva_disk){ vdi, bytes,
			(char)(v[i].rank < LETTERS ? 'a' + v[i].rank : 0) };
	}
	if (n < 0)
		return err_set(err, ERR_FAILED, "it has more than %d disks",
		    SOURCE_DISKS);
	if (x->ndisks == 0)
		return err_set(err, ERR_FAILED, "its VM has no disk");
	if (boot < x->ndisks)
		put_first(x, boot);
	return 0;
}

static int
read_nics(struct sourceinfo *info, const struct xmltree *objects,
    const char *vm, struct err *err)
{
	struct device v[DEVICES_MAX];
	int n = list_devices(v, objects, vm, "VIF", "device");

	if (n < 0 || n > SOURCE_NICS)
		return err_set(err, ERR_FAILED, "it has more than %d NICs",
		    SOURCE_NICS);
	for (int i = 0; i < n; i++) {
		const struct xmltree *network =
		    fields_of(objects, text_of(v[i].fields, "network"));

		sourceinfo_add_nic(info, text_of(v[i].fields, "MAC"),
		    text_of(network, "name_label"));
	}
	return 0;
}

/* A VM starts with its dynamic maximum; the static one is its ceiling. */
static void
read_vm(struct sourceinfo *info, const struct xmltree *vm)
{
	const int64_t limit = INT64_C(1) << 60;

	info->mem_kb = number(vm, "memory_dynamic_max", limit) / 1024;
	if (info->mem_kb == 0)
		info->mem_kb = number(vm, "memory_static_max", limit) / 1024;
	info->vcpus = (int)number(vm, "VCPUs_at_startup", VCPUS_MAX);
	info->uefi = has(member(vm, "HVM_boot_params"), "firmware", "uefi");
	if (has(vm, "power_state", "Suspended"))
		sourceinfo_add_note(info, CREATE_SUSPENDED);
}

int
xva_read(struct xva *x, struct sourceinfo *info, struct arena *a,
    const char *text, size_t n, struct err *err)
{
	const struct xmltree *root = xmltree_read(a, text, n, err), *vm = NULL;
	const struct xmltree *objects =
	    xmltree_find(member(root, "objects"), "array/data/value");

	x->ndisks = 0;
	if (root == NULL)
		return -1;
	if (strcmp(root->name, "value") != 0)
		return err_set(err, ERR_FAILED,
		    "it is not an export of XenServer 4 or later");
	for (const struct xmltree *o = objects; o != NULL;
	     o = xmltree_next(o)) {
		if (!has(o, "class", "VM"))
			continue;
		if (vm != NULL)
			return err_set(err, ERR_FAILED,
			    "it describes several VMs; export one, with its "
			    "disks");
		vm = o;
	}
	if (vm == NULL)
		return 0;
	read_vm(info, member(vm, "snapshot"));
	if (read_disks(x, objects, text_of(vm, "id"), err) != 0)
		return -1;
	for (size_t i = 0; i < x->ndisks; i++)
		info->disk_letter[i] = x->disks[i].letter;
	return read_nics(info, objects, text_of(vm, "id"), err);
}
