#ifndef BACKENDS_GUESTNET_FILES_H
#define BACKENDS_GUESTNET_FILES_H

#include "backends/guestedit/guestfs.h"
#include "backends/guestedit/guestnet_priv.h"

/* The network systems that run in a guest, and their files. */

enum { GUESTNET_FILES = 256 };

struct guestnet_file {
	const char *path, *text;
	enum guestnet_format format;
	mode_t mode;
	bool configures; /* a NIC */
	bool stays;      /* it names NICs, but may have other uses */
	struct guestnet_profile profile;
};

struct guestnet_files {
	bool runs[GUESTNET_FORMATS];
	bool resolved;               /* systemd-resolved is enabled */
	enum guestnet_format system; /* the one to give new settings to */
	bool guessed;                /* no system was found */
	bool networkd_enabled, interfaces_d;
	const char *idle_networkd; /* its unit, if it must be enabled */
	struct guestnet_file v[GUESTNET_FILES];
	int n;
	struct guestnet_old old;
};

/* In the step's arena; NULL and why. */
struct guestnet_files *guestnet_files_read(struct guestfs *g, struct err *err);
/* Moves the settings of all NICs to /etc/xendeck/old-network. */
int guestnet_files_set_aside(struct guestfs *g, const struct guestnet_files *f,
    struct err *err);
/* Gives the settings the names and MACs that guestnet_assign chose. */
int guestnet_files_translate(struct guestfs *g, const struct guestnet_files *f,
    const struct netspec *net, struct err *err);
/* Writes the new files of one format. */
int guestnet_files_write(struct guestfs *g, enum guestnet_format format,
    const struct guestnet_new *n, struct err *err);

#endif
