#ifndef BACKENDS_CRMXML_H
#define BACKENDS_CRMXML_H

#include "core/base/buf.h"

/* Copies a host's set-up, with its crm-xml lines turned into the facts of
 * core/model/pacemaker.h. XML that is incomplete or unknown yields none. */
void crmxml_digest(struct buf *out, const char *text, size_t len);

#endif
