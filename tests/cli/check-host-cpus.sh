#!/bin/bash
# host add names the direction in which two CPUs prevent live migration.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/servers.sh

servers alpha beta
cpu() { printf 'vendor_id\t: %s\nflags\t\t: vmx %s\n' "$2" "$3" >"$tmp/$1/root/proc/cpuinfo"; }

# Guests never see hwp. Xen may hide the next three from beta's dom0.
cpu alpha GenuineIntel 'avx hwp clwb rdrand avx512_vp2intersect'
cpu beta GenuineIntel 'avx avx2'
add 0 alpha beta --dry-run
says err 'start on beta cannot migrate live to alpha, whose CPU lacks avx2'
lacks err 'start on alpha'

cpu beta AuthenticAMD avx
add 0 alpha beta --dry-run
says err 'between alpha and beta: their CPU vendors differ'
exit $bad
