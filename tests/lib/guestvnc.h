#ifndef TESTS_LIB_GUESTVNC_H
#define TESTS_LIB_GUESTVNC_H

#include "core/xen/vnc.h"
#include "tests/lib/scene.h"
#include "tui/session/vncview.h"

/* Screens of a scene's VMs that do what the test says. */

struct guestvnc {
	struct vnc screens[VNCVIEWS_MAX]; /* port 5901 is the first's */
	bool there[VNCVIEWS_MAX];
	struct vnc_want want;   /* the last one opened */
	uint32_t host, domid;   /* where the last one was aimed at */
	bool viewer;            /* there is one */
};

/* From now on the scene's screens are these. */
void guestvnc_join(struct guestvnc *f, struct scene *s);
/* One turn of the scene's console; whether there was anything to tell. */
bool guestvnc_turn(struct scene *s);

#endif
