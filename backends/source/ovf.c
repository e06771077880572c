/* Reads OVF as VMware, VirtualBox, XenCenter and oVirt write it. Real
 * descriptors omit much of what the standard requires, so only a disk is
 * mandatory. */
#include "backends/source/ovf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backends/source/xmltree.h"
#include "core/base/globs.h"

/* CIM_ResourceAllocationSettingData.ResourceType */
enum {
	ITEM_CPU = 3,
	ITEM_MEMORY = 4,
	ITEM_NIC = 10,
	ITEM_FLOPPY = 14,
	ITEM_CD = 15,
	ITEM_DVD = 16,
	ITEM_DISK = 17,
	ITEM_EXTENT = 19,
	ITEM_HYPERV_DISK = 21,
	ITEM_LOGICAL_DISK = 31,
};

enum { VCPUS_MAX = 4096, LISTED_MAX = 256, REFERENCE_MAX = 512 };

#define BYTES_MAX (INT64_C(1) << 60)

/* A disk's item, and where it is attached. */
struct drive {
	const struct xmltree *item;
	int64_t bus, unit;
	size_t controller; /* tells those with one bus number apart */
};

struct reader {
	struct ovf *ovf;
	struct sourceinfo *info;
	const struct xmltree *files, *disks; /* the first File and Disk */
	const struct xmltree *hardware;
	const struct xmltree *products; /* the first ProductSection */
	const struct xmltree *adapter;  /* VirtualBox's next one */
	const char *configuration;      /* the default deployment option */
	const char *boot;               /* the boot disk's InstanceID; or "" */
	struct drive drives[SOURCE_DISKS]; /* sorted */
	size_t ndrives;
	bool xencenter;
};

/* 0 unless it is a positive number. */
static int64_t
number(const char *text)
{
	char *end;
	long long n = strtoll(text, &end, 10);

	return *end == '\0' && n > 0 && n <= BYTES_MAX ? n : 0;
}

/* "byte * 2^20" as in DSP0004, or one of the older words. 0: unknown. */
static int64_t
unit_of(const char *text)
{
	static const char *const words[][2] = { { "byte", "bytes" },
		{ "KB", "KiloBytes" }, { "MB", "MegaBytes" },
		{ "GB", "GigaBytes" } };
	char bare[32];
	size_t n = 0;
	int64_t unit = 1, base, power;

	for (; *text != '\0' && n + 1 < sizeof bare; text++)
		if (*text != ' ')
			bare[n++] = *text;
	bare[n] = '\0';
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcasecmp(bare, words[i][0]) == 0 ||
		    strcasecmp(bare, words[i][1]) == 0)
			return INT64_C(1) << (10 * i);
	if (strncasecmp(bare, "byte*2^", 7) == 0)
		base = 2;
	else if (strncasecmp(bare, "byte*10^", 8) == 0)
		base = 10;
	else
		return 0;
	for (power = number(strchr(bare, '^') + 1); power > 0; power--) {
		if (unit > BYTES_MAX / base)
			return 0;
		unit *= base;
	}
	return unit;
}

/* 0 if it is no valid size. */
static int64_t
bytes_of(const char *quantity, const char *units, const char *otherwise)
{
	int64_t unit = unit_of(*units != '\0' ? units : otherwise);

	return unit > 0 && number(quantity) <= BYTES_MAX / unit ?
	    number(quantity) * unit :
	    0;
}

static int
add_disk(struct reader *r, struct ovf_disk disk, struct err *err)
{
	if (r->ovf->ndisks == SOURCE_DISKS)
		return err_set(err, ERR_FAILED, "it has more than %d disks",
		    SOURCE_DISKS);
	r->ovf->disks[r->ovf->ndisks++] = disk;
	return 0;
}

static int
add_file(struct reader *r, const char *id, struct err *err)
{
	const struct xmltree *file = xmltree_with(r->files, "@id", id);

	if (xmltree_is(file, "@href", ""))
		return err_set(err, ERR_FAILED,
		    "it does not list the file \"%.100s\" of a disk", id);
	return add_disk(r,
	    (struct ovf_disk){ .file = xmltree_text(file, "@href"),
		.chunked = !xmltree_is(file, "@chunkSize", ""),
		.file_bytes = number(xmltree_text(file, "@size")) },
	    err);
}

/* Whether the text is "${CLASS.KEY.INSTANCE}"; the outer parts are optional. */
static bool
refers_to(const char *text, const struct xmltree *property, const char *class,
    const char *instance)
{
	char own[REFERENCE_MAX];

	snprintf(own, sizeof own, "${%.150s%s%.150s%s%.150s}", class,
	    *class != '\0' ? "." : "", xmltree_text(property, "@key"),
	    *instance != '\0' ? "." : "", instance);
	return strcmp(text, own) == 0;
}

static const char *
default_of(const struct reader *r, const struct xmltree *property)
{
	const struct xmltree *special =
	    xmltree_with(xmltree_find(property, "Value"), "@configuration",
		r->configuration);

	return xmltree_text(special != NULL ? special : property, "@value");
}

/* The default of the property that the text refers to; else the text. */
static const char *
resolve(const struct reader *r, const char *text)
{
	for (const struct xmltree *s = r->products; s != NULL;
	     s = xmltree_next(s)) {
		const char *class = xmltree_text(s, "@class");
		const char *instance = xmltree_text(s, "@instance");

		for (const struct xmltree *p = xmltree_find(s, "Property");
		     p != NULL; p = xmltree_next(p))
			if (refers_to(text, p, class, instance))
				return default_of(r, p);
	}
	return text;
}

static int
add_listed(struct reader *r, const struct xmltree *disk, struct err *err)
{
	const char *id = xmltree_text(disk, "@diskId");
	int64_t bytes = bytes_of(resolve(r, xmltree_text(disk, "@capacity")),
	    xmltree_text(disk, "@capacityAllocationUnits"), "byte");

	if (!xmltree_is(disk, "@parentRef", ""))
		return err_set(err, ERR_FAILED,
		    "disk %.100s holds only the changes to another; export "
		    "the VM without snapshots",
		    id);
	if (!xmltree_is(disk, "@fileRef", ""))
		return add_file(r, xmltree_text(disk, "@fileRef"), err);
	if (bytes == 0)
		return err_set(err, ERR_FAILED,
		    "disk %.100s has neither a file nor a valid capacity", id);
	return add_disk(r, (struct ovf_disk){ .bytes = bytes }, err);
}

/* The ID in an item's "ovf:/disk/ID". VirtualBox omits the "ovf:", and an old
 * oVirt the first slash. */
static const char *
resource(const struct xmltree *item, const char *kind)
{
	const char *text = xmltree_text(item, "HostResource");
	const char *at = strstr(text, kind);

	if (strncmp(text, "ovf:", 4) == 0 &&
	    strncmp(text + 4, kind + 1, strlen(kind) - 1) == 0)
		return strchr(text, '/') + 1;
	return at != NULL ? at + strlen(kind) : NULL;
}

static int
read_drive(struct reader *r, const struct xmltree *item, struct err *err)
{
	const char *id = resource(item, "/disk/");
	const struct xmltree *disk;

	if (id == NULL) {
		id = resource(item, "/file/");
		return id != NULL ? add_file(r, id, err) : 0;
	}
	disk = xmltree_with(r->disks, "@diskId", id);
	if (disk == NULL)
		return err_set(err, ERR_FAILED,
		    "it does not list the disk \"%.100s\"", id);
	return add_listed(r, disk, err);
}

static const struct xmltree *
first_item(const struct reader *r)
{
	return r->hardware != NULL ? r->hardware->child : NULL;
}

/* Of "KEY=" in oVirt's "{type=pci, bus=0x00, slot=0x06}"; 0 if it is absent. */
static int64_t
address_part(const struct xmltree *item, const char *key)
{
	const char *at = strstr(xmltree_text(item, "Address"), key);

	return at != NULL ? strtol(at + strlen(key), NULL, 0) & UINT16_MAX : 0;
}

static struct drive
locate(const struct reader *r, const struct xmltree *item)
{
	const char *parent = xmltree_text(item, "Parent");
	struct drive d = { .item = item,
		.unit = number(xmltree_text(item, "AddressOnParent")),
		.controller = r->ndrives };

	for (const struct xmltree *x = first_item(r); x != NULL; x = x->next)
		if (*parent != '\0' && xmltree_is(x, "InstanceID", parent))
			d.bus = number(xmltree_text(x, "Address"));
	if (*xmltree_text(item, "Address") == '{') {
		d.bus = address_part(item, "controller=") << 16 |
		    address_part(item, "bus=");
		d.unit =
		    address_part(item, "slot=") + address_part(item, "unit=");
		d.controller = 0;
		return d;
	}
	for (size_t i = 0; i < r->ndrives; i++)
		if (xmltree_is(r->drives[i].item, "Parent", parent))
			d.controller = r->drives[i].controller;
	return d;
}

static bool
comes_after(const struct drive *a, const struct drive *b)
{
	if (a->bus != b->bus)
		return a->bus > b->bus;
	if (a->controller != b->controller)
		return a->controller > b->controller;
	return a->unit > b->unit;
}

/* A guest numbers its disks by their addresses, not in the items' order. */
static int
add_drive(struct reader *r, const struct xmltree *item, struct err *err)
{
	struct drive d;
	size_t i;

	if (resource(item, "/disk/") == NULL &&
	    resource(item, "/file/") == NULL)
		return 0;
	if (r->ndrives == SOURCE_DISKS)
		return err_set(err, ERR_FAILED, "it has more than %d disks",
		    SOURCE_DISKS);
	d = locate(r, item);
	for (i = r->ndrives++; i > 0 && comes_after(&r->drives[i - 1], &d); i--)
		r->drives[i] = r->drives[i - 1];
	r->drives[i] = d;
	return 0;
}

/* VMware names the item; oVirt and XenCenter mark its disk. */
static bool
is_for_booting(const struct reader *r, const struct xmltree *item)
{
	const char *id = resource(item, "/disk/");
	const struct xmltree *disk =
	    id != NULL ? xmltree_with(r->disks, "@diskId", id) : NULL;

	if (*r->boot != '\0')
		return xmltree_is(item, "InstanceID", r->boot);
	return xmltree_is(disk, "@boot", "true") ||
	    xmltree_is(disk, "@isBootable", "true");
}

/* XenCenter's disk 4 was xvde, as 3 is the CD drive. */
static void
keep_letters(const struct reader *r)
{
	for (size_t i = 0; i < r->ndrives; i++) {
		const struct drive *d = &r->drives[i];

		if (!xmltree_is(d->item, "AddressOnParent", "") &&
		    d->unit <= 'z' - 'a')
			r->info->disk_letter[i] = (char)('a' + d->unit);
	}
}

/* The boot disk changes places with the first. */
static int
read_drives(struct reader *r, struct err *err)
{
	size_t boot = 0;

	while (boot < r->ndrives && !is_for_booting(r, r->drives[boot].item))
		boot++;
	if (boot > 0 && boot < r->ndrives) {
		struct drive d = r->drives[boot];

		r->drives[boot] = r->drives[0];
		r->drives[0] = d;
		r->info->disk_letter[boot] = 'a';
		r->info->disk_letter[0] = (char)('a' + boot);
	}
	if (r->xencenter)
		keep_letters(r);
	for (size_t i = 0; i < r->ndrives; i++)
		if (read_drive(r, r->drives[i].item, err) != 0)
			return -1;
	return 0;
}

/* VirtualBox has the MAC addresses only in its own section, in the same order.
 * oVirt's Address is that on the bus. */
static int
read_nic(struct reader *r, const struct xmltree *item, struct err *err)
{
	const struct xmltree *own =
	    xmltree_with(r->adapter, "@enabled", "true");
	const char *mac = xmltree_text(item, "MACAddress");

	if (*mac == '\0')
		mac = xmltree_text(item, "Address");
	r->adapter = xmltree_next(own);
	if (sourceinfo_add_nic(r->info,
		*mac != '\0' ? mac : xmltree_text(own, "@MACAddress"),
		xmltree_text(item,
		    r->xencenter ? "ElementName" : "Connection")))
		return 0;
	return err_set(err, ERR_FAILED, "it has more than %d NICs",
	    SOURCE_NICS);
}

static int
read_item(struct reader *r, const struct xmltree *item, struct err *err)
{
	const char *quantity = xmltree_text(item, "VirtualQuantity");
	struct sourceinfo *info = r->info;

	switch (number(xmltree_text(item, "ResourceType"))) {
	case ITEM_CPU:
		if (number(quantity) == 0 || number(quantity) > VCPUS_MAX)
			sourceinfo_add_note(info,
			    "The export's number of vCPUs is not valid.");
		else
			info->vcpus = (int)number(quantity);
		return 0;
	case ITEM_MEMORY:
		info->mem_kb =
		    bytes_of(quantity, xmltree_text(item, "AllocationUnits"),
			"MB") /
		    1024;
		if (info->mem_kb == 0)
			sourceinfo_add_note(info,
			    "The export's memory size is not valid.");
		return 0;
	case ITEM_NIC: return read_nic(r, item, err);
	case ITEM_FLOPPY:
	case ITEM_CD:
	case ITEM_DVD:
		if (resource(item, "/file/") != NULL ||
		    resource(item, "/disk/") != NULL)
			sourceinfo_add_note(info,
			    "The export's CD or floppy image is skipped.");
		return 0;
	case ITEM_DISK:
	case ITEM_EXTENT:
	case ITEM_HYPERV_DISK:
	case ITEM_LOGICAL_DISK: return add_drive(r, item, err);
	default: return 0;
	}
}

/* An item may give the limit of a range, or belong to some deployment options
 * only. */
static bool
applies(const struct reader *r, const struct xmltree *item)
{
	const char *list = xmltree_text(item, "@configuration");

	if (xmltree_is(item, "@bound", "min") ||
	    xmltree_is(item, "@bound", "max"))
		return false;
	if (*list == '\0')
		return true;
	for (; *list != '\0'; list += strspn(list, " ")) {
		size_t n = strcspn(list, " ");

		if (strncmp(list, r->configuration, n) == 0 &&
		    r->configuration[n] == '\0')
			return true;
		list += n;
	}
	return false;
}

static bool
is_attached(const struct reader *r, const char *id)
{
	for (const struct xmltree *x = first_item(r); x != NULL; x = x->next) {
		const char *other = resource(x, "/disk/");

		if (other != NULL && strcmp(other, id) == 0)
			return true;
	}
	return false;
}

/* A disk that no item names is imported too, after the others. */
static int
read_hardware(struct reader *r, struct err *err)
{
	size_t listed = 0;

	for (const struct xmltree *x = first_item(r); x != NULL; x = x->next)
		if (applies(r, x) && read_item(r, x, err) != 0)
			return -1;
	if (read_drives(r, err) != 0)
		return -1;
	for (const struct xmltree *x = r->disks; x != NULL;
	     x = xmltree_next(x)) {
		if (++listed > LISTED_MAX)
			return err_set(err, ERR_FAILED,
			    "it lists more than %d disks", LISTED_MAX);
		if (!is_attached(r, xmltree_text(x, "@diskId")) &&
		    add_listed(r, x, err) != 0)
			return -1;
	}
	if (r->ovf->ndisks == 0)
		return err_set(err, ERR_FAILED, "it describes no disk");
	return 0;
}

static const char *
default_configuration(const struct xmltree *envelope)
{
	const struct xmltree *first =
	    xmltree_find(envelope, "DeploymentOptionSection/Configuration");
	const struct xmltree *marked = xmltree_with(first, "@default", "true");

	return xmltree_text(marked != NULL ? marked : first, "@id");
}

/* VMware writes one section for each device that it tries, in that order. */
static const char *
boot_disk(const struct xmltree *system)
{
	const struct xmltree *first = xmltree_find(system, "BootOrderSection");

	return xmltree_text(xmltree_with(first, "@type", "disk"),
	    "@instanceId");
}

/* oVirt's types 2 and 3 are OVMF without and with Secure Boot. */
static bool
is_uefi(const struct xmltree *system)
{
	const struct xmltree *vmware =
	    xmltree_with(xmltree_find(system, "VirtualHardwareSection/Config"),
		"@key", "firmware");
	const struct xmltree *xencenter = xmltree_with(
	    xmltree_find(system,
		"VirtualHardwareSection/VirtualSystemOtherConfigurationData"),
	    "@Name", "HVM_boot_params");
	const char *virtualbox =
	    xmltree_text(system, "Machine/Hardware/Firmware/@type");

	return xmltree_is(vmware, "@value", "efi") ||
	    strstr(xmltree_text(xencenter, "Value"), "firmware=uefi") != NULL ||
	    xmltree_is(system, "BiosType", "2") ||
	    xmltree_is(system, "BiosType", "3") ||
	    strncmp(virtualbox, "EFI", 3) == 0;
}

/* oVirt's export domains have the structure of OVF 0.9, so they come first. */
static int
check_dialect(const struct xmltree *root, struct err *err)
{
	bool old = xmltree_find(root, "Content") != NULL &&
	    xmltree_find(root, "DiskSection") == NULL;

	if (old && xmltree_is(root, "Content/@id", "out"))
		return err_set(err, ERR_FAILED,
		    "it is from an oVirt export domain; export the VM as an "
		    "OVA");
	if (old)
		return err_set(err, ERR_FAILED,
		    "it is OVF 0.9; export the VM as OVF 1 or 2");
	if (xmltree_find(root, "SecuritySection/Security/EncryptionMethod") !=
	    NULL)
		return err_set(err, ERR_FAILED,
		    "XenCenter has encrypted it; export the VM without a "
		    "password");
	if (xmltree_is(root, "VirtualSystem/Machine/Platform/@architecture",
		"ARM"))
		return err_set(err, ERR_FAILED,
		    "it is a VirtualBox VM for ARM");
	return 0;
}

/* Xen Orchestra has written names and descriptions as they are. */
static const struct xmltree *
read_xml(struct arena *a, const char *text, size_t n, struct err *err)
{
	const struct xmltree *root = xmltree_read(a, text, n, err);
	struct buf mended;

	if (root != NULL || n == 0 || n > XMLTREE_MAX || xmltree_need(err) != 0)
		return root;
	text = arena_strndup(a, text, n);
	if (strstr(text, "<!--Generated by Xen Orchestra") == NULL)
		return NULL;
	buf_init(&mended, XMLTREE_MAX * sizeof "&amp;");
	for (; *text != '\0'; text++) {
		buf_add(&mended, text, 1);
		if (*text == '&')
			buf_puts(&mended, "amp;");
	}
	root = xmltree_read(a, mended.p, mended.len, NULL);
	buf_free(&mended);
	if (root == NULL)
		err_set(err, ERR_FAILED,
		    "Xen Orchestra has written invalid XML; remove < and \" "
		    "from the VM's names and description, or export an XVA");
	return root;
}

int
ovf_read(struct ovf *o, struct sourceinfo *info, struct arena *a,
    const char *text, size_t n, struct err *err)
{
	const struct xmltree *root = read_xml(a, text, n, err);
	const struct xmltree *group =
	    xmltree_find(root, "VirtualSystemCollection");
	const struct xmltree *system =
	    xmltree_find(group != NULL ? group : root, "VirtualSystem");
	const char *type = xmltree_text(system,
	    "VirtualHardwareSection/System/VirtualSystemType");
	struct reader r = {
		.ovf = o,
		.info = info,
		.files = xmltree_find(root, "References/File"),
		.disks = xmltree_find(root, "DiskSection/Disk"),
		.hardware = xmltree_find(system, "VirtualHardwareSection"),
		.products = xmltree_find(system, "ProductSection"),
		.adapter =
		    xmltree_find(system, "Machine/Hardware/Network/Adapter"),
		.configuration = default_configuration(root),
		.boot = boot_disk(system),
		.xencenter = globs_match("xen-3.0-* hvm-3.0-*", type),
	};

	o->ndisks = 0;
	if (root == NULL)
		return -1;
	if (strcmp(root->name, "Envelope") != 0)
		return err_set(err, ERR_FAILED, "it is not an OVF descriptor");
	if (xmltree_next(system) != NULL ||
	    xmltree_find(group, "VirtualSystemCollection") != NULL)
		return err_set(err, ERR_FAILED,
		    "it describes several VMs; export each on its own");
	if (check_dialect(root, err) != 0)
		return -1;
	info->uefi = is_uefi(system);
	info->was_pv = globs_match("xen-3.0-*", type);
	return read_hardware(&r, err);
}

/* VMware writes "SHA256(FILE)= HEX", and VirtualBox "SHA1 (FILE) = HEX". */
int
ovf_checksum(struct checksum *out, const char *manifest, const char *file,
    struct err *err)
{
	size_t length = strlen(file);
	char hex[CHECKSUM_HEX + 1];

	for (const char *s = manifest; *s != '\0'; s += strspn(s, "\r\n")) {
		const char *at = s + strcspn(s, "(\r\n");

		s += strcspn(s, "\r\n");
		if (*at++ != '(')
			continue;
		at += strncmp(at, "./", 2) == 0 ? 2 : 0;
		if (strncmp(at, file, length) != 0 || at[length] != ')')
			continue;
		at += length + 1;
		if (*at != ' ' && *at != '=')
			continue;
		at += strspn(at, " =");
		snprintf(hex, sizeof hex, "%.*s", (int)strcspn(at, " \r\n"),
		    at);
		if (checksum_read(out, hex, NULL) == 0)
			return 1;
		return err_set(err, ERR_FAILED,
		    "its manifest has an invalid checksum for %.200s", file);
	}
	return 0;
}
