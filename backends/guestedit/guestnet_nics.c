/* Pairs the NICs in a guest's settings with those of its VM. A NIC keeps its
 * name, which firewall rules may use, by a udev rule for its new MAC. There are
 * two exceptions, where the settings get the kernel's name instead: ifupdown
 * also runs without udev, and udev cannot swap the kernel's own names. */
#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backends/guestedit/guestnet_priv.h"

static bool
matches(const char *pattern, const char *text)
{
	return fnmatch(pattern, text, 0) == 0;
}

/* Whether the kernel or udev gives such a name to a wired NIC. */
static bool
is_cache_name(const char *name)
{
	return matches("eth[0-9]*", name) || matches("en[0-9]*", name) ||
	    matches("en[dopsvPX][0-9]*", name) ||
	    matches("enx[0-9a-f]*", name) || matches("em[0-9]*", name) ||
	    matches("p[0-9]*p[0-9]*", name);
}

bool
guestnet_is_nic_name(const struct guestnet_old *old, const char *name)
{
	for (int i = 0; i < old->nnics; i++)
		if (strcmp(old->nics[i].name, name) == 0)
			return true;
	return is_cache_name(name) && !matches("*[-_ ]*", name) &&
	    strcspn(name, ".:") < GUESTNET_NAME;
}

static bool
is_word_char(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* "eno1.100" and "eno1:2" are on eno1. A pattern yields the prefix that a name
 * needs, which is none if the kernel's names have it. */
static bool
read_name(struct guestnet_nic *nic, const char *name)
{
	size_t n = 0;

	while (is_word_char(name[n]) || name[n] == '-')
		n++;
	nic->pattern = name[n] == '*';
	if (n >= (nic->pattern ? GUESTNET_NAME - 2 : GUESTNET_NAME) ||
	    strchr("*.:", name[n]) == NULL)
		return false;
	if (!nic->pattern || strncmp(name, "eth", n) != 0)
		memcpy(nic->name, name, n);
	return !nic->pattern || nic->name[0] == '\0' || matches("en*", name);
}

static bool
is_same(const struct guestnet_nic *a, const struct guestnet_nic *b)
{
	if (a->name[0] != '\0' && b->name[0] != '\0')
		return strcmp(a->name, b->name) == 0;
	return a->mac[0] != '\0' && strcmp(a->mac, b->mac) == 0;
}

struct guestnet_nic *
guestnet_note(struct guestnet_old *old, const char *name, const char *mac,
    bool configured)
{
	struct guestnet_nic new = { .slot = -1 }, *nic = old->nics;

	if (!read_name(&new, name))
		return NULL;
	netspec_read_mac(new.mac, mac);
	if (new.name[0] == '\0' && new.mac[0] == '\0') {
		old->mentions += configured; /* any NIC will do */
		return NULL;
	}
	while (nic < old->nics + old->nnics && !is_same(nic, &new))
		nic++;
	if (nic == old->nics + old->nnics) {
		if (old->nnics == GUESTNET_OLD_NICS ||
		    (configured && new.mac[0] == '\0' && !new.pattern &&
			!is_cache_name(new.name)))
			return NULL;
		old->nics[old->nnics++] = new;
	}
	if (new.name[0] != '\0')
		memcpy(nic->name, new.name, sizeof nic->name);
	if (new.mac[0] != '\0')
		memcpy(nic->mac, new.mac, sizeof nic->mac);
	nic->configured |= configured;
	old->mentions += configured;
	return nic;
}

/* VMware fills its four PCIe bridges in turn: ens160, ens192, ens224, ens256,
 * then ens161. Returns the name that the NIC would have in that order. */
static const char *
name_in_order(char out[GUESTNET_NAME], const char *name)
{
	enum { FIRST = 160, BRIDGES = 4, SLOTS = 32 };
	long slot = matches("ens[12][0-9][0-9]", name) ?
	    strtol(name + 3, NULL, 10) - FIRST :
	    -1;

	if (slot < 0 || slot / SLOTS >= BRIDGES)
		return name;
	snprintf(out, GUESTNET_NAME, "ens%d",
	    (int)(FIRST + slot % SLOTS * BRIDGES + slot / SLOTS));
	return out;
}

/* By name, with ens9 before ens10; then patterns, and NICs without a name. */
static int
compare(const void *left, const void *right)
{
	const struct guestnet_nic *x = left, *y = right;
	char names[2][GUESTNET_NAME];
	const char *a = name_in_order(names[0], x->name);
	const char *b = name_in_order(names[1], y->name);

	if ((x->pattern || *a == '\0') != (y->pattern || *b == '\0'))
		return x->pattern || *a == '\0' ? 1 : -1;
	for (; *a != '\0' || *b != '\0'; a++, b++) {
		size_t m = strspn(a, "0123456789"), n = strspn(b, "0123456789");

		if (m != n)
			return m < n ? -1 : 1;
		if (*a != *b)
			return *a < *b ? -1 : 1;
	}
	return strcmp(x->mac, y->mac);
}

/* The position that a name such as eth1 or enX1 states; -1 if none. */
static int
position(const char *name)
{
	if (!matches("eth[0-9]", name) && !matches("eth[1-9][0-9]", name) &&
	    !matches("enX[0-9]", name))
		return -1;
	return (int)strtol(name + 3, NULL, 10);
}

static bool
is_taken(const struct guestnet_old *old, int slot)
{
	for (int i = 0; i < old->nnics; i++)
		if (old->nics[i].slot == slot)
			return true;
	return false;
}

static bool
is_waiting(const struct guestnet_nic *nic)
{
	return nic->configured && nic->slot < 0;
}

/* By MAC, which an export keeps; then by the names' positions if the VM has all
 * of them; then in order. */
static void
give_slots(struct guestnet_old *old, const struct netspec *net)
{
	struct guestnet_nic *const end = old->nics + old->nnics;
	bool positions_fit = true;
	int next = 0, waiting = 0, vacant = 0;

	for (struct guestnet_nic *nic = old->nics; nic < end; nic++) {
		for (int i = 0; is_waiting(nic) && i < net->nnics; i++)
			if (nic->mac[0] != '\0' && !is_taken(old, i) &&
			    strcmp(nic->mac, net->nics[i].mac) == 0)
				nic->slot = i;
		if (is_waiting(nic) && position(nic->name) >= net->nnics)
			positions_fit = false;
	}
	for (struct guestnet_nic *nic = old->nics; nic < end; nic++)
		if (positions_fit && is_waiting(nic) &&
		    position(nic->name) >= 0 &&
		    !is_taken(old, position(nic->name)))
			nic->slot = position(nic->name);
	for (const struct guestnet_nic *nic = old->nics; nic < end; nic++)
		waiting += is_waiting(nic) && !nic->pattern;
	for (int i = 0; i < net->nnics; i++)
		vacant += !is_taken(old, i);
	for (struct guestnet_nic *nic = old->nics; nic < end; nic++) {
		if (!is_waiting(nic) || nic->pattern)
			continue;
		while (is_taken(old, next))
			next++;
		nic->slot = next;
		nic->guessed = waiting > 1 || vacant > 1;
	}
}

static void
name_by_pattern(const struct guestnet_old *old, struct guestnet_new *n,
    const char *prefix)
{
	if (strcmp(prefix, "en") == 0)
		prefix = "enX"; /* udev's own for Xen */
	for (int i = 0; i < n->net.nnics; i++)
		if (!is_taken(old, i))
			snprintf(n->names[i], GUESTNET_NAME, "%.13s%u", prefix,
			    (unsigned)i % NETSPEC_NICS);
}

void
guestnet_assign(struct guestnet_old *old, struct guestnet_new *n)
{
	qsort(old->nics, (size_t)old->nnics, sizeof old->nics[0], compare);
	give_slots(old, &n->net);
	guestnet_default_names(n);
	for (int i = 0; i < old->nnics; i++) {
		struct guestnet_nic *nic = &old->nics[i];

		if (nic->configured && nic->pattern)
			name_by_pattern(old, n, nic->name);
		if (nic->slot < 0 || nic->name[0] == '\0')
			continue;
		if (matches("eth[0-9]*", nic->name) ||
		    (nic->ifupdown && is_cache_name(nic->name)))
			snprintf(nic->new_name, GUESTNET_NAME, "eth%d",
			    nic->slot);
		else
			memcpy(nic->new_name, nic->name, GUESTNET_NAME);
		if (nic->slot < n->net.nnics)
			memcpy(n->names[nic->slot], nic->new_name,
			    GUESTNET_NAME);
	}
}

/* What replaces the word at the start of the text, and its length; or NULL. */
static const char *
replacement(size_t *length, const char *text, const struct guestnet_old *old,
    const struct netspec *net)
{
	for (int i = 0; i < old->nnics; i++) {
		const struct guestnet_nic *nic = &old->nics[i];

		*length = strlen(nic->name);
		if (nic->new_name[0] != '\0' &&
		    strncmp(text, nic->name, *length) == 0 &&
		    !is_word_char(text[*length]))
			return nic->new_name;
		*length = strlen(nic->mac);
		if (*length > 0 && nic->slot >= 0 && nic->slot < net->nnics &&
		    net->nics[nic->slot].mac[0] != '\0' &&
		    strcmp(nic->mac, net->nics[nic->slot].mac) != 0 &&
		    strncasecmp(text, nic->mac, *length) == 0)
			return net->nics[nic->slot].mac;
	}
	return NULL;
}

int
guestnet_translate(struct buf *out, const char *text,
    const struct guestnet_old *old, const struct netspec *net)
{
	int rc = buf_puts(out, "");

	while (rc == 0 && *text != '\0') {
		size_t length = 0;
		const char *with = is_word_char(*text) ?
		    replacement(&length, text, old, net) :
		    NULL;

		if (with == NULL)
			for (length = 1;
			     is_word_char(*text) && is_word_char(text[length]);)
				length++;
		rc = with != NULL ? buf_puts(out, with) :
				    buf_add(out, text, length);
		text += length;
	}
	return rc;
}
