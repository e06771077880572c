#ifndef CORE_CPUPOLICY_H
#define CORE_CPUPOLICY_H

/* Since Xen 4.14 a guest takes its CPU policy along when it migrates. The
 * target refuses higher CPUID leaves than its own, but does not compare the
 * features (xen/lib/x86/policy.c), so a guest that uses a missing one crashes.
 */

enum cpupolicy_fit { CPUPOLICY_UNKNOWN, CPUPOLICY_FITS, CPUPOLICY_LACKS };

/* Whether the host's maximum policy covers the guest's. Both are answers to
 * PROBE_POLICY; if one is no policy, the result is unknown. */
enum cpupolicy_fit cpupolicy_compare(const char *guest, const char *host);

#endif
