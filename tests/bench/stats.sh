#!/bin/bash
# The history of 1,000 VMs after a year: its size, the cost of recording, and the
# time for a graph. The peer of a graph is the same command without a history.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/monitor.sh

cat >"$tmp/c.conf" <<END
clusters = ( { name = "c"; hosts = ( $(seq -s, -f '{ name = "h%g"; transport = "sim"; }' 0 9) ); } );
simulator = { hosts = ( $(seq -s, -f '{ name = "h%g"; memory = "512G"; cpus = 64; }' 0 9) );
  vms = ( $(for i in {0..999}; do echo "{ name = \"vm$i\"; host = \"h$((i % 10))\"; }"; done | paste -sd,) ); };
END
milliseconds() { # COMMAND...
	local began=${EPOCHREALTIME/./}
	"$@" >&2
	echo $(((${EPOCHREALTIME/./} - began) / 1000))
}
median() { for vm in 1 2 3 4 5; do milliseconds deck "$1" c stats vm${vm}00 --since "$2"; done | sort -n | sed -n 3p; }
cpu_ns() { for p in $guard $(pgrep -P "$guard"); do cat "/proc/$p/schedstat"; done | awk '{ ns += $1 } END { printf "%.0f", ns }'; }

peer=$(median 1 1d)
mkdir -p "$tmp/state/xendeck"
"$build/tests/bench/bench_stats" "$tmp/state/xendeck/journal.db-history" || exit
echo "file: $(du -m "$tmp/state/xendeck/journal.db-history" | cut -f1) MiB"
for period in 1h 1d 7d 31d 365d; do echo "graphs of $period: $(median 0 $period) ms; without a history $peer ms"; done
guard_start --monitor-only
sleep 35
before=$(cpu_ns)
sleep 60
awk "BEGIN { printf \"all of guard, with its simulated hosts: %.2f %% of a core\n\", ($(cpu_ns) - $before) / 6e8 }"
guard_stop
for period in yesterday 365d; do echo "top --since $period: $(milliseconds deck 0 c top --since $period) ms"; done
exit $bad
