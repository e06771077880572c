#ifndef XENDECK_WEBHOOK_H
#define XENDECK_WEBHOOK_H

#include "core/base/buf.h"
#include "core/monitor/notify.h"

/* The chat service that the URL belongs to, such as "Slack"; or NULL. A URL
 * can name it at its end, as in "#ntfy"; curl does not send that part. */
const char *webhook_service(const char *url);

/* These append a request in the syntax of curl -K, with the URL first. */
void webhook_put_get(struct buf *out, const char *url);
void webhook_put_post(struct buf *out, const char *url,
    const struct notification *n);

#endif
