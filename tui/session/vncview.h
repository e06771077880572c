#ifndef TUI_VNCVIEW_H
#define TUI_VNCVIEW_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/model/model.h"
#include "core/xen/vnc.h"

/* The screen of one VM that is open on this machine: follows its VM through
 * reboots and migrations, and ends with it. */

/* Where they come from; as wiring_vnc. */
struct vnc_source {
	struct vnc *(*open)(void *arg, const struct vnc_want *want,
	    struct err *err);
	void *arg;
};

enum vncview_end {
	VNCVIEW_GOES_ON,
	VNCVIEW_VM_ENDED,
	VNCVIEW_FAILED,     /* it never worked; vnc->why */
	VNCVIEW_CLOSED,     /* the viewer that was started is gone, and no one is
	                     * connected */
};

struct vncview {
	struct vnc *vnc;
	uint32_t vm;        /* of the model */
	uint32_t host, domid;
	bool viewed;        /* a viewer was started */
	struct mono alone;  /* since when that program is gone; MONO_NEVER */
	bool shown;         /* vncview_show was called */
	/* Of vnc, when it was looked at last. */
	uint64_t changes;
	unsigned failures;
};

/* All that are open in a console. */
enum { VNCVIEWS_MAX = 8 };

struct vncviews {
	struct vnc_source source; /* open NULL: there are none */
	struct vncview v[VNCVIEWS_MAX];
	size_t n;
};

/* Of that VM, or NULL. */
const struct vncview *vncviews_of(const struct vncviews *all, uint32_t vm);

/* vm has a domain. port 0: any. -1 and why. */
int vncview_open(struct vncview *v, const struct vnc_source *from,
    const struct vm *vm, int port, struct err *err);
void vncview_close(struct vncview *v);

/* After each turn: what has become of it by now. The model is the one of now. */
enum vncview_end vncview_follow(struct vncview *v, const struct model *m);

/* Why a viewer could not be served, once; NULL: there is nothing new. */
const char *vncview_complaint(struct vncview *v);

/* Starts the viewer if there is a display for it, then tells in sentences how to
 * see the screen. */
void vncview_show(struct vncview *v, const struct model *m, bool with_viewer,
    struct buf *out);

#endif
