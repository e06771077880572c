/* pci list and pci release. `set` gives a device to a VM. */
#include <stdio.h>
#include <string.h>

#include "core/hardware/pci.h"
#include "core/pools/pool.h"
#include "tui/call/form_fields.h"

static const char *
state_of(const struct pci_device *d, const char *owner)
{
	if (d->obstacle[0] != '\0')
		return "unavailable";
	if (owner != NULL)
		return d->domain[0] != '\0' ? "attached" : "assigned";
	return strcmp(d->driver, "pciback") == 0 ? "reserved" : "assignable";
}

static void
add_row(struct listing *out, const struct pci_device *d, const struct model *m)
{
	const char *host = model_host(m, d->host)->name;
	const char *owner = pci_owner(d, "", m);
	char device[OBS_TEXT_MAX];

	snprintf(device, sizeof device, "%s/%s", host, d->address);
	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = FOR_DEVICE, .device = device });
	listing_text(out, host);
	listing_text(out, d->address);
	listing_text(out, state_of(d, owner));
	listing_text(out, owner != NULL ? owner : "");
	listing_text(out, d->name);
	listing_text(out, d->obstacle);
	listing_text(out, d->id);
	listing_text(out, d->driver);
	if (d->obstacle[0] == '\0' && owner == NULL)
		listing_detail(out,
		    "%s\nTo assign it, run :set VM --add-pci %s", d->name,
		    device);
	else
		listing_detail(out, "%s\n%s %s", d->name, d->id, d->obstacle);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "host", "address", "state", "vm",
		"device", "reason", "id", "driver", NULL };
	static const char *const on_screen[] = { "host", "address", "state",
		"vm", "device", NULL };
	static const struct listing_key keys[] = {
		{ 'd', "Release", "pci release" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);
	struct err err;
	uint32_t only;

	out->columns = columns;
	out->on_screen = on_screen;
	out->shown = 6;
	out->keys = keys;
	if (verb_call_host(&only, call->args.n > 0 ? call->args.v[0] : NULL, m,
		&err) != 0) {
		snprintf(out->note, sizeof out->note, "%.500s", err.msg);
		return;
	}
	for (size_t i = 0; i < inv->ndevices; i++)
		if (only == MODEL_NONE || inv->devices[i].host == only)
			add_row(out, &inv->devices[i], m);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (inv->host_error[i] != NULL &&
		    (only == MODEL_NONE || i == only))
			snprintf(out->note, sizeof out->note,
			    "%s is not listed: %s", model_host(m, i)->name,
			    inv->host_error[i]);
}

static int
plan_return(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct pci_device *d;
	struct pci_place at;
	const char *owner;

	if (pci_read(&at, call->args.v[0], m, err) != 0 ||
	    (d = pci_find(&at, m, err)) == NULL)
		return -1;
	if ((owner = pci_owner(d, "", m)) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has it. Run: xendeck set %s --remove-pci %s", owner,
		    owner, d->address);
	pci_plan(&out->plan, PCI_RELEASE, d, NULL, m);
	return 0;
}

const struct verb verb_pci_list = {
	.name = "pci list",
	.title = "List the PCI devices",
	.operands = { { "HOST", .type = IS_HOST | IS_OPTIONAL } },
	.help = "list the hosts' PCI devices, and which VM has one",
	.search = "passthrough card gpu",
	.examples = "pci list adler",
	.list = list,
	.wants = WANT_POOLS | WANT_PCI,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.rare = true,
};

const struct verb verb_pci_release = {
	.name = "pci release",
	.title = "Give a PCI device back to its host",
	.operands = { { "HOST/ADDRESS", .type = IS_DEVICE } },
	.help = "give a reserved PCI device back to its host",
	.examples = "pci release adler/03:00.0",
	.plan = plan_return,
	.wants = WANT_POOLS | WANT_PCI,
	.subjects = FOR_DEVICE,
};
