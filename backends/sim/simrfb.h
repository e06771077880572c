#ifndef BACKENDS_SIMRFB_H
#define BACKENDS_SIMRFB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The VNC server of a simulated VM (RFC 6143): one picture that shows where the
 * pointer is and which keys were pressed, so that a viewer has something to
 * show, and an operator sees that both arrive. */

enum { SIMRFB_W = 320, SIMRFB_H = 200, SIMRFB_KEYS = 16 };

struct simrfb {
	const char *name;     /* the VM's; borrowed */
	int step;
	int minor;            /* of the viewer's version: 3, 7 or 8 */
	uint64_t skip;        /* bytes of the viewer's that mean nothing here */
	/* Its pixels. */
	unsigned bytes, max[3], shift[3];
	bool big_endian;
	int x, y;             /* of the pointer */
	uint32_t keys[SIMRFB_KEYS]; /* the last ones */
	unsigned nkeys;
	bool wanted, changed; /* the picture */
};

void simrfb_init(struct simrfb *r, const char *name);
/* Takes what is whole of what the viewer said, and answers. -1: it does not speak
 * RFB. out should be empty before. */
int simrfb_talk(struct simrfb *r, struct buf *in, struct buf *out);

#endif
