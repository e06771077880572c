/* The facts about a source, as lines of the inventory. */
#include "core/model/sourceinfo.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const char *const kinds[] = {
	[SOURCE_UNKNOWN] = "unknown",
	[SOURCE_DISK] = "disk",
	[SOURCE_TREE] = "tree",
	[SOURCE_EXPORT] = "export",
};

/* A source's own text must not begin another field or line. */
static void
put_field(struct buf *out, const char *text)
{
	buf_puts(out, "\t");
	for (; text != NULL && *text != '\0'; text++)
		buf_add(out, iscntrl((unsigned char)*text) ? " " : text, 1);
}

static void
put_line(struct buf *out, const char *kind, size_t n, const char *const *f)
{
	put_field(out, kind);
	for (size_t i = 0; i < n; i++)
		put_field(out, f[i]);
	buf_puts(out, "\n");
}

void
sourceinfo_put(struct buf *out, const struct sourceinfo *s)
{
	if (s->error != NULL) {
		put_line(out, "source_error", 1, &s->error);
		return;
	}
	put_line(out, "source", 2,
	    (const char *[]){ kinds[s->kind], s->format });
	buf_printf(out, "\tsource_vm\t%" PRId64 "\t%d\t%s%s\n", s->mem_kb,
	    s->vcpus, s->uefi ? "uefi" : "", s->was_pv ? "\tpv" : "");
	for (size_t i = 0; i < s->ndisks; i++)
		buf_printf(out, "\tsource_disk\t%" PRId64 "\t%.1s\n",
		    s->disk_kb[i], &s->disk_letter[i]);
	for (size_t i = 0; i < s->nnics; i++)
		put_line(out, "source_nic", 2,
		    (const char *[]){ s->nics[i].mac, s->nics[i].network });
	if (s->types != NULL)
		put_line(out, "source_boot", 7,
		    (const char *[]){ s->type, s->types, s->why, s->system,
			s->unbootable, s->uneditable,
			s->cloud_init ? "cloud-init" : "" });
	if (s->name != NULL)
		put_line(out, "source_name", 1, &s->name);
	if (s->is_blank)
		put_line(out, "source_blank", 0, NULL);
	if (s->only_uefi)
		put_line(out, "source_only_uefi", 0, NULL);
	if (s->lacks_driver)
		put_line(out, "source_lacks_driver", 0, NULL);
	if (s->needs_guestfs)
		put_line(out, "source_needs_guestfs", 0, NULL);
	if (s->needs_loader)
		put_line(out, "source_needs_loader", 0, NULL);
	if (s->needs_grub)
		put_line(out, "source_needs_grub", 0, NULL);
	if (s->fresh)
		put_line(out, "source_fresh", 0, NULL);
	for (size_t i = 0; i < s->nnotes; i++)
		put_line(out, "source_note", 1, &s->notes[i]);
}

static int64_t
number(const char *text, int64_t limit)
{
	long long n = strtoll(text, NULL, 10);

	return n > 0 && n <= limit ? n : 0;
}

static const char *
unless_empty(const char *text)
{
	return *text != '\0' ? text : NULL;
}

bool
sourceinfo_take(struct sourceinfo *s, const char *kind, const char *const *f)
{
	const int64_t most_kb = INT64_C(1) << 52;

	if (strcmp(kind, "source") == 0) {
		s->kind = SOURCE_EXPORT;
		while (s->kind > 0 && strcmp(kinds[s->kind], f[0]) != 0)
			s->kind--;
		s->format = unless_empty(f[1]);
	} else if (strcmp(kind, "source_error") == 0) {
		s->error = f[0];
	} else if (strcmp(kind, "source_vm") == 0) {
		s->mem_kb = number(f[0], most_kb);
		s->vcpus = (int)number(f[1], INT16_MAX);
		s->uefi = strcmp(f[2], "uefi") == 0;
		s->was_pv = strcmp(f[3], "pv") == 0;
	} else if (strcmp(kind, "source_disk") == 0) {
		if (s->ndisks == SOURCE_DISKS)
			return true;
		if (*f[1] >= 'a' && *f[1] <= 'z')
			s->disk_letter[s->ndisks] = *f[1];
		s->disk_kb[s->ndisks++] = number(f[0], most_kb);
	} else if (strcmp(kind, "source_nic") == 0) {
		sourceinfo_add_nic(s, f[0], f[1]);
	} else if (strcmp(kind, "source_boot") == 0) {
		s->type = unless_empty(f[0]);
		s->types = f[1];
		s->why = unless_empty(f[2]);
		s->system = unless_empty(f[3]);
		s->unbootable = unless_empty(f[4]);
		s->uneditable = unless_empty(f[5]);
		s->cloud_init = *f[6] != '\0';
	} else if (strcmp(kind, "source_name") == 0) {
		s->name = unless_empty(f[0]);
	} else if (strcmp(kind, "source_blank") == 0) {
		s->is_blank = true;
	} else if (strcmp(kind, "source_fresh") == 0) {
		s->fresh = true;
	} else if (strcmp(kind, "source_only_uefi") == 0) {
		s->only_uefi = true;
	} else if (strcmp(kind, "source_lacks_driver") == 0) {
		s->lacks_driver = true;
	} else if (strcmp(kind, "source_needs_guestfs") == 0) {
		s->needs_guestfs = true;
	} else if (strcmp(kind, "source_needs_loader") == 0) {
		s->needs_loader = true;
	} else if (strcmp(kind, "source_needs_grub") == 0) {
		s->needs_grub = true;
	} else if (strcmp(kind, "source_note") == 0) {
		sourceinfo_add_note(s, f[0]);
	} else {
		return false;
	}
	return true;
}

/* VirtualBox writes a MAC address without colons, and Hyper-V with dashes. */
static bool
read_mac(char out[SOURCE_MAC], const char *text)
{
	size_t n = 0;

	for (; *text != '\0'; text++) {
		if (*text == ':' || *text == '-')
			continue;
		if (n == SOURCE_MAC - 1 || !isxdigit((unsigned char)*text))
			return false;
		if (n % 3 == 2)
			out[n++] = ':';
		out[n++] = (char)tolower((unsigned char)*text);
	}
	out[n] = '\0';
	/* The lowest bit of the first byte means multicast. */
	return n == SOURCE_MAC - 1 && strchr("02468ace", out[1]) != NULL &&
	    strcmp(out, "00:00:00:00:00:00") != 0;
}

bool
sourceinfo_add_nic(struct sourceinfo *s, const char *mac, const char *network)
{
	struct sourceinfo_nic *nic;

	if (s->nnics == SOURCE_NICS)
		return false;
	nic = &s->nics[s->nnics++];
	nic->network = network;
	if (!read_mac(nic->mac, mac))
		nic->mac[0] = '\0';
	return true;
}

void
sourceinfo_add_note(struct sourceinfo *s, const char *note)
{
	if (s->nnotes < SOURCE_NOTES)
		s->notes[s->nnotes++] = note;
}
