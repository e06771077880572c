/* Writes the definition of the domain that a restore test boots, and that of an
 * isolated copy. Only listed settings stay, so no device, socket or file that a
 * later Xen adds can connect the copy to production. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/restoretest_vm.h"
#include "core/restore/restoretest.h"
#include "core/xen/defread.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

static const char harmless[] =
    "name type builder memory vcpus maxvcpus disk kernel ramdisk root extra "
    "cmdline bootloader bootloader_args firmware bios bios_path_override boot "
    "hdtype pvshim* pae nx apic acpi acpi_* hpet hap nestedhvm cpuid "
    "msr_relaxed viridian localtime rtc_timeoffset timer_mode tsc_mode smbios* "
    "ms_vm_genid vendor_device xen_platform_pci mmio_hole vga stdvga videoram "
    "max_grant_frames device_model_version device_model_override "
    /* These confine the guest. */
    "dm_restrict device_model_user bootloader_restrict bootloader_user "
    "seclabel init_seclabel";

/* An isolated copy is a VM, and the operator looks at its screen. */
static const char lasting[] = "uuid vnc* vfb keymap";

/* Appends statements that unset each setting, unless it is harmless or kept. */
static void
put_unsets(struct buf *patch, const struct xlcfg *was, const char *kept)
{
	for (size_t i = 0; i < was->n; i++)
		if (!globs_match(harmless, was->v[i].key) &&
		    !globs_match(kept, was->v[i].key))
			xlpatch_text(patch, was->v[i].key, NULL);
}

static int
rewrite(struct buf *text, const struct xlcfg *was, enum vm_type type,
    uint32_t id, struct err *err)
{
	const struct uuid uuid = restoretest_uuid(id);
	char name[RESTORETEST_NAME], digits[UUID_STR];
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	put_unsets(&patch, was, NULL);
	uuid_format(digits, &uuid);
	xlpatch_text(&patch, "name", restoretest_name(name, id));
	xlpatch_text(&patch, "uuid", digits);
	xlpatch_text(&patch, "on_reboot", "destroy");
	xlpatch_text(&patch, "on_soft_reset", "destroy");
	xlpatch_number(&patch, "vnc", 0);
	if (type == VM_TYPE_HVM)
		xlpatch_text(&patch, "serial", "pty");
	rc = xlpatch_apply(text, patch.p, err);
	buf_free(&patch);
	return rc;
}

/* The guest's driver depends on these. */
static void
put_nic(struct buf *text, const char *spec)
{
	/* No hotplug script attaches it to anything: see host_test.sh. */
	buf_puts(text, "'script=/bin/true,backend=0");
	for (; *spec != '\0'; spec += strspn(spec, ", ")) {
		char key[8], value[32];

		if (sscanf(spec, " %7[a-z] = %31[0-9A-Za-z:_-]", key, value) ==
			2 &&
		    globs_match("mac model type", key))
			buf_printf(text, ",%s=%s", key, value);
		spec += strcspn(spec, ",");
	}
	buf_puts(text, "'");
}

static void
put_network(struct buf *text, struct buf *args, const struct xlcfg *was,
    const struct def *d)
{
	const struct xlcfg_setting *vif = xlcfg_find(was, "vif");
	size_t n = vif != NULL ? vif->n : 0;

	buf_puts(text, "\nvif = [ ");
	for (size_t i = 0; i < n; i++) {
		buf_puts(text, i > 0 ? ", " : "");
		put_nic(text, vif->v[i]);
	}
	buf_puts(text, " ]\n");
	STEP_PUT(args, .test.nics = (int64_t)n,
	    .test.gateways = xlcfg_string(was, NEWVM_GATEWAY));
	for (size_t i = 0; i < d->nnics; i++)
		STEP_PUT(args, .test.ips = ONE_TEXT(d->nics[i].ip));
}

/* Each disk that xl would see, whether or not xendeck understands it. */
static int
check_disks(const struct xlcfg *c, struct arena *a, const char *name,
    struct err *err)
{
	const struct xlcfg_setting *specs = xlcfg_find(c, "disk");

	for (size_t i = 0; specs != NULL && i < specs->n; i++) {
		struct obs_disk d;

		if (!diskspec_read(&d, a, specs->v[i]) ||
		    (!d.readonly && d.target != NULL &&
			strstr(d.target, name) == NULL))
			return err_set(err, ERR_REFUSED,
			    "the copy would share the disk %.200s with its "
			    "original",
			    specs->v[i]);
	}
	return 0;
}

/* Reads the definition of the copy of that name, and checks its disks. */
static int
read_copy(struct xlcfg *was, struct def *d, struct arena *a,
    const struct buf *text, const char *name, struct err *err)
{
	const char *original = arena_strdup(a, text->p);

	def_read(d, a, original, strlen(original));
	xlcfg_locate(was, a, original, strlen(original));
	if (was->error != NULL)
		return err_set(err, ERR_FAILED,
		    "cannot isolate its definition: %s", was->error);
	return check_disks(was, a, name, err);
}

int
restoretest_isolate(struct buf *text, struct buf *args, uint32_t id,
    struct err *err)
{
	char name[RESTORETEST_NAME];
	struct arena a = { NULL };
	struct xlcfg was;
	struct def d;
	int rc = read_copy(&was, &d, &a, text, restoretest_name(name, id), err);

	if (rc == 0)
		rc = rewrite(text, &was, d.type, id, err);
	if (rc == 0)
		put_network(text, args, &was, &d);
	arena_free(&a);
	return rc;
}

/* A test moves its NICs into a namespace at its only start. This copy may
 * reboot, move, or be started with plain xl, so it has none. Its mark keeps
 * the rules for all VMs away: core/model/vmrule.h. */
int
restoretest_confine(struct buf *text, const char *name, struct err *err)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct arena a = { NULL };
	struct xlcfg was;
	struct def d;
	int rc = read_copy(&was, &d, &a, text, name, err);

	if (rc == 0) {
		put_unsets(&patch, &was, lasting);
		if (d.type == VM_TYPE_HVM)
			xlpatch_text(&patch, "serial", "pty");
		xlpatch_number(&patch, DEF_ISOLATED, 1);
		rc = xlpatch_apply(text, patch.p, err);
	}
	buf_free(&patch);
	arena_free(&a);
	return rc;
}
