#ifndef BACKENDS_HASYNC_IMAGE_SYNC_H
#define BACKENDS_HASYNC_IMAGE_SYNC_H

#include "backends/monitor/historypipe.h"
#include "core/base/err.h"

/* Gives all hosts the same templates and ISOs, so that guard finds them
 * wherever it runs. */

/* Guard's child for that. Its errors go to the sink. */
struct backend *
image_sync_new(const struct conf *conf, const struct span_sink *sink);

/* `xendeck ha-node images` */
int image_sync_serve(struct err *err);

#endif
