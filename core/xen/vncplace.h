#ifndef CORE_VNCPLACE_H
#define CORE_VNCPLACE_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"

/* Where a domain's VNC server listens, as its host tells it when it is asked
 * (backends/guest/vncask.c): one line among whatever a login shell says, "xendeck-vnc
 * at PORT ADDRESS open". What comes from a host is foreign. */

#define VNCPLACE_MARK "xendeck-vnc "

enum { VNCPLACE_ADDRESS = 46 }; /* INET6_ADDRSTRLEN */

struct vncplace {
	char address[VNCPLACE_ADDRESS]; /* by which the host itself reaches it */
	int port;
	bool password;                  /* is wanted there */
};

enum vncplace_answer {
	VNCPLACE_FOUND,
	VNCPLACE_MOVED, /* that domain is gone, or another VM's: look again */
	VNCPLACE_NONE,  /* nobody will find it there as things are */
};

/* Names, for the sentence. */
struct vncplace_about {
	const char *vm, *host, *user; /* user: NULL: whoever logs in there */
};

/* Fills *p when it was found, else *err. */
enum vncplace_answer vncplace_read(struct vncplace *p, const char *text,
    size_t n, const struct vncplace_about *about, struct err *err);

#endif
