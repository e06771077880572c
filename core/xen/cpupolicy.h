#ifndef CORE_CPUPOLICY_H
#define CORE_CPUPOLICY_H

#include <stdbool.h>

/* Since Xen 4.14 a guest takes its CPU policy along when it migrates. The
 * target refuses higher CPUID leaves than its own, but does not compare the
 * features (xen/lib/x86/policy.c), so a guest that uses a missing one crashes.
 */

/* Whether the host's maximum policy covers the guest's. Both are answers to
 * PROBE_POLICY; a malformed one covers nothing and fits nowhere. */
bool cpupolicy_fits(const char *guest, const char *host);

#endif
