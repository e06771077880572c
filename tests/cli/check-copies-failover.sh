#!/bin/bash
# Failovers among three hosts, with reports in the journal that are out of date.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"


cc -shared -fPIC -o "$tmp/clock.so" tests/fixtures/clock.c || exit 1
without alpha
without alpha gamma

round='the clock is set back'
LD_PRELOAD=$tmp/clock.so XENDECK_CLOCK+=' shift=7200' ASAN_OPTIONS=handle_sigill=2:verify_asan_link_order=0 deck 0 c replicate db --to beta
deck 6 c alarms
says out 'age of its replica on beta is unknown'
scribble /dev/alpha/root 0 16
deck 0 c replicate db
says out 'sent 64K'
deck 0 c alarms

round='the newest replica, while a round holds the lock'
scribble /dev/alpha/root 16 16
deck 0 c replicate db --to gamma
store_reports # the failover makes them old
stop_all alpha
exec 9<"$XDG_STATE_HOME/xendeck/replica-cache/c/db"
flock 9
patience=50 deck 0 no-alpha failover alpha --confirm-down alpha --yes 9<&-
exec 9<&-
same /dev/{alpha,gamma}/root

round='a second host dies, and the last replica is from the first'
stop_all gamma
deck 0 no-alpha-gamma failover gamma --confirm-down alpha --confirm-down gamma --yes
[ "$(domains beta)" = 'db -b----,' ] || fail "beta has $(domains beta)"

round='both return'
lose_journal
deck 0 c replicate db
for h in alpha gamma; do same /dev/{beta/,$h/replica.db..}root; done
deck 0 c purge --all --yes
exhaustive || exit 0

round='a host gets another name'
sed -i 's/name = "gamma"/name = "delta"/' "$tmp/c.conf"
deck 0 c replicate db
[ "$(volumes beta | tr ' ' '\n' | sort | xargs)" = "$(echo data root xdrep.TIME.{alpha,delta}..{data,root})" ] ||
    fail "beta has $(volumes beta)"
deck 0 c replica delete db --on delta --yes
has_volumes gamma '*'

round='a new disk, and then a move into the replica'
stop_all beta
deck 0 c set db --add-disk 1M --yes
scribble /dev/beta/db-* 0 4
deck 0 c move db --to alpha --with-disks --yes
same /dev/{alpha,beta}/*db-xvd?
deck 0 c move db --to beta --with-disks --yes
deck 0 c set db --add-disk 1M --yes
runs beta db
deck 0 c move db --to alpha --yes
[ -z "$(find "$tmp/beta/etc" -name '*db-moved*')" ] || fail 'the old definition is left to purge'
deck 0 c replicate db
same /dev/{alpha/,beta/replica.db..}root

round='a VM that was removed by hand'
stop_all alpha
rm "$tmp/alpha/etc/db.cfg" /dev/alpha/{root,data,db-*}
"$build/xendeck" -c "$tmp/c.conf" doctor --json >"$tmp/out"
says out 'its replica on beta may be its last copy.*xendeck purge db'
says out 'a snapshot of a disk that no longer exists.*xendeck volume delete /dev/alpha/xdrep.* --on alpha'
deck 0 c purge db --yes
has_volumes beta '*'
has_volumes alpha '*'
exit $bad
