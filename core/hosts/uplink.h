#ifndef CORE_UPLINK_H
#define CORE_UPLINK_H

#include "core/hosts/joining.h"
#include "core/hosts/provision.h"

/* The network's part of `host add`. A server's uplink is the interface of its
 * default route. */

/* NULL: it gets none. */
const char *
uplink_choose_bridge(const struct joining *j, const struct server *s);

/* These append lines. The ways on, after the bridge was refused: */
void uplink_advise(struct buf *out, const struct server *s);
/* For the preview: */
void uplink_warn_of_part(struct buf *out, const char *name,
    const struct server *s, enum provision_part part);
void uplink_warn_of_server(struct buf *out, const char *name,
    const struct server *s, const struct joining *j);

#endif
