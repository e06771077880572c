/* Plans the disks and the definition of a new VM. A source's disks keep their
 * letters, or else their order, because the guest's fstab may count on that. */
#include "core/create/create.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/nicfilter.h"
#include "core/base/str.h"
#include "core/network/vlan.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "core/safety/start_risk.h"
#include "core/storage/iso.h"
#include "core/xen/needs.h"
#include "core/xen/windows.h"
#include "core/xen/xledit.h"
#include "core/xen/xlpatch.h"

enum { SEED_KB = 4096, LETTERS = 26 };

static bool
is(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

static void
put_setting(struct buf *out, const char *key, const char *value)
{
	if (value != NULL)
		xlpatch_text(out, key, value);
}

static int
put_nics(struct newvm *n, const struct model *m, struct err *err)
{
	struct buf spec = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	buf_puts(&n->text, "vif = [");
	for (int i = 0; i < n->nnics; i++) {
		buf_clear(&spec);
		buf_printf(&spec, "mac=%s", n->net.nics[i].mac);
		newvm_put_link(&spec, n, i, m);
		if ((rc = vlan_rewrite(&spec, m, n->host, err)) != 0)
			break;
		newvm_put_addresses(&spec, &n->net.nics[i]);
		nicfilter_add(&spec, m, n->host);
		if (nicfilter_state(spec.p, m, n->host) == NICFILTER_IMPOSSIBLE)
			newvm_tell(n,
			    "NIC %d has your own script, so xendeck does not "
			    "filter it.",
			    (int)i + 1);
		buf_puts(&n->text, i > 0 ? ", " : " ");
		xledit_quote(&n->text, spec.p);
	}
	buf_puts(&n->text, " ]\n");
	buf_free(&spec);
	return rc;
}

/* The first free letter from that one on. `taken` has a bit for each. */
static char
take_letter(uint32_t *taken, char from)
{
	int i = from - 'a';

	while (i < LETTERS && (*taken >> i & 1) != 0)
		i++;
	*taken |= UINT32_C(1) << i;
	return (char)('a' + i);
}

/* With cloud-init or Windows, the guest grows its own root. */
static bool
edits_root(const struct create *c)
{
	if (is(c->setup, "none"))
		return c->root_kb > c->source_kb[0];
	return !is(c->setup, "cloud-init") && !is(c->setup, "windows");
}

static int
make_volume(struct newvm *n, const struct create *c, const struct new_volume *v,
    const struct model *m, struct err *err)
{
	const struct template *t =
	    v->image != NULL && is(v->image, "template") && v->disk == 0 ?
	    pool_template(m, c->template) :
	    NULL;

	if (t != NULL && templatecache_suits(n->pool, t, m))
		return templatecache_make(&n->task, v, t, edits_root(c), m,
		    err);
	return volplan_make(&n->task, v, m, err);
}

/* A renamed VM's volumes keep their names. A volume of the same name could
 * neither move to their host nor have a replica there. */
static bool
is_name_in_use(const char *name, uint32_t cluster, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nvolumes; i++) {
		const struct volume *v = &inv->volumes[i];
		const char *rest = str_after(v->name, name);

		if (rest != NULL && (rest[0] == '\0' || rest[0] == '.') &&
		    model_host(m, v->host)->cluster == cluster &&
		    vmdisk_user(m, v, NULL) != NULL)
			return true;
	}
	return false;
}

struct disk_role {
	const char *suffix; /* of its volume's name; NULL: its device */
	const char *bus, *access;
	char letter;
};

static int
add_disk(struct newvm *n, const struct create *c, struct disk_role role,
    struct new_volume v, const struct model *m, struct err *err)
{
	char vdev[8], name[DISK_PATH_MAX], path[DISK_PATH_MAX];
	const char *suffix = role.suffix != NULL ? role.suffix : vdev;

	if (role.letter > 'z')
		return err_set(err, ERR_USAGE,
		    "--disk: a new VM has at most %d disks", LETTERS);
	snprintf(vdev, sizeof vdev, "%s%c", role.bus, role.letter);
	snprintf(name, sizeof name, "%s-%s", n->name, suffix);
	for (int i = 2; is_name_in_use(name, n->cluster, m); i++)
		snprintf(name, sizeof name, "%s-%d-%s", n->name, i, suffix);
	v.pool = n->pool;
	v.path = path;
	v.format = pool_format(n->pool);
	buf_puts(&n->text, n->ndisks > 0 ? ", \"" : " \"");
	if (newvm_path(path, n, name, v.format, m, err) != 0 ||
	    make_volume(n, c, &v, m, err) != 0)
		return -1;
	newvm_put_volume(n, path, v.format);
	return buf_printf(&n->text, ",%s,%s\"", vdev, role.access);
}

/* The boot disk is xvda, and a disk that was xvda takes its place. The edits
 * inside the guest assume the same. */
void
create_name_disks(char letters[SOURCE_DISKS], struct buf *vdevs,
    const char *old, size_t n)
{
	uint32_t taken = 0;

	for (size_t i = 0; i < n; i++) {
		char wanted = old[old[i] == 'a' ? 0 : i];

		if (i == 0 || wanted < 'a' || wanted > 'z')
			wanted = (char)('a' + i);
		letters[i] = 0;
		if ((taken >> (wanted - 'a') & 1) == 0)
			letters[i] = take_letter(&taken, wanted);
	}
	/* Swap on xvda1, beside a root on xvda2, must not displace xvdb. */
	for (size_t i = 0; i < n; i++) {
		if (letters[i] == 0)
			letters[i] = take_letter(&taken, 'b');
		buf_printf(vdevs, "%sxvd%c", i > 0 ? " " : "", letters[i]);
	}
}

static void
name_source_disks(char letters[SOURCE_DISKS], uint32_t *taken, struct newvm *n,
    const struct create *c)
{
	const char *old = c->source_letter;
	struct buf vdevs = BUF_INIT(BUF_UNLIMITED);

	create_name_disks(letters, &vdevs, old, c->nsource);
	for (size_t i = 0; i < c->nsource; i++) {
		*taken |= UINT32_C(1) << (letters[i] - 'a');
		if (old[i] != 0 && old[i] != letters[i])
			newvm_tell(n,
			    "Warning: the export's disk xvd%c becomes xvd%c.",
			    old[i], letters[i]);
	}
	if (c->iso == NULL)
		STEP_PUT(&n->task.args, .image.vdevs = vdevs.p);
	buf_free(&vdevs);
}

static int
add_source_disks(struct newvm *n, const struct create *c, const char *letters,
    const struct model *m, struct err *err)
{
	for (int i = 0; i < (int)c->nsource; i++) {
		struct new_volume v = { .disk = i,
			.kb = i > 0 ? c->source_kb[i] : c->root_kb,
			.expected_kb = c->source_kb[i],
			.source = c->image != NULL ? c->image : c->template };

		if (c->iso == NULL)
			v.image = c->image != NULL ? "image" : "template";
		if (add_disk(n, c,
			(struct disk_role){
			    i > 0 ? NULL : "root", "xvd", "rw", letters[i] },
			v, m, err) != 0)
			return -1;
	}
	return 0;
}

static int
add_blank_disks(struct newvm *n, const struct create *c, uint32_t *taken,
    const struct model *m, struct err *err)
{
	struct disk_role role = { "swap", "xvd", "rw", 0 };

	if (c->swap_kb > 0) {
		char vdev[sizeof "xvdb"];

		role.letter = take_letter(taken, 'b');
		snprintf(vdev, sizeof vdev, "xvd%c", role.letter);
		STEP_PUT(&n->task.args, .image.swap = vdev);
		if (add_disk(n, c, role,
			(struct new_volume){
			    .kb = c->swap_kb, .image = "swap" },
			m, err) != 0)
			return -1;
	}
	role.suffix = NULL;
	for (size_t i = 0; i < c->nblank; i++) {
		role.letter = take_letter(taken, 'b');
		if (add_disk(n, c, role,
			(struct new_volume){ .kb = c->blank_kb[i] }, m,
			err) != 0)
			return -1;
	}
	return 0;
}

static void
put_installer(struct newvm *n, const char *iso, char letter,
    const struct model *m)
{
	char spec[2 * OBS_TEXT_MAX], path[DISK_PATH_MAX];
	const char *skipped;

	snprintf(spec, sizeof spec, "vdev=hd%c,devtype=cdrom,target=%s", letter,
	    iso_path(path, model_conf(m), iso));
	buf_puts(&n->text, ", ");
	xledit_quote(&n->text, spec);
	n->brings_iso = iso[0] != '/';
	if (n->brings_iso &&
	    (skipped = iso_spread(&n->task, iso, n->cluster, m)) != NULL)
		newvm_tell(n, ISO_SKIPPED, skipped, iso);
}

/* A CD drive is one of four IDE devices, and hdc is the same one as xvdc. */
static int
put_disks(struct newvm *n, const struct create *c, const struct model *m,
    struct err *err)
{
	const struct new_volume seed = { .kb = SEED_KB, .image = "seed" };
	struct disk_role role = { "seed", "xvd", "ro", 0 };
	char letters[SOURCE_DISKS] = { 0 };
	uint32_t taken = 0;

	name_source_disks(letters, &taken, n, c);
	if (c->iso != NULL || is(c->setup, "windows")) {
		role = (struct disk_role){ "seed", "hd", "ro,cdrom",
			take_letter(&taken, 'c') };
		if (role.letter > 'd')
			return err_set(err, ERR_REFUSED,
			    "with %zu disks, no IDE device is left for the CD "
			    "that sets Windows up; use --setup none",
			    c->nsource);
	} else if (is(c->setup, "cloud-init")) {
		role.letter = take_letter(&taken, 'e');
	}
	buf_puts(&n->text, "disk = [");
	if (add_source_disks(n, c, letters, m, err) != 0 ||
	    add_blank_disks(n, c, &taken, m, err) != 0)
		return -1;
	if (c->iso != NULL)
		put_installer(n, c->iso, role.letter, m);
	else if (role.letter != 0 && add_disk(n, c, role, seed, m, err) != 0)
		return -1;
	if (c->windows && taken >> WINDOWS_DISKS != 0)
		newvm_tell(n, WINDOWS_LACKS_DISKS);
	return buf_puts(&n->text, " ]\n");
}

static void
put_machine(struct newvm *n, const struct create *c)
{
	struct buf *text = &n->text;

	put_setting(text, "name", n->name);
	put_setting(text, "uuid", n->uuid);
	put_setting(text, "type", c->type);
	xlpatch_number(text, "memory", n->mem_kb / 1024);
	if (n->maxmem_kb > 0)
		xlpatch_number(text, "maxmem", n->maxmem_kb / 1024);
	xlpatch_number(text, "vcpus", n->vcpus);
	if (n->vcpus_max > 0)
		xlpatch_number(text, "maxvcpus", n->vcpus_max);
	put_setting(text, "kernel",
	    c->kernel != NULL ? c->kernel : needs_grub(n->type));
	put_setting(text, "ramdisk", c->ramdisk);
	put_setting(text, "extra", c->extra);
}

static int
put_firmware(struct newvm *n, const struct create *c, const struct model *m,
    struct err *err)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	char path[DISK_PATH_MAX];
	int rc;

	if (!create_has_uefi(c))
		return 0;
	firmware_put(&n->text, iso_path(path, model_conf(m), c->firmware.name));
	rc = iso_spread_firmware(&n->task, &told, &c->firmware, n->cluster, m,
	    err);
	if (rc == 0)
		newvm_tell(n, "%.*s", (int)told.len - 1, told.p);
	buf_free(&told);
	return rc;
}

/* Whether nothing tells of another system. An image was searched for Windows.
 */
static bool
may_be_windows(const struct create *c)
{
	if (c->iso != NULL)
		return !windows_is_other_installer(c->iso);
	return c->template != NULL && is(c->setup, "none") &&
	    (is(c->template_setup, "none") || is(c->template_setup, "windows"));
}

static void
put_rest(struct newvm *n, const struct create *c)
{
	struct buf *text = &n->text;
	char list[NETSPEC_LIST];

	if (n->type == VM_TYPE_HVM)
		buf_puts(text,
		    "boot = \"cd\"\nserial = \"pty\"\nvnc = 1\nvnclisten = "
		    "\"127.0.0.1\"\n");
	if (c->windows)
		buf_puts(text, "viridian = 1\nlocaltime = 1\n");
	else if (n->type == VM_TYPE_HVM && may_be_windows(c))
		buf_puts(text, WINDOWS_UNSURE " = 1\n");
	if (c->windows || c->iso != NULL)
		buf_puts(text,
		    "vga = \"stdvga\"\nusb = 1\nusbdevice = [ \"tablet\" ]\n");
	put_setting(text, "xendeck_description", n->description);
	if (!n->start && create_is_twin(n, c))
		put_setting(text, START_RISK_TWIN_OF, START_RISK_SOURCE);
	if (n->priority > 0)
		xlpatch_number(text, "xendeck_priority", n->priority);
	if (*netspec_gateways(list, &n->net) != '\0')
		put_setting(text, NEWVM_GATEWAY, list);
	if (*netspec_dns(list, &n->net) != '\0')
		put_setting(text, NEWVM_DNS, list);
}

int
create_plan(struct plan *p, struct newvm *n, const struct create *c,
    const struct model *m, struct err *err)
{
	if (newvm_begin(n, p, m, err) != 0 || create_check(n, c, m, err) != 0)
		return -1;
	if (c->iso == NULL && !is(c->setup, "none"))
		newvm_supply_dns(n, edits_root(c), m);
	if (newvm_network(n, m, err) != 0)
		return -1;
	newvm_tell_place(n, p, m);
	STEP_PUT(&n->task.args, .image.setup = c->setup, .image.type = c->type,
	    .image.loader = create_adds_loader(c),
	    .image.optional = c->keep_identity);
	put_machine(n, c);
	if (put_firmware(n, c, m, err) != 0 || put_disks(n, c, m, err) != 0 ||
	    put_nics(n, m, err) != 0)
		return -1;
	put_rest(n, c);
	if (newvm_finish(p, n, m, err) != 0)
		return -1;
	newvm_autostart(p, n, m);
	return 0;
}
