#!/bin/bash
# beta has a definition of db, and dies while reboot --cold shuts db down on alpha. The
# command, status and alarms must all say that db is off, and the way on must work.
export LOGINS=mock
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

cp "$tmp/alpha/etc/db.cfg" "$tmp/beta/etc"
echo 3 >"$tmp/alpha/slow.stop"
setsid "$build/xendeck" -c "$tmp/c.conf" reboot db --cold --yes >"$tmp/history" 2>&1 &
pid=$!
until_true 120 grep -qs 'begin shutdown' "$tmp/alpha/acts" || fail 'no shutdown'
cut_power beta

until_true 120 grep -q 'db is off, and its start waits: .*beta.*failover beta --confirm-down beta' "$tmp/history" ||
    fail 'the command does not name its obstacle'
deck 6 c alarms
says out 'vm-down +db: it is down, but should run'
deck 6 c status
says out 'db.* down|down.* db'

deck 0 c failover beta --confirm-down beta --yes
ends 0
[ "$(domains alpha)" = 'db -b----,' ] || fail "alpha has: $(domains alpha)"
exit $bad
