#!/bin/bash
# reboot --cold under guard, when the start cannot succeed.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

guest alpha web
runs alpha web
# shellcheck disable=SC2317 # until_true calls it
reports() { "$build/xendeck" -c "$tmp/c.conf" "$1" 2>&1 | grep -E "$2" >/dev/null; } # COMMAND REGEX

round='xl rejects the definition'
echo nonsense >>"$tmp/alpha/etc/db.cfg"
deck 4 c reboot db --cold -y
says err 'xl on alpha rejects its definition'
[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'it was stopped'
sed -i /nonsense/d "$tmp/alpha/etc/db.cfg"
exhaustive || exit 0

round='the start fails'
setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/log" 2>&1 &
pid=$!
pause=0.2 until_true 600 has_reports || fail 'guard sees no hosts'
echo 'cannot build the domain' >"$tmp/alpha/fail.create"
deck 1 c reboot db web --cold -y
[ "$(count alpha 'begin shutdown')" = 1 ] || fail 'web was stopped too'
pause=1 until_true 180 reports alarms 'db is down: a job stopped it' || fail 'no alarm'
deck 6 c status
says out 'start db'

round='both come back'
rm "$tmp/alpha/fail.create"
deck 0 c start db
deck 0 c reboot db,web --cold -y
[ "$(count alpha 'end create')" = 3 ] || fail "$(cat "$tmp/alpha/acts")"
kill "$pid"
wait "$pid"
exit $bad
