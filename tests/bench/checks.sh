#!/bin/bash
# 10,000 TCP checks a minute on loopback, beside check_tcp. CPU and memory (PSS)
# are those of guard and its database processes.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

python3 -uc 'import socket
s = socket.create_server(("127.0.0.1", 0), backlog=4096)
print(s.getsockname()[1])
while True: s.accept()[0].close(); print()' >"$tmp/accepted" &
server=$!
at_end() { monitor_done; kill "$server"; }
soon test -s "$tmp/accepted"
read -r port <"$tmp/accepted"
machines=$(seq -s, -f '"m%g"' 100)
configure "checks = ( $(seq -s, -f "{ name = \"c%g\"; type = \"tcp\"; address = \"127.0.0.1\"; port = $port; machines = [ $machines ]; }" 100) );"
guard_start
sleep 62
n=$(grep -c '^$' "$tmp/accepted")
for p in $guard $(pgrep -P "$guard"); do cat "/proc/$p"/{schedstat,smaps_rollup}; done >"$tmp/cost"
guard_stop
TIMEFORMAT='peer %U %S'
{ time for _ in {1..500}; do /usr/lib/nagios/plugins/check_tcp -H 127.0.0.1 -p "$port" >/dev/null; done; } 2>>"$tmp/cost"
awk -v n="$n" '/^[0-9]+ / { cpu += $1 / 1e9 } /^Pss:/ { kb += $2 } /^peer/ { peer = ($2 + $3) / 500 }
    END { printf "%d checks in 62 s: %.1f %% of a core, %d MiB; %.3f times the CPU of check_tcp\n", n, cpu / .62, kb / 1024, cpu / n / peer }' "$tmp/cost"
exit $bad
