#!/bin/bash
# The journal of 30 VMs after a year of nightly backups in two stores, and rounds
# every 5 minutes: its size once guard has swept it, and the console's memory.
# The jobs are copies of real ones. Of the rounds it adds only ROUNDS, as a sweep
# keeps the same number of any more. The peer is the same console before that year.
export XENDECK_BUILD=$1 LOGINS=mock
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
journal=$XDG_STATE_HOME/xendeck/journal.db

sql() { python3 -IS -c '
import sqlite3, sys
for row in sqlite3.connect(sys.argv[1], timeout=60, isolation_level=None).execute(sys.argv[2]):
    print(*row)' "$journal" "$1"; }
has_done() { [ "$(sql "SELECT count(*) FROM job WHERE state = 'done' AND title GLOB '$1'")" -gt 0 ]; }
columns() { sql "SELECT group_concat(name) FROM pragma_table_info('$1') WHERE cid > 1"; }
multiply() { # TITLE JOBS VMS
	local key numbers="WITH RECURSIVE n(v) AS (SELECT 1 UNION ALL SELECT v + 1 FROM n LIMIT $2),
	    vm(k) AS (SELECT 0 UNION ALL SELECT k + 1 FROM vm LIMIT $3)"
	key=$(sql "SELECT key FROM job WHERE state = 'done' AND title GLOB '$1' LIMIT 1")
	sql "$numbers INSERT INTO job SELECT NULL, key || '-' || v, $(columns job) FROM n, job WHERE key = '$key'"
	sql "$numbers INSERT INTO step SELECT job || '-' || v, 20 * k + i, $(columns step) FROM n, vm, step WHERE job = '$key'"
}
mib() { sql 'SELECT page_count * page_size >> 20 FROM pragma_page_count, pragma_page_size'; }
is_swept() { local was && was=$(mib) && sleep 10 && [ "$(mib)" = "$was" ]; }
console_mib() {
	local pane tmux=(tmux -S "$tmp/tmux")
	pane=$("${tmux[@]}" new -d -P -F '#{pane_pid}' -x 100 -y 30 "$build/xendeck" -c "$tmp/c.conf")
	sleep 8
	"${tmux[@]}" send-keys J
	sleep 8
	awk '$1 == "VmHWM:" { printf "%.0f", $2 / 1024 }' "/proc/$pane/status"
	"${tmux[@]}" kill-server
}
guard_until() { # COMMAND...
	begin -c "$tmp/c.conf" guard
	pause=2 until_true 300 "$@" || fail "never: $*"
	kill "$pid"
	ends 0
}
has_both() { has_done 'scheduled backups*' && has_done 'replicate*'; }

configure 'backups = ( { match = "*"; every = "daily"; at = "02:30"; } );
    replicas = ( { match = "*"; to = [ "alpha", "beta" ]; every = "5 min"; } );'
guard_until has_both
peer=$(console_mib)
multiply 'scheduled backups*' $((2 * ${NIGHTS:-365})) 30
multiply 'replicate*' "${ROUNDS:-20000}" 1
before=$(mib)
guard_until is_swept
echo "journal: $(mib) MiB; before the sweep $before MiB"
echo "console: $(console_mib) MiB at most; before that year $peer MiB"
exit $bad
