#ifndef CORE_CRASH_H
#define CORE_CRASH_H

#include "core/model/model.h"

/* Whether a VM is down because it crashed. xl removes a crashed domain within a
 * moment, so this goes by xl's logs on the hosts: see core/xen/xllog.sh. A
 * crash counts until the VM starts again, or an operator stops it.
 *
 * A reboot is a new start by xl's monitor, which can fail. A guest that is gone
 * or stuck after a reboot has crashed too. */

struct crash {
	uint32_t host;
	int64_t at_ms; /* by that host's wall clock; 0: unknown */
	bool watchdog; /* the guest hung, and its watchdog ended it */
	bool in_reboot;
	const char *logged; /* for crash_cause(); the model's, or NULL */
};

/* Also true in the state VM_CRASHED, where the domain still exists. */
bool crash_of(struct crash *out, const struct model *m, const struct vm *vm);
/* Why a reboot has failed, as half a sentence. Returns out. */
enum { CRASH_CAUSE = 300 };
const char *crash_cause(char out[CRASH_CAUSE], const struct crash *c);
/* Whether any host has a crash under its name, also one that is over. */
bool crash_is_logged(const struct model *m, const struct vm *vm);

/* A domain that has shut down or is suspended normally goes, or resumes, soon.
 * Returns whether it stays, and neither a stop nor its definition asks for
 * that. Such a VM is down. */
bool crash_lingers(const struct model *m, const struct vm *vm);
/* Whether it was just seen to begin a reboot, a save or a migration. */
bool crash_is_passing(const struct model *m, const struct vm *vm);

/* Where a VM without a domain ran last, as far as is known, and as what. */
struct crash_run {
	uint32_t host;
	const char *name; /* the model's */
};

struct crash_run crash_last_run(const struct model *m, const struct vm *vm);
/* When xl last wrote its log on any host, by this machine's clock; 0: never. */
int64_t crash_last_logged_ms(const struct model *m, const struct vm *vm);
/* Whether its domain has arrived by live migration, or descends from one that
 * has. If so, returns the name that it arrived with; else NULL. */
const char *crash_arrival_name(const struct model *m, const struct vm *vm);

#endif
