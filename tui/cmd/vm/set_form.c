/* The hardware form. Its fields start with the values of the definition. */
#include "tui/cmd/vm/set_form.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/hardware/hardware.h"
#include "core/hardware/pci.h"
#include "core/pools/vmdisk.h"
#include "core/xen/xlcfg.h"
#include "tui/call/choices.h"
#include "tui/cmd/vm/firmware_option.h"

/* The definition of the call's VM and its host; one without values if there is
 * none. */
static const struct def *
definition(uint32_t *host, const struct verb_call *call, const struct model *m)
{
	static const struct def none = { .text = "" };
	const struct vm *vm =
	    call->args.n == 1 ? verb_call_vm(call, m, NULL) : NULL;
	uint32_t unused;
	const struct def *d = vm != NULL ?
	    vmdisk_any_definition(host != NULL ? host : &unused, vm, m, NULL) :
	    NULL;

	return d != NULL ? d : &none;
}

static void
initial_size(struct field_offer *out, int64_t kb)
{
	if (kb > 0 && kb % (1 << 20) == 0)
		field_initial(out, "%" PRId64 "G", kb >> 20);
	else if (kb > 0)
		field_initial(out, "%" PRId64 "M", kb >> 10);
}

static void
initial_number(struct field_offer *out, int32_t n)
{
	if (n > 0)
		field_initial(out, "%" PRId32, n);
}

static void
offer_memory(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	initial_size(out, definition(NULL, call, m)->mem_kb);
}

static void
offer_max_memory(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	initial_size(out, definition(NULL, call, m)->maxmem_kb);
}

static void
offer_vcpus(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	initial_number(out, definition(NULL, call, m)->vcpus);
}

static void
offer_max_vcpus(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	initial_number(out, definition(NULL, call, m)->vcpus_max);
}

static void
offer_priority(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	initial_number(out, definition(NULL, call, m)->priority);
}

static void
offer_description(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct def *d = definition(NULL, call, m);

	if (d->description != NULL)
		field_initial(out, "%s", d->description);
}

static void
offer_pool(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	uint32_t host = MODEL_NONE;
	const struct def *d = definition(&host, call, m);
	const struct pool *usual = hardware_pool(m, d, host);

	offer_pools(out, call, m);
	if (usual != NULL)
		field_initial(out, "%s", usual->name);
}

/* A choice is the disk's device and the suffix. */
static void
put_disks(struct field_offer *out, const struct verb_call *call,
    const struct model *m, const char *suffix)
{
	uint32_t host = MODEL_NONE;
	const struct def *d = definition(&host, call, m);
	char value[OBS_NAME_MAX + 1], size[UNITS_TEXT];

	for (size_t i = 0; i < d->ndisks; i++) {
		const struct obs_disk *disk = &d->disks[i];
		const struct volume *v = vmdisk_volume(m, host, disk, NULL);

		snprintf(value, sizeof value, "%.200s%s", disk->vdev, suffix);
		if (v != NULL)
			field_choice(out, value, "%s, %s", v->name,
			    units_text_kb(size, v->kb));
		else if (*suffix == '\0')
			field_choice(out, value, "%s",
			    disk->target != NULL ? disk->target : "empty");
	}
}

static void
offer_growth(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	put_disks(out, call, m, "=10G");
}

static void
offer_disks(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	put_disks(out, call, m, "");
}

/* No bridge is chosen until the user wants a NIC. */
static void
offer_new_nic(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	offer_networks(out, call, m);
	offer_bridges(out, call, m);
	out->initial[0] = '\0';
}

static void
offer_nics(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct def *d = definition(NULL, call, m);
	char number[24];

	for (size_t i = 0; i < d->nnics; i++) {
		const struct obs_nic *nic = &d->nics[i];

		snprintf(number, sizeof number, "%zu", i);
		field_choice(out, number, "%s %s",
		    nic->bridge != NULL ? nic->bridge : "default bridge",
		    nic->mac != NULL ? nic->mac : "");
	}
}

static void
offer_cd(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	field_choice(out, "none", "eject the disc");
	offer_isos(out, call, m);
}

static void
offer_new_pci(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char value[OBS_NAME_MAX + 1];
	uint32_t host = MODEL_NONE;

	definition(&host, call, m);
	for (size_t i = 0; i < inv->ndevices; i++) {
		const struct pci_device *d = &inv->devices[i];

		if (d->host != host || d->obstacle[0] != '\0' ||
		    pci_owner(d, "", m) != NULL)
			continue;
		snprintf(value, sizeof value, "%s/%s",
		    model_host(m, host)->name, d->address);
		field_choice(out, value, "%s", d->name);
	}
}

static void
offer_pci(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct def *d = definition(NULL, call, m);
	char address[PCISPEC_ADDRESS];

	for (size_t i = 0; i < d->npci; i++)
		if (pcispec_read(address, d->pci[i]))
			field_choice(out, address, "%s", "");
}

static void
offer_boot(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const orders[][2] = { { "cd", "disk,cdrom" },
		{ "dc", "cdrom,disk" }, { "nc", "network,disk" },
		{ "c", "disk" } };
	const struct def *d = definition(NULL, call, m);
	struct arena a = { NULL };
	const char *now;
	struct xlcfg c;

	if (d->type != VM_TYPE_HVM)
		return;
	xlcfg_read(&c, &a, d->text, d->len);
	now = xlcfg_string(&c, "boot");
	if (now == NULL)
		now = orders[0][0];
	for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
		field_choice(out, orders[i][1], "%s", "");
		if (strcmp(now, orders[i][0]) == 0)
			now = orders[i][1];
	}
	field_initial(out, "%s", now);
	arena_free(&a);
}

static void
offer_type(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	enum vm_type now = definition(NULL, call, m)->type;

	if (now != VM_TYPE_PV && now != VM_TYPE_PVH)
		return;
	field_choice(out, "pvh", "can migrate live");
	field_choice(out, "pv", "for old kernels and PCI devices");
	field_initial(out, "%s", now == VM_TYPE_PVH ? "pvh" : "pv");
}

static const struct verb_field fields[] = {
	{ .label = "VM", .offer = offer_vms },
	{ "Memory", "--memory", .offer = offer_memory },
	{ "vCPUs", "--vcpus", .offer = offer_vcpus },
	{ "Add disk", "--add-disk",
	    "the size of a new, empty disk, such as 20G", .flags = 0 },
	{ "Grow disk by", "--grow-disk-by", .offer = offer_growth },
	{ "Remove disk", "--remove-disk", .offer = offer_disks },
	{ "Add NIC", "--add-nic", "the network or bridge of a new interface",
	    .offer = offer_new_nic },
	{ "Remove NIC", "--remove-nic", .offer = offer_nics },
	{ "Description", "--description", "shown in the tree and the details",
	    FIELD_ERASABLE, .offer = offer_description },
	{ "Max. memory", "--max-memory", .flags = FIELD_MORE,
	    .offer = offer_max_memory },
	{ "Max. vCPUs", "--max-vcpus", .flags = FIELD_MORE,
	    .offer = offer_max_vcpus },
	{ "Grow disk to", "--grow-disk", .flags = FIELD_MORE },
	{ "Disk pool", "--pool", "the pool of the new disk", FIELD_MORE,
	    .offer = offer_pool },
	{ "Priority", "--priority", .flags = FIELD_MORE,
	    .offer = offer_priority },
	{ "CD", "--cd", .flags = FIELD_MORE, .offer = offer_cd },
	{ "Boot order", "--boot", .flags = FIELD_MORE, .offer = offer_boot },
	{ "Filter NIC", "--filter-nic", .flags = FIELD_MORE,
	    .offer = offer_nics },
	{ "Trunk NIC", "--trunk-nic", .flags = FIELD_MORE,
	    .offer = offer_nics },
	{ "Add PCI", "--add-pci", .flags = FIELD_MORE, .offer = offer_new_pci },
	{ "Remove PCI", "--remove-pci", .flags = FIELD_MORE,
	    .offer = offer_pci },
	{ "Guest type", "--type", .flags = FIELD_MORE, .offer = offer_type },
	{ "Firmware", "--firmware", .flags = FIELD_MORE,
	    .offer = firmware_option_offer },
	{ .label = NULL },
};

const struct verb_form verb_set_form = { "Change hardware", .fields = fields };
