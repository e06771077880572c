#!/bin/bash
# Guard on real Xen (tests/lab, which must be up), with default settings: from a
# host's loss of power to the fence, and from the fence to three running guests,
# beside three parallel `xl create`. Then guard's memory on simulated hosts.
# shellcheck source=tests/bench/lab.sh disable=SC2034,SC2154
. "$(dirname "$0")/lab.sh"
here=$PWD/tests/lab
for part in common image lan ssh host check xendeck ha; do
	# shellcheck source=/dev/null
	. "$here/lib/$part.sh"
done
guests='bench-a bench-b bench-c' results=/dev/null
trap 'ha_done; rm -rf "$work"' EXIT
xendeck_ready >/dev/null
ha_ready 'on_host_down = "auto";'
for g in $guests; do definition "$g" --memory 88 --tick 0; done

create_all() { on "$1" "sync; for g in $guests; do xl create -q /etc/xen/\$g.cfg & done; wait"; }
guard_start
armed >/dev/null
begun=$(ms)
create_all beta
plain=$(($(ms) - begun))
on beta "for g in $guests; do xl destroy \$g; done"
create_all alpha
guard_says 'bench-c.* on alpha'
sleep 20
lab power alpha off
lost=$(ms)
guard_says '3 VMs started'
python3 - "$tmp/state/xendeck/journal.db" "$lost" "$plain" <<'END'
import sqlite3, sys
lost, plain = int(sys.argv[2]), int(sys.argv[3])
db = sqlite3.connect(sys.argv[1])
began, fenced, ended = db.execute("SELECT min(began_ms), min(ended_ms), max(ended_ms) FROM step").fetchone()
print(f"power loss to fence: {(began - lost) / 1000:.1f} s")
print(f"fence to running: {(ended - fenced) / 1000:.1f} s, {(ended - fenced) / plain:.2f} times xl create")
END
guard_stop

echo 'simulator = { generate = { clusters = 1; hosts = 100; vms = 10000; }; };' >"$conf"
guard_start
sleep 60
awk '/VmHWM/ { printf "guard, 100 hosts x 100 VMs, simulator included: %d MiB\n", $2 / 1024 }' "/proc/$guard/status"
