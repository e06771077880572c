#ifndef CORE_VNC_H
#define CORE_VNC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"
#include "core/base/uuid.h"

/* A VM's screen on this machine: a port of 127.0.0.1 for VNC viewers, each of
 * which is carried to the VNC server of wherever the VM runs at that moment.
 * Only this user's programs get in. Made beside the backends that observe
 * (backends/guest/vnctunnel.c), and never linked into what only watches. */

struct vmcommand_about;

#define VNC_NOWHERE UINT32_MAX

struct vnc_want {
	uint32_t host;    /* index in conf->hosts */
	uint32_t domid;   /* and whose it must be: */
	struct uuid uuid;
	const char *name; /* the VM's */
	int port;         /* here; 0: one that is free */
};

enum vnc_state {
	VNC_TRYING, /* the port is open; whether it leads anywhere is being
	             * found out */
	VNC_OPEN,
	VNC_FAILED, /* it does not, and is closed again; why says so */
};

/* What may be read of it at any time, and changes in the backends' turns. */
struct vnc {
	const struct vnc_ops *ops;
	enum vnc_state state;
	int port;
	bool password;     /* the server wants one */
	size_t viewers;    /* that are connected, */
	uint64_t served;   /* and that were: connections so far */
	/* The program that view started: its name while it runs, then NULL; and
	 * what it said in the end if it ended badly, or "". */
	const char *viewer;
	char viewer_end[200];
	/* One sentence about the last viewer that could not be served, and how
	 * many there were. */
	char why[512];
	unsigned failures;
	uint64_t changes;  /* of all this */
};

struct vnc_ops {
	/* The VM runs there by now, or VNC_NOWHERE. */
	void (*aim)(struct vnc *v, uint32_t host, uint32_t domid);
	/* Starts a viewer without our terminal: command is core/model/vmcommand.h's
	 * text; NULL: whichever is installed. -1 and why; ERR_NONE: there is
	 * none. */
	int (*view)(struct vnc *v, const char *command,
	    const struct vmcommand_about *about, struct err *err);
	/* Whoever is connected is cut off; frees it. */
	void (*close)(struct vnc *v);
};

#endif
