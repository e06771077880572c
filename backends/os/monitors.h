#ifndef BACKENDS_MONITORS_H
#define BACKENDS_MONITORS_H

#include "core/base/buf.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"

/* Behind each VM that xl has made it leaves a process, which makes the VM again
 * when it reboots. In between the VM has no domain for some seconds, and only that
 * process tells that it will be back. */

struct monitors {
	struct buf names; /* of the VMs, a '/' after each */
	struct buf saved; /* the same of those that xendomains has saved */
	bool all;         /* no other VM has one; the finder says so */
	bool other;       /* there is an xl that may be somebody's or not */
	bool saving;      /* one was saved a moment ago: the host is on its way
	                   * down, and xendomains may be through already */
	bool starting;    /* xendomains is at work: its script runs for as long
	                   * as it starts VMs */
};

void monitors_init(struct monitors *m);
void monitors_free(struct monitors *m);
void monitors_clear(struct monitors *m);

/* What an xl's standard output is: a monitor's is
 * /var/log/xen/xl-NAME.log (xl_utils.c, do_daemonize), or .log.1 and so on since
 * that name was used again. */
void monitors_add(struct monitors *m, const char *output, size_t n);

/* Where xendomains saves VMs when the host is shut down, each in a file by its name, and
 * finds those that it restores at the next boot (XENDOMAINS_SAVE). */
#define MONITORS_SAVED "/var/lib/xen/save"
#define MONITORS_SAVING_MIN "10" /* for so long saving counts */
void monitors_add_saved(struct monitors *m, const char *file, size_t n);
/* Once that is over, nobody restores what is left there. */
void monitors_settle(struct monitors *m, int64_t uptime_s);

/* The names of those that have no domain among these, as obs_host has them.
 * The monitors must have been looked for after the domains: one that began in between
 * might reboot already. */
const char *monitors_rebooting(const struct monitors *m,
    const struct obs_dom *doms, size_t ndoms, struct arena *a);
/* Whether by that list no VM reboots. */
bool monitors_none(const char *rebooting);

/* When to look for xendomains again, of which no domain tells that comes or goes. To
 * look takes all processes: too much for each observation. */
struct mono monitors_due(const struct monitors *m, int64_t uptime_s,
    struct mono now);

/* As obs_host.unmonitored; "" where that is not certain. */
void monitors_lacking(char out[OBS_TEXT_MAX + 1], const struct monitors *m,
    const struct obs_dom *doms, size_t ndoms);

#endif
