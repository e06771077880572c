/* What an xl.cfg(5) says of a VM: the few settings that matter for showing and
 * placing it. Disks are told by xl-disk-configuration(5), network interfaces by
 * xl-network-configuration(5), with the old forms that files out there still
 * have. */
#include "core/xen/defread.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/str.h"
#include "core/xen/diskspec.h"
#include "core/xen/needs.h"
#include "core/xen/xlaccept.h"
#include "core/xen/xlcfg.h"

enum { SPEC_MAX = OBS_TEXT_MAX + 1 };

static char *
trim(char *s)
{
	size_t n;

	s += strspn(s, " \t");
	for (n = strlen(s); n > 0 && (s[n - 1] == ' ' || s[n - 1] == '\t'); n--)
		s[n - 1] = '\0';
	return s;
}

/* --- Disks ---------------------------------------------------------------- */

static void
read_disks(struct def *d, struct arena *a, const struct xlcfg_setting *s)
{
	if (s == NULL)
		return;
	d->disks = arena_array(a, s->n, sizeof *d->disks);
	for (size_t i = 0; i < s->n && d->ndisks < OBS_DEVICES_MAX; i++)
		if (diskspec_read(&d->disks[d->ndisks], a, s->v[i]) &&
		    d->disks[d->ndisks].vdev[0] != '\0')
			d->ndisks++;
		else if (d->error == NULL)
			d->error = "a disk without virtual device";
}

/* --- Network interfaces --------------------------------------------------- */

void
def_read_nic(struct obs_nic *nic, struct arena *a, const char *spec)
{
	char text[SPEC_MAX], *rest = text;

	snprintf(text, sizeof text, "%s", spec);
	while (rest != NULL) {
		char *key = rest, *value;

		rest = strchr(key, ',');
		if (rest != NULL)
			*rest++ = '\0';
		value = strchr(key, '=');
		if (value == NULL)
			continue;
		*value++ = '\0';
		key = trim(key);
		value = trim(value);
		if (strcmp(key, "mac") == 0)
			nic->mac = arena_strdup(a, value);
		else if (strcmp(key, "bridge") == 0)
			nic->bridge = arena_strdup(a, value);
		else if (strcmp(key, "ip") == 0)
			nic->ip = arena_strdup(a, value);
		else if (strcmp(key, "script") == 0)
			nic->script = arena_strdup(a, value);
	}
}

static void
read_nics(struct def *d, struct arena *a, const struct xlcfg_setting *s)
{
	if (s == NULL)
		return;
	d->nics = arena_array(a, s->n, sizeof *d->nics);
	for (; d->nnics < s->n && d->nnics < OBS_DEVICES_MAX; d->nnics++) {
		d->nics[d->nnics].devid = (int32_t)d->nnics;
		def_read_nic(&d->nics[d->nnics], a, s->v[d->nnics]);
	}
}

/* --- The VM --------------------------------------------------------------- */

/* xl_parse.c: type, else builder, else PV. */
static enum vm_type
read_type(const struct xlcfg *c)
{
	static const char *const words[] = { [VM_TYPE_PV] = "pv",
		[VM_TYPE_PVH] = "pvh", [VM_TYPE_HVM] = "hvm" };
	const char *s = xlcfg_string(c, "type");

	for (int i = VM_TYPE_PV; s != NULL && i <= VM_TYPE_HVM; i++)
		if (strcmp(words[i], s) == 0)
			return (enum vm_type)i;
	if (s != NULL)
		return VM_TYPE_UNKNOWN;
	s = xlcfg_string(c, "builder");
	if (s != NULL && strcmp(s, "hvm") == 0)
		return VM_TYPE_HVM;
	return xlcfg_number(c, "pvh") == 1 ? VM_TYPE_PVH : VM_TYPE_PV;
}

static int64_t
read_mib(const struct xlcfg *c, const char *key)
{
	long long v = xlcfg_number(c, key);

	return v < 0 || v > OBS_MEM_MAX_KB / 1024 ? OBS_UNKNOWN : v * 1024;
}

static int32_t
read_count(const struct xlcfg *c, const char *key)
{
	long long v = xlcfg_number(c, key);

	return v < 1 || v > 4096 ? OBS_UNKNOWN : (int32_t)v;
}

static bool
has_any(const struct xlcfg *c, const char *key)
{
	const struct xlcfg_setting *s = xlcfg_find(c, key);

	return s != NULL && s->list && s->n > 0;
}

static bool
is_pinned(const struct xlcfg *c)
{
	const struct xlcfg_setting *s = xlcfg_find(c, "usbdevice");
	bool usb = false;

	for (size_t i = 0; s != NULL && i < s->n; i++)
		usb |= str_begins_in_any_case(s->v[i], "host:");
	return usb || has_any(c, "pci") || has_any(c, "usbdev") ||
	    has_any(c, "dtdev") || has_any(c, "iomem") ||
	    has_any(c, "ioports") || has_any(c, "irqs") ||
	    xlcfg_number(c, "driver_domain") > 0;
}

static void
read_pci(struct def *d, const struct xlcfg *c)
{
	const struct xlcfg_setting *s = xlcfg_find(c, "pci");

	if (s == NULL || !s->list || s->n == 0)
		return;
	d->pci = s->v;
	d->npci = s->n;
	d->pci_host = xlcfg_string(c, DEF_PCI_HOST);
}

/* Without the blanks at its end, which `xl list` does not show. */
static const char *
read_name(const struct xlcfg *c, struct arena *a)
{
	const char *s = xlcfg_string(c, "name");
	size_t n = s != NULL ? strlen(s) : 0;

	if (n == 0 || s[n - 1] != ' ')
		return s;
	while (n > 0 && s[n - 1] == ' ')
		n--;
	return arena_strndup(a, s, n);
}

/* It goes into lines with tabs. */
static const char *
read_backups(const struct xlcfg *c)
{
	const char *s = xlcfg_string(c, DEF_BACKUPS);

	return s != NULL && s[0] != '\0' && strlen(s) <= OBS_NAME_MAX &&
	    strpbrk(s, "\t\n") == NULL ? s : NULL;
}

bool
def_read(struct def *d, struct arena *a, const char *text, size_t len)
{
	struct xlcfg c;
	const char *s;

	*d = (struct def){ .text = text, .len = len };
	xlcfg_read(&c, a, text, len);
	d->error = c.error;
	d->name = read_name(&c, a);
	if (d->name == NULL || d->name[0] == '\0')
		return false;
	if (strlen(d->name) > OBS_NAME_MAX)
		return false; /* Xenstore's paths would not take it either */
	s = xlcfg_string(&c, "uuid");
	if (s != NULL && uuid_parse(&d->uuid, s) != 0)
		d->uuid = (struct uuid){ { 0 } };
	d->type = read_type(&c);
	d->vcpus = read_count(&c, "vcpus");
	d->vcpus_max = read_count(&c, "maxvcpus");
	if (d->vcpus < 0)
		d->vcpus = 1;
	if (d->vcpus_max < d->vcpus)
		d->vcpus_max = d->vcpus;
	d->mem_kb = read_mib(&c, "memory");
	d->maxmem_kb = read_mib(&c, "maxmem");
	if (d->mem_kb < 0)
		d->mem_kb = d->maxmem_kb;
	if (d->maxmem_kb < d->mem_kb)
		d->maxmem_kb = d->mem_kb;
	read_disks(d, a, xlcfg_find(&c, "disk"));
	read_nics(d, a, xlcfg_find(&c, "vif"));
	d->is_isolated = xlcfg_number(&c, DEF_ISOLATED) == 1 && d->nnics == 0;
	d->pinned = is_pinned(&c);
	read_pci(d, &c);
	s = xlcfg_string(&c, "xendeck_priority");
	d->priority = s != NULL && *s >= '1' && *s <= '9' && s[1] == '\0' ?
	    *s - '0' : 0;
	d->description = xlcfg_string(&c, "xendeck_description");
	d->backups = read_backups(&c);
	s = xlcfg_string(&c, "on_poweroff");
	d->returns = s != NULL && strstr(s, "restart") != NULL;
	needs_read(d, a, &c);
	d->fault = xlaccept_fault(a, d, &c);
	d->pooled = xlcfg_string(&c, "pool") != NULL;
	return true;
}
