/* Compares servers' CPUs by /proc/cpuinfo, as Xen may not run there yet.
 * Migration preflight has the last word. */
#include "core/hosts/cpumatch.h"

#include <string.h>

#include "core/base/globs.h"

/* Instructions that guests get, and that Xen does not hide from dom0. On some
 * CPUs it hides clwb, rdrand and parts of AVX-512 (xen/arch/x86/cpu-policy.c).
 */
static const char compared[] =
    "sse4* ssse3 popcnt aes *pclmul* avx avx2 avx512f avx512vbmi avx512_vnni "
    "avx512_bf16 avx_vnni fma fma4 xop f16c bmi[12] abm movbe adx rdseed "
    "sha_ni gfni vaes clflushopt rdpid xsaveopt xsavec serialize";

/* One that only the first has; or NULL. */
static const char *
extra_flag(const struct server *s, const struct server *other)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "cpu", NULL, f)) != NULL)
		if (globs_match(compared, f->key) &&
		    !server_has(other, "cpu", f->key))
			return f->key;
	return NULL;
}

static void
warn_one_way(struct buf *out, const struct member *from,
    const struct member *to, const struct model *m)
{
	const char *flag = extra_flag(&from->server, &to->server);

	if (flag != NULL)
		buf_printf(out,
		    "VMs that start on %s cannot migrate live to %s, whose CPU "
		    "lacks %.20s.\n",
		    model_host(m, from->host)->name,
		    model_host(m, to->host)->name, flag);
}

void
cpumatch_warn(struct joining *j, const struct member *x, const struct model *m)
{
	const char *vendor = server_fact(&x->server, "cpu", "vendor");

	for (size_t i = 0; *vendor != '\0' && i < j->n; i++) {
		const struct member *peer = &j->members[i];
		const char *other = server_fact(&peer->server, "cpu", "vendor");

		if ((peer->named && peer >= x) || *other == '\0')
			continue;
		if (strcmp(vendor, other) != 0) {
			buf_printf(&j->warnings,
			    "VMs cannot migrate live between %s and %s: their "
			    "CPU vendors differ.\n",
			    model_host(m, peer->host)->name,
			    model_host(m, x->host)->name);
			continue;
		}
		warn_one_way(&j->warnings, x, peer, m);
		warn_one_way(&j->warnings, peer, x, m);
	}
}
