#!/bin/bash
# Guard records loads, and stats and top --since print them.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/monitor.sh
history=$tmp/state/xendeck/journal.db-history

round=demo
expect 0 --demo top --since 2d --peak
in_order '^NAME +CPU +PEAK' '^db1 .* 800% ' '^dns1 '
lacks out win-old
expect 0 --demo busiest --by Memory --json 'web*' cache1
in_order '"cache1".*"memory_kb": 8388608' '"web1"'
expect 0 --demo stats berlin/web4 --since 7d --format csv
in_order '^time,step_s,cpu_permille,cpu_peak_permille,' 'Z,1800,[1-9]' 'Z,1800,,,,,,,,,$'
expect 0 --demo stats habicht --since 30d --json
says out 'T05:00:00Z", "step_s": 1800 }'
says out '"events": "habicht is unreachable'
expect 0 --demo --ascii stats db1 --since 9000d
lacks out '[^ -~]'
expect 0 --demo availability db1
says out 'postgresql +99.9'
expect 0 --demo alarms history --since 2d
says out '^db1 +service/postgresql'
expect 0 --demo stats adler --since 16:00 --format csv # yesterday
says out 'Z,60,'
for wrong in '--since soon' '--since 1h --until 2h' '--pool vgs' extra; do
	read -ra words <<<"$wrong"
	expect 2 --demo stats db1 "${words[@]}"
done
expect 2 --demo stats "$(printf %5000s x)"
expect 1 --demo stats lab/db1

round='a released history gets statistics, and keeps its rows'
configure 'history_keep = "36500d"; pools = ( { type = "lvm"; location = "vgs"; } );'
deck 1 c stats web
says err 'while guard runs'
mkdir -p "${history%/*}"
tar -C "${history%/*}" -xzf tests/fixtures/released/2ed3a0c7/history.tar.gz
deck 1 c top --since yesterday
says err 'while guard runs'
deck 0 c checks history --since 3650d --json
says out web
mv "$tmp/out" "$tmp/before"
guard_start
soon prints ' web .* ([3-9]|[1-5][0-9])s ' availability web --since 1min
guard_stop
deck 0 c checks history --since 3650d --json
cmp "$tmp/out" "$tmp/before" || fail 'its rows have changed'
for subject in web h; do
	deck 0 c stats $subject --since 1h --format csv
	in_order 'Z,60,,,,,,,,,$' 'Z,60,[0-9]+,[0-9]+,[1-9]'
done

round='a rename while guard does not run'
deck 0 c rename web shop --yes
sed -i 's/"web"/"shop"/' "$tmp/c.conf"
# The pool has grown by a tenth of its size each day.
python3 - "$history" <<'END'
import sqlite3, sys, time
series = 14695981039346656037
for byte in b"pool\0c\0h/vgs\0":
    series = (series ^ byte) * 1099511628211 % 2**64
with sqlite3.connect(sys.argv[1]) as db:
    for age in range(1, 200):
        at = (int(time.time()) // 1800 - age) * 1800
        for metric, kb in enumerate((2**31 - age * 2**32 // 480, 2**32)):
            db.execute("REPLACE INTO xendeck_stats VALUES (1800, ?, ?, ?, 1, ?, ?)", (at, series % 2**47, metric, kb, kb))
END
deck 0 c stats web --since 1h --format csv
first=$(grep -m1 -oE '^.{20},60,[0-9]*,[0-9]*,[1-9]' "$tmp/out")
guard_start
soon grep -q 'h: pool vgs will be full in .* days at the present rate' "$tmp/history"
deck 0 c volume list
says out 'full in [0-9]+ days'
deck 0 c health
says out '^h +pool vgs +warning'
guard_stop
deck 0 c stats shop --since 1h --format csv
says out "^${first:0:20},60,[0-9]*,[0-9]*,[1-9]"
says out 'web was renamed to shop'
deck 0 c top --since 1h
says out '^shop '
lacks out '^web '
deck 0 c stats h --pool vgs --since 1h --json
says out '"size_kb": 4294967296'

round='a damaged history'
echo 'this is no database, and it is longer than a header' >"$history"
deck 1 c stats shop
says err 'history \(SQLite\)'
exit $bad
