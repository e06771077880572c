#!/bin/bash
# The CPU time of 20 health polls, which is 200 s of watching one host: with nothing
# to report, with captured DRBD and device-mapper output, and with Pacemaker's real
# tools on a CIB file of 50 VMs, beside crm_mon alone.
set -eu
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export HEALTH_ROOT=$work CIB_file=$work/cib.xml PATH=$work:$PATH:/usr/sbin
TIMEFORMAT='%U %S'

measure() { # LABEL SCRIPT
	{ time for _ in {1..20}; do sh -c "$2" >/dev/null 2>&1; done; } 2>&1 |
	    awk -v label="$1" '{ printf "%s: %.2f %% of a core\n", label, ($1 + $2) / 2 }'
}
poll='. backends/observe/health.sh; health'

measure 'plain host' "$poll"
mkdir -p "$work"/sys/module/{drbd,dm_multipath}
printf '#!/bin/sh\ncat tests/fixtures/health/drbd-ok\n' >"$work/drbdsetup"
printf '#!/bin/sh\ncat tests/fixtures/health/dmsetup\n' >"$work/dmsetup"
chmod +x "$work"/d*setup
measure 'with storage' "$poll"
mkdir -p "$work"/{var/lib/pacemaker,proc/net}
echo cib_ro >"$work/proc/net/unix"
sed "s|<resources>|&$(printf '<primitive id="vm%s" class="ocf" provider="heartbeat" type="Xen"/>' {1..49})|" tests/fixtures/health/cib.xml >"$CIB_file"
crm_simulate -Q -x "$CIB_file" -S -O "$CIB_file" -u alpha -u beta
measure 'with storage and Pacemaker' "$poll"
measure 'crm_mon alone' 'crm_mon -1'
