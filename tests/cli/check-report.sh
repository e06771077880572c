#!/bin/bash
# The weekly report: who gets it, how often, and that the shell has the same text.
# tests/life/year.py follows it through a year.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/monitor.sh
. tests/lib/monitor.sh

# Prints the time of the last report; with DAYS, moves it first.
last_report() { # [DAYS]
	python3 -IS -c 'import sqlite3, sys
journal, row = sqlite3.connect(sys.argv[1], timeout=60), "alarm GLOB \"notice?report?*\""
journal.execute(f"UPDATE ready SET who = who + ? WHERE {row}", [int(sys.argv[2]) * 86400000])
journal.commit()
print(journal.execute(f"SELECT who FROM ready WHERE {row}").fetchone()[0])' \
	    "$XDG_STATE_HOME/xendeck/journal.db" "${1:-0}" 2>/dev/null
}
# shellcheck disable=SC2317 # soon calls it
is_recent() { local ms; ms=$(last_report) && ((ms / 1000 > EPOCHSECONDS - 3600 && ms / 1000 <= EPOCHSECONDS)); }
after_days() { last_report "$1" >/dev/null && guard_start && soon is_recent && guard_stop; }
words() { tr -s ' \n' '\n'; }

tool hook "echo \"\$1 \$XENDECK_EVENT \$XENDECK_LEVEL\" >>$tmp/scripts"
day=$(date -d '3 days' +%A)
configure "weekly_report = \"$day 9:15\"; actions = ( { type = \"mail\"; to = \"ops\"; },
    { type = \"mail\"; to = \"pager\"; warnings = false; }, { type = \"mail\"; to = \"boss\"; report = false; },
    { type = \"script\"; command = \"hook old\"; }, { type = \"script\"; command = \"hook asked\"; report = true; },
    { $webhook } );"

round='a new or upgraded guard waits for the day'
guard_start
soon is_recent
guard_stop
silent mail

round='ten missed weeks are one report'
after_days -70
counts 1 mail '^To: ' || fail "not one mail: $(cat "$tmp/mail")"
says mail '^To: ops$'
says mail '^Subject: \[report\] xendeck c: No problem, but 0 of 1 VM protected$'
says mail "^Next report: $(date -d '3 days' '+%a %F') 09:15$"
[ "$(cat "$tmp/scripts")" = 'asked report info' ] || fail "the scripts got: $(cat "$tmp/scripts")"
silent hooks

round='a clock that was ahead does not end the reports'
after_days 6000
counts 1 mail '^To: ' || fail 'a second mail'

round='the shell has the text of the mail'
guard_start
soon prints '^No problem' report
diff <(sed '1,/^$/d; /^-- $/,$d' "$tmp/mail" | words) <(words <"$tmp/out") || fail 'it differs'

round='a hold is listed, and needs no repair'
deck 0 c ha hold
deck 0 c report
in_order '^Acknowledged or on hold$' '^- HA of c is on hold' 'Next: xendeck ha resume' '^Protection$'
counts 1 out '^- .*on hold' || fail 'the hold is listed twice'
guard_stop

round='the setting'
for bad_time in Monday 08:00 'Mon 24:00' 'Mon 08:00-09:00' 'Mon; Tue 08:00' 'Moon 08:00' ' '; do
	"$build/xendeck" -c "$tmp/c.conf" config set weekly_report "$bad_time" 2>"$tmp/err" && fail "'$bad_time' is accepted"
	says err 'weekly_report'
done
deck 0 c config set weekly_report never
deck 0 c report
says out '^Guard sends no report'
exit $bad
