#!/bin/bash
# What xendeck's own processes cost on the hosts of `ha enable`, with 50 VMs and
# nothing to do. The hosts' tools are mocks, and are not counted.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"
seconds=40

processes() { # HOST
	local process
	for process in $(grep -lzsx "FAKE=$tmp/$1" /proc/[0-9]*/environ | cut -d / -f 1-3); do
		! grep -qsE '^(xendeck|ssh)' "$process/comm" || echo "$process"
	done
}
cpu_ns() { processes "$1" | xargs -I{} cat {}/schedstat | awk '{ n += $1 } END { printf "%.0f", n }'; }

for i in {1..49}; do
	h=$( ((i % 2)) && echo beta || echo alpha)
	guest "$h" "vm$i"
	runs "$h" "vm$i"
done
trust_devices
enable_ha 0
start_guard alpha
for h in alpha beta; do start_unit $h watch; done
status_says 'HA armed'
declare -A before=([alpha]=$(cpu_ns alpha) [beta]=$(cpu_ns beta))
sleep $seconds
for h in alpha beta; do
	processes $h | xargs -I{} cat {}/smaps_rollup | awk -v host=$h -v ns=$((($(cpu_ns $h) - before[$h]) / seconds)) '
	    $1 == "Pss:" { pss += $2; n++ } $1 == "Rss:" { rss += $2 }
	    END { printf "%s: %d processes, %.2f %% of a core, PSS %d MiB, sum of RSS %d MiB\n", host, n, ns / 1e7, pss / 1024, rss / 1024 }'
done
exit $bad
