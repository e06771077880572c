#ifndef BACKENDS_JOURNAL_FOLLOW_H
#define BACKENDS_JOURNAL_FOLLOW_H

#include <stdint.h>

#include "core/model/backend.h"
#include "core/config/conf.h"
#include "core/jobs/onlooker.h"

/* The journal for who only looks on and never acts: what operators know of
 * alarms, and which hosts they keep empty. It makes and writes no file,
 * whatever it may; a journal that is not there, or cannot be read, is tried
 * again for ever. */

/* Oftener than consoles do: that somebody swore is to be known before the VM is
 * seen on another host. */
enum { ONLOOK_MS = 1000 };

/* path NULL: the configuration's, else the default. A backend of no hosts, to
 * be polled with the others; its free frees it. conf must outlive it. */
struct backend *journal_follow_new(const struct conf *conf, const char *path,
    int64_t look_ms, const struct onlooker *who);

#endif
