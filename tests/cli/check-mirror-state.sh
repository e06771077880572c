#!/bin/bash
# What the reports say of a mirror in each state, and which side may start.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

promise='to beta, .*mirrored, loses nothing'

mirror_db
deck 0 c protection db
says out "$promise"

round='frozen'
cut_link
deck 6 c alarms
says out 'health-critical +alpha: drbd root: its I/O is frozen, so db stalls.*xendeck failover beta'
deck 6 c status
says out 'stalled on a frozen disk: db'

round='alone'
at beta 'drbdadm outdate root && drbdadm outdate data'
handler_answers alpha 4
guest_writes alpha root 3
deck 0 c protection db
says out 'the mirror of its disk root is disconnected'

round='resync'
hold_resync
mend_link
deck 0 c protection db
says out 'resync [0-9]+ % .*not in sync'
deck 6 c doctor
says out 'The mirror of db is not in sync'
lacks out 'xendeck edit'
finish_resync
deck 0 c info db
says out "$promise"

if exhaustive; then
	round='no handler'
	chmod -x "$tmp/beta/root/usr/local/sbin/xendeck-fence-peer"
	deck 0 c protection db
	says out 'can lose writes'
	chmod +x "$tmp/beta/root/usr/local/sbin/xendeck-fence-peer"

	round='a lost part of the set-up'
	rm -f "$tmp/beta/root/etc/modprobe.d/xendeck-drbd.conf"
	deck 6 c doctor
	says out "beta has a mirror of db, but lacks DRBD's module options"
	! grep -raq 5ec2e7 "$tmp/state" || fail 'the journal has the secret'
fi

round='a survivor'
handler_answers alpha 7
power_off beta
guest_writes alpha root 4
guest_writes alpha data 4
deck 0 c stop db --yes
deck 0 c start db --on alpha --confirm-down db --dry-run

round='its peer may have been forced while it was off'
power_off alpha
power_on alpha
drbd_is alpha root 'Secondary/Unknown UpToDate/Outdated WFConnection'
deck 4 c start db --on alpha --confirm-down db --yes
says err 'since alpha booted.*xendeck replica choose db --on alpha'
deck 6 c alarms
says out 'health-critical +alpha: drbd root: db cannot start.*failover beta --confirm-down beta'
touch "$tmp"/alpha/root/run/xendeck-current.{100,101}
deck 0 c start db --on alpha --confirm-down db --dry-run
exit "$bad"
