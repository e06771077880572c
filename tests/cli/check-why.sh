#!/bin/bash
# why and load name the demo's noisy neighbour, and why --at reads the history.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/monitor.sh
history=$tmp/state/xendeck/journal.db-history

round=demo
expect 0 --demo why build2
in_order '^build2 waits for its disk: .*; build1 on spatz makes' '^Largest users +build1 ' '^Disk xvda ' '^Next: '
expect 0 --demo why build2 --json
python3 -c 'import json, sys
o = json.load(sys.stdin)
assert (o["cause"], o["culprit"], o["users"][0]["name"]) == ("disk", "build1", "build1")
assert o["disks"][0]["latency_us"] > 10000' <"$tmp/out" || fail 'wrong JSON'
expect 0 --demo why db1
in_order '^adler sees no cause' '^Last slow .* the backup of mail'
expect 0 --demo why web4
says out '^Unknown: web4 is not running'
expect 1 --demo why nosuch
expect 0 --demo load
in_order '^NAME +HOST +WAITS' '^build2 +zeisig +disk ' '^db1 '
expect 0 --demo vm list is:slow
says out build2
lacks out db1
expect 0 --demo top -n 1 --json name=build2
says out '"cause": "disk"'
XENDECK_SIM_QUIET=1 expect 0 --demo load --json
lacks out '"waits"'
expect 2 --demo why db1 --at soon
expect 1 --demo why nosuch --at 2h

round='a released history, in which a VM was slow before its rename'
configure ''
mkdir -p "${history%/*}"
tar -C "${history%/*}" -xzf tests/fixtures/released/2ed3a0c7/history.tar.gz
guard_start
soon prints ' web .* ([1-9]|[1-5][0-9])s ' availability web --since 1min
guard_stop
python3 - "$history" <<'END'
import sqlite3, sys, time
def ago(minutes): return int(time.time() - 60 * minutes) * 1000
with sqlite3.connect(sys.argv[1]) as db:
    for seq, row in enumerate((
            ("slow", "c", "old", "", "disk", "old waits for its disk", "db", ago(130), ago(110)),
            ("mark", "c", "web", "rename", "old", "old was renamed to web", "web", ago(30), ago(30)))):
        db.execute("INSERT INTO xendeck_history VALUES (?,?,?,?,?,?,?,?,?,?,0)", row + (-1 - seq,))
END
deck 0 c why web --at 2h --json
says out '"cause": "disk", "text": "old waits for its disk", "culprit": "db"'
deck 0 c why web --at 1h
in_order '^Unknown: guard has no record' '^Slow before .*: old waits for its disk'
echo 'this is no database, and it is longer than a header' >"$history"
deck 1 c why web --at 2h
says err 'history \(SQLite\)'
exit $bad
