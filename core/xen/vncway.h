#ifndef CORE_VNCWAY_H
#define CORE_VNCWAY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"

/* What an operator is told about a VM's screen: where it is, and how to get
 * there from where he sits. */

/* Viewers and how each is told a port, the one to take first; ended by NULL. The
 * texts are core/model/vmcommand.h's. */
extern const char *const vncway_viewers[];

struct vncway {
	const char *vm, *host;
	uint32_t domid;
	int port;              /* of 127.0.0.1 on this machine */
	bool password;
	const char *viewer;    /* the program that shows it now; NULL: none, */
	bool unwanted;         /* since none is wanted, */
	bool display;          /* or for another reason than that */
	/* SSH_CONNECTION (ssh(1)) and the name of who logged in with it; NULL:
	 * he sits here. */
	const char *ssh, *user;
	/* This machine's name, or NULL. sudo and tmux hide SSH_CONNECTION. */
	const char *machine;
};

/* Sentences, a line each. */
void vncway_put(struct buf *out, const struct vncway *w);

/* "ssh -L 5901:127.0.0.1:5901 ann@192.0.2.7", for the machine that he sits at;
 * false: ssh is no such text. */
bool vncway_from_afar(char *out, size_t size, const struct vncway *w);

#endif
