#ifndef BACKENDS_GUESTNET_PRIV_H
#define BACKENDS_GUESTNET_PRIV_H

#include <sys/types.h>

#include "core/network/netspec.h"

/* The formats of network settings. Nothing here reads or writes a file. */

/* The systems, in the order of preference, and then the other formats. */
enum guestnet_format {
	GUESTNET_NETPLAN,
	GUESTNET_KEYFILE, /* NetworkManager */
	GUESTNET_IFCFG,   /* Red Hat's network scripts */
	GUESTNET_WICKED,
	GUESTNET_NETWORKD,
	GUESTNET_IFUPDOWN,
	GUESTNET_SYSTEMS,
	GUESTNET_UDEV = GUESTNET_SYSTEMS,
	GUESTNET_LINK, /* systemd.link(5) */
	GUESTNET_RESOLVER,
	GUESTNET_FORMATS,
};

enum {
	GUESTNET_NAME = 16, /* IFNAMSIZ */
	GUESTNET_OLD_NICS = 64,
	GUESTNET_LINE = 1024,
};

/* The settings that a guest is to get. */
struct guestnet_new {
	struct netspec net;
	char names[NETSPEC_NICS][GUESTNET_NAME];
	bool via_network_manager; /* netplan's renderer */
	bool interfaces_d;        /* ifupdown has that directory */
};

/* A NIC of the machine that the guest was. Name and MAC may be "". */
struct guestnet_nic {
	char name[GUESTNET_NAME];
	char mac[NETSPEC_MAC];
	bool configured; /* it has settings, and not only a name */
	bool pattern;    /* the name is a prefix, as in "en*" */
	bool ifupdown;
	const char *file; /* the first with its settings; or NULL */
	/* From guestnet_assign. */
	int slot; /* the VM's NIC; past the last if the VM has too few */
	char new_name[GUESTNET_NAME];
	bool guessed; /* only the order of the names has chosen the slot */
};

/* What a guest's files contain. All zeros is empty. */
struct guestnet_old {
	struct guestnet_nic nics[GUESTNET_OLD_NICS];
	int nnics;
	int mentions; /* grows with each file that configures a NIC */
	/* Unchecked lists. */
	char addresses[GUESTNET_LINE], gateways[GUESTNET_LINE],
	    dns[GUESTNET_LINE];
	bool via_network_manager;
	bool by_hardware; /* a NIC is selected by its driver or bus address */
};

/* guestnet_write.c */

struct guestnet_writer {
	enum guestnet_format format;
	mode_t mode;
	const char *path;
	const char *suffix; /* if set, each NIC has a file PATH NAME SUFFIX */
	void (*write)(struct buf *out, const struct guestnet_new *n, int nic);
};

/* It ends with a NULL path. A writer may add nothing; then there is no file. */
extern const struct guestnet_writer guestnet_writers[];

/* Calls the NICs eth0, eth1 and so on. */
void guestnet_default_names(struct guestnet_new *n);
/* cloud-init's network-config. Returns whether some of its renderers would fail
 * to add the default routes. */
bool guestnet_write_cloud_init(struct buf *out, const struct guestnet_new *n);

/* guestnet_read.c */

/* Adds what a file contains, and skips what it does not understand. `name` is
 * without the directory. Files that name NICs must come first. */
void guestnet_read(struct guestnet_old *old, enum guestnet_format format,
    const char *name, const char *text);

/* What decides between NetworkManager's profiles for one NIC. */
struct guestnet_profile {
	char name[GUESTNET_NAME], mac[NETSPEC_MAC];
	bool connects; /* a wired NIC, by itself */
	long long priority, used_s;
};

struct guestnet_profile guestnet_read_profile(enum guestnet_format format,
    const char *name, const char *text);
/* Whether a is activated instead of b: nm-settings(5), autoconnect-priority. */
bool guestnet_outranks(const struct guestnet_profile *a,
    const struct guestnet_profile *b);

/* guestnet_nics.c */

/* Records a NIC, or adds to its record. Returns NULL for another kind of
 * interface, which is one with an unknown name and no MAC. */
struct guestnet_nic *guestnet_note(struct guestnet_old *old, const char *name,
    const char *mac, bool configured);
/* Whether the kernel, udev or a rule of the guest gives a NIC that name. */
bool guestnet_is_nic_name(const struct guestnet_old *old, const char *name);
/* Pairs the configured NICs with those of the VM, and names the VM's. */
void guestnet_assign(struct guestnet_old *old, struct guestnet_new *n);
/* Appends the text with the old NICs' new names and MACs. -1: out is full. */
int guestnet_translate(struct buf *out, const char *text,
    const struct guestnet_old *old, const struct netspec *net);

#endif
