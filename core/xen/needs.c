/* Lists what a definition needs from its host. The settings are those of
 * xl.cfg(5), xl-disk-configuration(5) and xl-network-configuration(5). */
#include "core/xen/needs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/cksum.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/xen/vifspec.h"

static const struct {
	const char *noun, *probe;
	bool is_asked; /* of needs.sh, by the observers too */
} kinds[NEED_KINDS] = {
	[NEED_KERNEL] = { "kernel", "file", false },
	[NEED_RAMDISK] = { "ramdisk", "file", false },
	[NEED_FIRMWARE] = { "firmware", "file", false },
	[NEED_BOOTLOADER] = { "boot loader", "file", false },
	[NEED_DISK] = { "read-only disk", "file", false },
	[NEED_CD] = { "CD", "file", false },
	[NEED_FILE] = { "file", "file", false },
	[NEED_FOLDER] = { "shared folder", "file", false },
	[NEED_SCRIPT] = { "hotplug script", "file", false },
	[NEED_ADDRESS] = { "address", "address", true },
	[NEED_CPUPOOL] = { "CPU pool", "cpupool", true },
	[NEED_CPU] = { "CPU", NULL, false },
	[NEED_BACKEND] = { "driver domain", NULL, false },
	[NEED_PRIMARY] = { "DRBD Primary", "promotes", true },
	[NEED_HVM] = { "support for", NULL, false },
	[NEED_BRIDGE] = { "bridge", "bridge", false },
	[NEED_VLAN] = { "VLAN", "vlan", false },
	[NEED_FORWARDING] = { "forwarding for", "forwards", true },
	[NEED_ACCEPTANCE] = { "definition", "accepts", true },
};

/* With a part, the value is that of PART=VALUE in each item of the list. */
static const struct setting {
	const char *key, *part;
	enum need_kind kind;
} settings[] = {
	{ "device_model_override", NULL, NEED_FILE },
	{ "stubdomain_kernel", NULL, NEED_FILE },
	{ "stubdomain_ramdisk", NULL, NEED_FILE },
	{ "firmware_override", NULL, NEED_FILE },
	{ "acpi_firmware", NULL, NEED_FILE },
	{ "smbios_firmware", NULL, NEED_FILE },
	{ "device_tree", NULL, NEED_FILE },
	{ "p9", "path", NEED_FOLDER },
	{ "vnclisten", NULL, NEED_ADDRESS },
	{ "vfb", "vnclisten", NEED_ADDRESS },
	{ "spicehost", NULL, NEED_ADDRESS },
	{ "pool", NULL, NEED_CPUPOOL },
	{ "cpus", NULL, NEED_CPU },
	{ "vif", "backend", NEED_BACKEND },
	{ "disk", "backend", NEED_BACKEND },
	{ "p9", "backend", NEED_BACKEND },
	{ "vtpm", "backend", NEED_BACKEND },
};

struct reading {
	const struct def *d;
	const struct xlcfg *c;
	struct arena *a;
	struct need *v;
	size_t n, cap;
};

static void
add(struct reading *r, enum need_kind kind, const char *key, const char *path)
{
	*X_APPEND(r->v, r->n, r->cap) =
	    (struct need){ kind, key, arena_strdup(r->a, path) };
}

/* Whether xl takes no notice of that setting in such a guest. Old files name
 * hvmloader as the kernel, which xm needed (xl_parse.c). libxl runs no boot
 * loader for an HVM guest, and loads firmware for no other. */
static bool
is_ignored(const struct reading *r, const char *key)
{
	const char *kernel = xlcfg_string(r->c, "kernel");
	const bool is_hvm = r->d->type == VM_TYPE_HVM;
	const bool has_stub = is_hvm &&
	    xlcfg_number(r->c, "device_model_stubdomain_override") > 0;

	if (str_same(key, "kernel"))
		return is_hvm && kernel != NULL &&
		    str_same(str_base_name(kernel), "hvmloader");
	if (str_same(key, "bootloader"))
		return is_hvm;
	if (str_same(key, "device_model_override"))
		return has_stub;
	if (str_begins(key, "stubdomain_"))
		return !has_stub;
	return !is_hvm &&
	    globs_match("bios_path_override firmware_override *_firmware", key);
}

static bool
add_boot_file(struct reading *r, enum need_kind kind, const char *key)
{
	const char *path = xlcfg_string(r->c, key);

	/* "firmware" also takes words, such as "uefi". */
	if (path == NULL || (kind == NEED_FIRMWARE && path[0] != '/') ||
	    is_ignored(r, key))
		return false;
	add(r, kind, key, path);
	return true;
}

/* Whether the guest has the display of that setting. An HVM guest has VNC
 * unless it is switched off, and any other guest's vfb comes first. */
static bool
listens(const struct reading *r, const struct setting *s, const char *item)
{
	const struct xlcfg_setting *vfb = xlcfg_find(r->c, "vfb");
	const bool is_hvm = r->d->type == VM_TYPE_HVM;
	const long long vnc = xlcfg_number(r->c, "vnc");
	char on[OBS_TEXT_MAX + 1];

	if (str_same(s->key, "spicehost"))
		return is_hvm && xlcfg_number(r->c, "spice") > 0;
	if (s->part != NULL)
		return !is_hvm &&
		    !(vifspec_get(on, item, "vnc") && str_same(on, "0"));
	return is_hvm ? vnc != 0 : vnc > 0 && (vfb == NULL || vfb->n == 0);
}

/* Cuts "ADDRESS:DISPLAY". Only an IPv4 address can be compared as text. */
static bool
cut_address(char *value)
{
	value[strcspn(value, ":")] = '\0';
	return globs_match("*.*.*.*", value) &&
	    value[strspn(value, "0123456789.")] == '\0' &&
	    !globs_match("0.0.0.0 127.*", value);
}

/* Reduces "12-15,8" to "8". Xen takes a set if one of its CPUs is online. */
static bool
cut_cpus(char value[OBS_TEXT_MAX + 1])
{
	long lowest = -1;

	if (value[strspn(value, "0123456789,- ")] != '\0')
		return false;
	for (char *s = value; *(s += strspn(s, ",- ")) != '\0';) {
		long cpu = strtol(s, &s, 10);

		lowest = lowest < 0 || cpu < lowest ? cpu : lowest;
	}
	snprintf(value, OBS_TEXT_MAX + 1, "%ld", lowest);
	return lowest > 0;
}

/* Leaves in the value what the host must have. False: every host has that, or
 * no host can be asked for it. xl lists CPU pools only by name. */
static bool
names_need(char value[OBS_TEXT_MAX + 1], enum need_kind kind)
{
	size_t n = strlen(value);

	if (kind == NEED_ADDRESS)
		return cut_address(value);
	if (kind == NEED_CPU)
		return cut_cpus(value);
	if (kind == NEED_CPUPOOL)
		return value[strspn(value, "0123456789")] != '\0' &&
		    !str_same(value, "Pool-0");
	if (kind == NEED_BACKEND)
		return n > 0 && !globs_match("0 Domain-0", value);
	if (kind == NEED_FOLDER && n > 0 && value[n - 1] != '/')
		snprintf(value + n, OBS_TEXT_MAX + 1 - n, "/");
	return value[0] == '/';
}

/* A driver domain has its own files. */
static bool
is_in_dom0(const char *spec)
{
	char backend[OBS_TEXT_MAX + 1];

	vifspec_get(backend, spec, "backend");
	return !names_need(backend, NEED_BACKEND);
}

static void
add_setting(struct reading *r, const struct setting *s)
{
	const struct xlcfg_setting *found = xlcfg_find(r->c, s->key);
	char value[OBS_TEXT_MAX + 1];

	if (found == NULL || is_ignored(r, s->key))
		return;
	for (size_t i = 0; i < found->n; i++) {
		const char *item = found->v[i];

		if (s->part != NULL)
			vifspec_get(value, item, s->part);
		else
			snprintf(value, sizeof value, "%s", item);
		if (names_need(value, s->kind) &&
		    (s->kind != NEED_ADDRESS || listens(r, s, item)) &&
		    (s->kind != NEED_FOLDER || is_in_dom0(item)))
			add(r, s->kind,
			    s->kind == NEED_ADDRESS && s->part != NULL ?
				s->part :
				s->key,
			    value);
	}
}

static void
add_disk(struct reading *r, const char *spec)
{
	char path[DISK_PATH_MAX];
	struct obs_disk disk;

	if (!diskspec_read(&disk, r->a, spec) || !is_in_dom0(spec))
		return;
	if (needs_script(path, disk.script))
		add(r, NEED_SCRIPT, disk.vdev, path);
	else if (diskspec_path(path, &disk) && diskspec_is_drbd(path))
		add(r, NEED_PRIMARY, disk.vdev, path);
	if (disk.readonly && !diskspec_is_seed(&disk) &&
	    diskspec_path(path, &disk))
		add(r, diskspec_is_cd(r->a, spec) ? NEED_CD : NEED_DISK,
		    disk.vdev, path);
}

void
needs_read(struct def *d, struct arena *a, const struct xlcfg *c)
{
	const struct xlcfg_setting *disks = xlcfg_find(c, "disk");
	struct reading r = { d, c, a, .n = 0 };

	/* With a boot loader, kernel and ramdisk are inside the guest. */
	if (!add_boot_file(&r, NEED_BOOTLOADER, "bootloader")) {
		add_boot_file(&r, NEED_KERNEL, "kernel");
		add_boot_file(&r, NEED_RAMDISK, "ramdisk");
	}
	if (!add_boot_file(&r, NEED_FIRMWARE, "bios_path_override"))
		add_boot_file(&r, NEED_FIRMWARE, "firmware");
	for (size_t i = 0; disks != NULL && i < d->ndisks; i++)
		if (d->disks[i].readonly || d->disks[i].script != NULL ||
		    strstr(disks->v[i], "/dev/drbd") != NULL)
			add_disk(&r, disks->v[i]);
	for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++)
		add_setting(&r, &settings[i]);
	d->needs = arena_array(a, r.n, sizeof *d->needs);
	for (d->nneeds = 0; d->nneeds < r.n; d->nneeds++)
		d->needs[d->nneeds] = r.v[d->nneeds];
	x_free(r.v);
}

const char *
needs_noun(const struct need *n)
{
	return kinds[n->kind].noun;
}

const char *
needs_probe(const struct need *n)
{
	return kinds[n->kind].probe;
}

bool
needs_is_file(const struct need *n)
{
	return str_same(kinds[n->kind].probe, "file");
}

bool
needs_is_boot_file(const struct need *n)
{
	return n->kind <= NEED_BOOTLOADER;
}

bool
needs_is_worth_trying(const struct need *n)
{
	return needs_is_boot_file(n) || n->kind == NEED_FILE;
}

bool
needs_is_disk(const struct need *n)
{
	return n->kind == NEED_DISK || n->kind == NEED_CD;
}

bool
needs_is_pygrub_path(const struct need *n)
{
	return n->kind == NEED_BOOTLOADER &&
	    globs_match("/usr/lib*/xen*/pygrub", n->path);
}

static bool
is_observable(const struct need *n)
{
	return (needs_is_file(n) ? n->path[0] == '/' :
				   kinds[n->kind].is_asked) &&
	    strpbrk(n->path, "\t\n") == NULL;
}

bool
needs_is_carried(const struct need *n)
{
	return n->kind < NEED_BOOTLOADER && is_observable(n) &&
	    !globs_match("/usr/lib/* /usr/libexec/* /usr/share/*", n->path);
}

bool
needs_line(char out[NEEDS_LINE], const struct need *n)
{
	if (!is_observable(n))
		return false;
	if (needs_is_file(n))
		snprintf(out, NEEDS_LINE, "%s", n->path);
	else
		snprintf(out, NEEDS_LINE, "!%s %s", needs_probe(n), n->path);
	return true;
}

void
needs_name_acceptance(char out[DISK_PATH_MAX], const struct def *d)
{
	char sum[CKSUM_TEXT];

	cksum_text(sum, d->text, d->len);
	snprintf(out, DISK_PATH_MAX, "%s %s", sum, d->path);
}

bool
needs_script(char out[DISK_PATH_MAX], const char *script)
{
	if (script == NULL || script[0] == '\0')
		return false;
	snprintf(out, DISK_PATH_MAX, "%s%s",
	    script[0] == '/' ? "" : "/etc/xen/scripts/", script);
	return true;
}

void
needs_each_line(const struct def *d, void (*put)(void *arg, const char *line),
    void *arg)
{
	char line[NEEDS_LINE], name[DISK_PATH_MAX], plain[OBS_TEXT_MAX + 1];

	for (size_t i = 0; i < d->nneeds; i++)
		if (needs_line(line, &d->needs[i]))
			put(arg, line);
	for (size_t i = 0; i < d->nnics; i++) {
		const char *script = d->nics[i].script;
		struct need n = { NEED_SCRIPT, "vif", name };

		if (!needs_script(name, script))
			continue;
		if (vifspec_is_wrapper(script) && needs_line(line, &n))
			put(arg, line);
		if (globs_match("vif-route vif-nat",
			vifspec_plain_script(plain, script)))
			n = (struct need){ NEED_FORWARDING, "vif", plain };
		else if (vifspec_is_known_script(script))
			continue;
		if (needs_line(line, &n))
			put(arg, line);
	}
}

const char *
needs_grub(enum vm_type type)
{
	static const char *const grubs[] = {
		[VM_TYPE_PV] = "/usr/lib/grub-xen/grub-x86_64-xen.bin",
		[VM_TYPE_PVH] = "/usr/lib/grub-xen/grub-i386-xen_pvh.bin",
		[VM_TYPE_HVM] = NULL,
	};

	return grubs[type];
}
