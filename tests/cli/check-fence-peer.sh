#!/bin/bash
# DRBD's fence-peer handler, and the commands that end a freeze.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

notes=$tmp/alpha/root/run/xendeck-mirror
frozen='Primary/Unknown UpToDate/DUnknown WFConnection frozen'
alone='Primary/Unknown UpToDate/Outdated WFConnection'

start_handler() {
	run_handler alpha &
	handler=$!
}
# A handler probes again only if the last results have left it waiting.
keeps_waiting() {
	for _ in 1 2 3; do
		rm -f "$notes"/{root.peer,beta.power}
		until_true 200 test -e "$notes/root.peer" -a -e "$notes/beta.power" || fail 'the handler has ended'
	done
	drbd_is alpha root "$frozen"
}
probes_end() { for lock in "$tmp"/*/root/run/xendeck-mirror/*-lock; do flock "$lock" true; done; }
thaws() {
	wait "$handler"
	probes_end
	drbd_is alpha root "$alone"
}

trust_devices
enable_ha 0
mirror_db

round='a peer that DRBD reaches is not down'
on alpha 1 ha-node thaw beta
says err 'DRBD still reaches beta'

round='only the link is cut'
cut_link
drbd_is alpha root "$frozen"
start_handler
thaws
drbd_is beta root 'Secondary/Unknown Outdated/DUnknown WFConnection'
[ ! -e "$tmp/beta/off" ] || unsafe 'beta has lost its power'
mend_link

round='the peer is off'
power_off beta
start_handler
thaws
power_on beta
exhaustive || exit 0

round='only the second link of Corosync works'
rm "$bin/ssh"
printf '#!/bin/sh\ncase $* in *HostName=10.0.0.2*) exec %s "$@" ;; esac\nexit 255\n' "$tmp/bin/ssh" | install /dev/fd/0 "$bin/ssh"
cut_link
start_handler
thaws
mend_link
ln -sf "$tmp/bin/ssh" "$bin/ssh"

round='an outdate that does nothing, and the proof of an earlier loss'
touch "$tmp/beta/idle.drbd-outdate"
cut_link
start_handler
keeps_waiting
mend_link
wait "$handler"
probes_end
rm "$tmp/beta/idle.drbd-outdate"

round='the device reports off, but the peer answers pings'
touch "$tmp/alpha/idle.ping"
power_off beta
start_handler
keeps_waiting

round='the device is distrusted'
edit_journal "INSERT INTO ready VALUES ('$distrust', 4e12, '', 1)"
keeps_waiting
rm "$tmp/alpha/idle.ping"
keeps_waiting

round='the device is dead'
touch "$tmp/alpha/fail.fence_mock"
keeps_waiting
edit_journal "DELETE FROM ready WHERE alarm = '$distrust'"
keeps_waiting
on alpha 4 ha disable --confirm-down beta --yes
says err 'on alpha is frozen'
on alpha 0 failover beta --confirm-down beta --yes
thaws
power_on beta

round='the handler cannot start'
power_off beta
for status in 3 4 5 7 105; do
	printf '#!/bin/sh\nexit %s\n' $status | install -D /dev/fd/0 "$tmp/broken/xendeck"
	ln -sf /bin/true "$tmp/broken/sleep" && ln -sf /bin/true "$tmp/broken/logger"
	[ "$(PATH=$tmp/broken:$PATH sh backends/fence/fence_peer.sh || echo $?)" = 1 ] || fail "DRBD gets the error $status"
done
on alpha 0 failover beta --confirm-down beta --yes
drbd_is alpha root "${frozen% *}"
rm "$tmp/alpha/fail.fence_mock"
power_on beta

round='two Primaries'
at alpha drbdadm net-options --allow-two-primaries=yes root
at beta drbdadm primary root
cut_link
start_handler
keeps_waiting
at beta drbdadm secondary root
thaws
mend_link

round='a survivor is promoted, but not the side that then boots alone'
power_off alpha
until_true 200 at beta drbdadm primary root || fail 'beta stays Secondary'
power_off beta
power_on alpha
! at alpha drbdadm primary root || fail 'the stale side is Primary'
drbd_is alpha root 'Secondary/Unknown Consistent/DUnknown WFConnection'
on alpha 4 ha disable --confirm-down beta --yes
says err 'may lack writes'
exit "$bad"
