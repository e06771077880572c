#ifndef CORE_NEEDPROBE_H
#define CORE_NEEDPROBE_H

#include "core/commands/probe.h"
#include "core/model/hostneeds.h"

/* Asks a host afresh about a need of core/model/hostneeds.h. */

/* Adds its question to the lines of a probe. False: no probe answers it, or the
 * host lacks the file that xl is to accept. */
bool needprobe_ask(struct buf *lines, const struct hostneed *n, uint32_t host);
/* Whether that would add one. *a gets the host's answer, or NULL. */
bool needprobe_find(const struct probe_answer **a, const struct probes *probes,
    const struct hostneed *n, uint32_t host);

#endif
