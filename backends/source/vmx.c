/* Reads a .vmx file. VMware does not document the format; libvirt's src/vmx and
 * virt-v2v agree on what follows. Keys have any case and order, and a device
 * counts only if it is "present".
 *
 *   .encoding = "windows-1252"
 *   memSize = "2048"
 *   scsi0:0.present = "TRUE"
 *   scsi0:0.fileName = "mail-000002.vmdk"
 *   ethernet0.addressType = "vpx"
 *   ethernet0.generatedAddress = "00:50:56:9b:5f:0d"
 */
#include "backends/source/vmx.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/usertext.h"
#include "core/create/create.h"

enum {
	SETTINGS_MAX = 5000,
	DEVICE = 32, /* "scsi0:15" */
	CONTROLLERS = 4,
	UNITS = 256,
	NICS = 32,
	VCPUS_MAX = 4096,
	MEMORY_MB_MAX = 1 << 26,
	NAME_LENGTH = 48,
};

struct setting {
	const char *key, *value;
	size_t line;
};

/* After the first error, which stays in *err, the reading goes on in vain. */
struct reader {
	struct arena *mem;
	struct setting *settings; /* sorted by key, then by line */
	size_t n;
	struct vmx *vmx;
	struct sourceinfo *info;
	size_t boot; /* the disk that bios.hddOrder names; or SOURCE_DISKS */
	bool has_failed;
	struct err *err;
};

bool
vmx_is_name(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot != NULL &&
	    (strcasecmp(dot, ".vmx") == 0 || strcasecmp(dot, ".vmtx") == 0);
}

bool
vmx_is_file(const char *name, const struct sniff *format)
{
	return format->kind == SNIFF_VMX ||
	    (format->kind == SNIFF_UNKNOWN && vmx_is_name(name));
}

char *
vmx_decode(struct arena *a, const char *data, size_t n, struct err *err)
{
	const char *encoding = NULL;

	for (const char *line = arena_strndup(a, data, strnlen(data, n));
	     *line != '\0' && encoding == NULL; line = str_next_line(line)) {
		const char *value =
		    str_value_of(line + strspn(line, " \t."), "encoding", '=');

		if (value != NULL && *value++ == '"')
			encoding =
			    arena_strndup(a, value, strcspn(value, "\"\r\n"));
	}
	return usertext_decode(a, data, n, encoding, err);
}

/* --- Settings --- */

/* Replaces each mark and two hexadecimal digits with that byte. */
static char *
unescape(char *text, char mark)
{
	char *end = text;

	for (const char *s = text; *s != '\0'; s++) {
		if (*s == mark && isxdigit((unsigned char)s[1]) &&
		    isxdigit((unsigned char)s[2])) {
			*end++ =
			    (char)strtol((char[]){ s[1], s[2], 0 }, NULL, 16);
			s += 2;
		} else {
			*end++ = *s;
		}
	}
	*end = '\0';
	return text;
}

/* False unless the line is KEY = "VALUE" or KEY = WORD, and perhaps a comment.
 */
static bool
split(struct setting *s, char *line)
{
	char *key_end = line, *value, *end, *rest;

	while (*key_end > ' ' && *key_end <= '~' &&
	    strchr("=\"", *key_end) == NULL)
		key_end++;
	value = key_end + strspn(key_end, " \t");
	if (key_end == line || *value++ != '=')
		return false;
	value += strspn(value, " \t");
	if (*value == '"')
		end = strchr(++value, '"');
	else
		end = value + strcspn(value, " \t#");
	if (end == NULL)
		return false;
	rest = end + (*end == '"');
	rest += strspn(rest, " \t");
	if (*rest != '\0' && *rest != '#')
		return false;
	*key_end = *end = '\0';
	s->key = line;
	s->value = unescape(value, '|');
	return true;
}

static int
by_key(const void *a, const void *b)
{
	return strcasecmp(((const struct setting *)a)->key,
	    ((const struct setting *)b)->key);
}

static int
by_key_and_line(const void *a, const void *b)
{
	const struct setting *x = a, *y = b;

	if (by_key(x, y) != 0)
		return by_key(x, y);
	return (x->line > y->line) - (x->line < y->line);
}

static int
read_settings(struct reader *r, char *text)
{
	size_t number = 1;

	r->settings = arena_array(r->mem, SETTINGS_MAX, sizeof *r->settings);
	for (char *line; (line = usertext_next_line(&text)) != NULL; number++) {
		if (*line == '\0' || *line == '#')
			continue;
		if (r->n == SETTINGS_MAX)
			return err_set(r->err, ERR_FAILED,
			    "it has more than %d settings", SETTINGS_MAX);
		r->settings[r->n].line = number;
		if (!split(&r->settings[r->n++], line))
			return err_set(r->err, ERR_FAILED,
			    "line %zu: expected KEY = \"VALUE\", with plain "
			    "blanks and quotes",
			    number);
	}
	qsort(r->settings, r->n, sizeof *r->settings, by_key_and_line);
	return 0;
}

static void
refuse(struct reader *r, const struct setting *s, const char *why)
{
	if (!r->has_failed)
		err_set(r->err, ERR_FAILED, "line %zu: %.60s is \"%.150s\"; %s",
		    s->line, s->key, s->value, why);
	r->has_failed = true;
}

/* The setting DEVICE + KEY; or one with an empty value, in line 0. */
static const struct setting *
find(struct reader *r, const char *device, const char *key)
{
	static const struct setting absent = { "", "", 0 };
	char whole[2 * DEVICE];
	const struct setting wanted = { .key = whole }, *s;

	snprintf(whole, sizeof whole, "%s%s", device, key);
	s = bsearch(&wanted, r->settings, r->n, sizeof *s, by_key);
	if (s == NULL)
		return &absent;
	while (s > r->settings && by_key(s - 1, s) == 0)
		s--;
	for (; s + 1 < r->settings + r->n && by_key(s, s + 1) == 0; s++)
		if (strcasecmp(s->value, s[1].value) != 0)
			refuse(r, s + 1,
			    "an earlier line gives another value, so delete "
			    "one of them");
	return s;
}

static const char *
text_of(struct reader *r, const char *device, const char *key)
{
	return find(r, device, key)->value;
}

static const char *
lower_of(struct reader *r, const char *device, const char *key)
{
	char *text = arena_strdup(r->mem, text_of(r, device, key));

	for (char *c = text; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	return text;
}

static bool
is_present(struct reader *r, const char *device, bool by_default)
{
	const struct setting *s = find(r, device, ".present");
	const char *word;

	if (s->line == 0)
		return by_default;
	word = lower_of(r, device, ".present");
	if (globs_match("true yes 1", word))
		return true;
	if (!globs_match("false no 0", word))
		refuse(r, s, "expected TRUE or FALSE");
	return false;
}

/* 0 if the key is absent. */
static int
number_of(struct reader *r, const char *key, int most)
{
	const struct setting *s = find(r, "", key);
	char *end;
	long n = strtol(s->value, &end, 10);

	if (*end == '\0' && n > 0 && n <= most)
		return (int)n;
	if (s->line != 0)
		refuse(r, s, "expected a whole number that a VM can have");
	return 0;
}

/* --- The VM --- */

/* Each run of other characters than letters and digits becomes one of . _ - */
static const char *
name_of(struct reader *r)
{
	const char *shown =
	    unescape(arena_strdup(r->mem, text_of(r, "", "displayName")), '%');
	char *name = arena_alloc(r->mem, NAME_LENGTH + 1), gap = '\0';
	size_t n = 0;

	for (; *shown != '\0' && n + (gap != '\0') < NAME_LENGTH; shown++) {
		if ((unsigned char)*shown > '~' || !isalnum(*shown)) {
			gap = gap == '\0' && strchr("._", *shown) != NULL ?
			    *shown :
			    '-';
			continue;
		}
		if (gap != '\0' && n > 0)
			name[n++] = gap;
		name[n++] = *shown;
		gap = '\0';
	}
	return n > 0 ? name : NULL;
}

static bool
is_first_in(const char *list, const char *device)
{
	return strcspn(list, ", ") == strlen(device) &&
	    str_begins_in_any_case(list, device);
}

/* A disk on another datastore often has the name of one in the VM's folder, so
 * the last part of a path proves nothing. */
static void
read_drive(struct reader *r, const char *device)
{
	const struct setting *file = find(r, device, ".fileName");
	const char *type = lower_of(r, device, ".deviceType");
	const char *lower = lower_of(r, device, ".fileName");
	const char *name = file->value + (str_begins(lower, "./") ? 2 : 0);

	if (globs_match("*.iso", lower))
		sourceinfo_add_note(r->info, "The VM's CD image is skipped.");
	else if (globs_match("*passthru*", type))
		sourceinfo_add_note(r->info,
		    "A SCSI device of the VMware host is skipped.");
	else if (globs_match("*cdrom*", type) || str_same(lower, "auto detect"))
		return;
	else if (*name == '\0')
		refuse(r, find(r, device, ".present"),
		    "its fileName is missing");
	else if (strpbrk(name, "/\\") != NULL)
		refuse(r, file,
		    "each disk must be in the folder of the .vmx file. Copy "
		    "its files there, and put only its name in that line");
	else if (r->vmx->ndisks == SOURCE_DISKS)
		refuse(r, file, "an imported VM has at most 16 disks");
	else {
		if (is_first_in(text_of(r, "", "bios.hddOrder"), device))
			r->boot = r->vmx->ndisks;
		r->vmx->disks[r->vmx->ndisks++] = name;
	}
}

/* Returns whether that kind of controller has a disk. */
static bool
read_bus(struct reader *r, const char *bus)
{
	const size_t before = r->vmx->ndisks;
	char device[DEVICE];

	for (int c = 0; c < CONTROLLERS; c++) {
		snprintf(device, sizeof device, "%s%d", bus, c);
		if (!is_present(r, device, true))
			continue;
		for (int unit = 0; unit < UNITS; unit++) {
			snprintf(device, sizeof device, "%s%d:%d", bus, c,
			    unit);
			if (is_present(r, device, false))
				read_drive(r, device);
		}
	}
	return r->vmx->ndisks > before;
}

/* The boot disk changes places with the first. */
static void
read_disks(struct reader *r)
{
	static const char *const buses[] = { "scsi", "nvme", "sata", "ide" };
	const char **disks = r->vmx->disks;
	int used = 0;

	for (size_t i = 0; i < sizeof buses / sizeof *buses; i++)
		used += read_bus(r, buses[i]);
	if (r->boot == SOURCE_DISKS && used > 1)
		sourceinfo_add_note(r->info,
		    "Warning: the .vmx file does not name its boot disk, so "
		    "the first of SCSI, NVMe, SATA and IDE is used. To choose, "
		    "add a line such as bios.hddOrder = \"sata0:0\".");
	if (r->boot > 0 && r->boot < SOURCE_DISKS) {
		const char *first = disks[0];

		disks[0] = disks[r->boot];
		disks[r->boot] = first;
		r->info->disk_letter[r->boot] = 'a';
		r->info->disk_letter[0] = (char)('a' + r->boot);
	}
}

/* Workstation keeps a stale vnet when a NIC is no longer "custom". */
static const char *
network_of(struct reader *r, const char *device)
{
	static const char *const keys[] = { ".dvs.portgroupId",
		".opaqueNetwork.id", ".networkName", ".pvnID" };
	const char *kind = lower_of(r, device, ".connectionType");

	if (globs_match("nat hostonly", kind))
		return kind;
	if (str_same(kind, "custom"))
		return text_of(r, device, ".vnet");
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (*text_of(r, device, keys[i]) != '\0')
			return text_of(r, device, keys[i]);
	return "bridged";
}

static void
read_nic(struct reader *r, const char *device)
{
	const struct setting *mac = find(r, device, ".generatedAddress");
	struct sourceinfo *info = r->info;

	if (mac->line == 0 ||
	    str_same(lower_of(r, device, ".addressType"), "static"))
		mac = find(r, device, ".address");
	if (!sourceinfo_add_nic(info, mac->value, network_of(r, device)))
		refuse(r, find(r, device, ".present"),
		    "an imported VM has at most 16 NICs");
	else if (*mac->value != '\0' && *info->nics[info->nnics - 1].mac == 0)
		sourceinfo_add_note(info,
		    "A NIC gets a new MAC address, because its own is not "
		    "valid.");
}

static void
read_machine(struct reader *r)
{
	const char *firmware = lower_of(r, "", "firmware");
	struct sourceinfo *info = r->info;
	char device[DEVICE];

	info->name = name_of(r);
	info->mem_kb = (int64_t)number_of(r, "memSize", MEMORY_MB_MAX) * 1024;
	info->vcpus = number_of(r, "numvcpus", VCPUS_MAX);
	info->uefi = str_same(firmware, "efi");
	if (*firmware != '\0' && !globs_match("bios efi", firmware))
		refuse(r, find(r, "", "firmware"), "expected bios or efi");
	if (globs_match("arm-*", lower_of(r, "", "guestOS")))
		refuse(r, find(r, "", "guestOS"), "it is a VM for ARM");
	if (info->mem_kb == 0)
		sourceinfo_add_note(info, "The .vmx file has no memory size.");
	if (*text_of(r, "", "checkpoint.vmState") != '\0')
		sourceinfo_add_note(info, CREATE_SUSPENDED);
	for (int i = 0; i < NICS; i++) {
		snprintf(device, sizeof device, "ethernet%d", i);
		if (is_present(r, device, false))
			read_nic(r, device);
	}
}

int
vmx_read(struct vmx *v, struct sourceinfo *info, struct arena *a,
    const char *data, size_t n, struct err *err)
{
	struct reader r = { a, .vmx = v, .info = info, .boot = SOURCE_DISKS,
		.err = err };
	char *text = vmx_decode(a, data, n, err);

	v->ndisks = 0;
	if (text == NULL || read_settings(&r, text) != 0)
		return -1;
	read_machine(&r);
	read_disks(&r);
	if (r.has_failed)
		return -1;
	if (v->ndisks == 0 && *text_of(&r, "", "encryption.data") != '\0')
		return err_set(err, ERR_FAILED,
		    "the VM is encrypted; remove its encryption in VMware");
	return v->ndisks > 0 ? 0 :
			       err_set(err, ERR_FAILED, "it describes no disk");
}

int
vmx_load(struct vmx *v, struct sourceinfo *info, struct arena *a,
    const char *path, struct err *err)
{
	struct buf data = BUF_INIT(VMX_TEXT_MAX);
	int rc = files_read(&data, path, err);

	if (rc == 0)
		rc = vmx_read(v, info, a, data.len > 0 ? data.p : "", data.len,
		    err);
	buf_free(&data);
	return rc;
}
