/* Chooses how a disk boots. PVH needs no emulator, so it comes first where the
 * host's GRUB and the guest's kernel are both known to allow it. HVM means a
 * BIOS, so a UEFI-only Linux needs a boot loader from us. */
#include "backends/guestedit/guestlook.h"

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/biosboot.h"
#include "backends/guestedit/biosgrub.h"
#include "backends/guestedit/guestboot.h"
#include "backends/guestedit/guestidentity.h"
#include "backends/guestedit/guestinitrd.h"
#include "backends/guestedit/guestnet.h"
#include "backends/step/tool.h"

static void
choose(struct guestlook *out, const char *type, const char *reason)
{
	out->type = type;
	out->reason = reason;
}

static void
require_uefi(struct guestlook *out, struct guestfs *g, const char *detail)
{
	out->only_uefi = true;
	out->unbootable =
	    taskrun_text(g->run, "the disk boots only by UEFI%s", detail);
}

static void
look_foreign(struct guestlook *out, struct guestfs *g, const char *why)
{
	const struct guestdisk *d = &g->disk;
	bool other_storage = *guestdisk_other_storage(d) != '\0';

	out->uneditable = arena_strdup(&g->run->mem, why);
	out->needs_guestfs = g->appliance != NULL && g->appliance->g == NULL;
	if (!other_storage &&
	    (guestdisk_has(d, "ntfs") || guestdisk_has(d, "BitLocker"))) {
		out->system = "windows";
		out->types = "hvm";
		choose(out, "hvm", "it holds Windows");
		if (d->gpt && d->uefi)
			require_uefi(out, g, "");
	} else if (d->uefi && !d->bios) {
		require_uefi(out, g, taskrun_text(g->run, ", and %s", why));
		out->needs_grub =
		    out->needs_guestfs && biosgrub_need(NULL) != 0;
	} else if (!d->partitioned && !d->bios && other_storage) {
		choose(out, "pvh", "it has no boot sector");
	}
}

/* Why the host's GRUB cannot boot it; "" if it can. */
static const char *
grub_obstacle(struct guestfs *g, const struct guestkernel *k, int menu)
{
	if (!k->pvh && !k->pv)
		return taskrun_text(g->run,
		    "its kernel %s supports neither PVH nor PV", k->version);
	if (menu == GUESTBOOT_NONE)
		return "it has no boot menu that the host's GRUB can read";
	return "";
}

static void
look_loader(struct guestlook *out, struct guestfs *g)
{
	struct err why = { 0 };
	struct biosboot b;

	out->needs_grub = biosgrub_need(NULL) != 0;
	out->needs_loader =
	    biosboot_find(&b, g, &why) == 0 && biosboot_check(&b, g, &why) == 0;
	if (out->needs_loader)
		out->types = "hvm";
	else
		require_uefi(out, g,
		    taskrun_text(g->run,
			", and cannot get a BIOS boot loader: %s", why.msg));
}

static void
choose_type(struct guestlook *out, struct guestfs *g,
    const struct guestkernel *k, int menu)
{
	const struct guestdisk *d = &g->disk;
	const char *obstacle = grub_obstacle(g, k, menu);
	bool grub = *obstacle == '\0';
	const char *types =
	    taskrun_text(g->run, "%s%s%s", grub && k->pv ? "|pv" : "",
		grub && k->pvh ? "|pvh" : "", d->bios ? "|hvm" : "");

	if (*types != '\0')
		out->types = types + 1;
	if (!grub) {
		choose(out, "hvm", obstacle);
		if (!d->bios && d->uefi)
			look_loader(out, g);
		else if (!d->bios && k->known)
			out->unbootable = taskrun_text(g->run,
			    "the disk has no boot sector, and %s", obstacle);
	} else if (!d->bios) {
		choose(out, k->pvh ? "pvh" : "pv",
		    d->uefi ? "the host's GRUB replaces its UEFI boot loader" :
			      "it has no boot sector");
	} else if (k->known && k->pvh && menu == GUESTBOOT_NATIVE &&
	    guestdisk_is_ext(g->boot_type)) {
		choose(out, "pvh", "its kernel and boot menu allow it");
	} else {
		choose(out, "hvm", "it has its own boot loader");
	}
}

static bool
has_network_system(struct guestfs *g)
{
	static const char *const signs[] = { "/etc/network", "/etc/netplan",
		"/etc/NetworkManager", "/etc/systemd/network",
		"/etc/sysconfig/network", "/etc/sysconfig/network-scripts" };

	for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
		if (guestfs_has(g, signs[i], NULL) == 1)
			return true;
	return false;
}

int
guestlook_cloud_init(struct guestfs *g, struct err *err)
{
	int installed = guestfs_has(g, "/usr/bin/cloud-init", err);
	int disabled = guestfs_has(g, "/etc/cloud/cloud-init.disabled", err);

	return installed < 0 || disabled < 0 ? -1 : installed && !disabled;
}

static int
look_cloud_init(struct guestlook *out, struct guestfs *g, struct err *err)
{
	int enabled = guestlook_cloud_init(g, err);

	out->cloud_init = enabled == 1;
	out->fresh = out->cloud_init && guestidentity_exists(g, NULL) == 0 &&
	    !guestnet_is_fixed(g);
	return enabled < 0 ? -1 : 0;
}

static int
look_linux(struct guestlook *out, struct guestfs *g, struct err *err)
{
	int menu = guestboot_menu(g, err);
	struct guestkernel k;

	if (menu < 0 || guestkernel_read(&k, g, err) != 0)
		return -1;
	out->system = "linux";
	choose_type(out, g, &k, menu);
	if (*out->unbootable == '\0') {
		out->unbootable = guestinitrd_obstacle(g, &k, err);
		if (out->unbootable == NULL)
			return -1;
		out->lacks_driver = *out->unbootable != '\0';
	}
	out->own_network = has_network_system(g);
	return look_cloud_init(out, g, err);
}

/* Without libguestfs, a separate /boot is closed. cloud-init needs no change
 * there, so the root is still worth a look. */
static void
look_root_alone(struct guestlook *out, struct taskrun *t, const char *image)
{
	struct guestfs g;

	if (guestfs_open(&g, t, image, GUESTFS_READ_ONLY | GUESTFS_QUICK,
		NULL) == 0)
		look_cloud_init(out, &g, NULL);
	guestfs_free(&g);
}

int
guestlook_disk(struct guestlook *out, struct taskrun *t, const char *image,
    struct err *err)
{
	const struct guestlook unknown = {
		.system = "",
		.type = "hvm",
		.types = "pv|pvh|hvm",
		.reason = "its system is unknown",
		.unbootable = "",
		.uneditable = "",
	};
	struct err why = { 0 };
	struct guestfs g;
	int rc;

	*out = unknown;
	rc =
	    guestfs_open(&g, t, image, GUESTFS_READ_ONLY | GUESTFS_WHOLE, &why);
	if (rc == 0)
		rc = look_linux(out, &g, &why);
	if (rc != 0 && g.disk.nparts > 0) {
		*out = unknown;
		look_foreign(out, &g, why.msg);
		look_root_alone(out, t, image);
		rc = 0;
	}
	guestfs_free(&g);
	if (rc != 0)
		return err_set(err, why.kind, "%s", why.msg);
	return tool_check_cancel(err);
}
