#ifndef BACKENDS_VNCCONN_H
#define BACKENDS_VNCCONN_H

#include <stdbool.h>

#include "backends/guest/vncline.h"
#include "core/config/conf.h"
#include "core/base/pollset.h"
#include "core/xen/vnc.h"
#include "core/xen/vncplace.h"

/* One viewer's connection: the host is asked where the VNC server is, then bytes
 * go both ways until either end has had enough. */

struct vncconn;

/* fd is taken over; -1: only whether a VNC server answers is wanted. where is
 * the owner's, who may change it until the server is found; lines and conf are
 * borrowed, too. */
struct vncconn *vncconn_new(int fd, const struct vnc_want *where,
    struct vnclines *lines, const struct conf *conf, struct mono now);
void vncconn_free(struct vncconn *c);

void vncconn_prepoll(struct vncconn *c, struct pollset *ps, struct mono now,
    struct mono *deadline);
/* Whether it goes on. After the backend's turn. */
bool vncconn_postpoll(struct vncconn *c, const struct pollset *ps,
    struct mono now);

/* Why it never got there or was cut off, one sentence, or NULL. */
const char *vncconn_why(const struct vncconn *c);
/* Once the server was found. */
const struct vncplace *vncconn_place(const struct vncconn *c);

#endif
