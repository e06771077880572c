#!/bin/bash
# Guard's host loses the cable of its bridge. Its VM must migrate over the second link
# with all its writes, and guard must follow. Nobody is fenced, and nothing moves back.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

incident_says() { deck alarms --incidents | grep -E -- "$1"; } # REGEX

boot alpha beta
for host in alpha beta; do
	must ip netns exec $host sh -c 'echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter'
done
vm db alpha thin
must on alpha tee -a /etc/xen/db.cfg <<<"vif = [ 'bridge=xenbr0' ]"
enable_ha
protect db
must has_guard alpha

link_cable 0 down alpha
pulled=$SECONDS
head -c 1M /dev/urandom | tee $R/written >$R/alpha/vg0/db
must wait_for 240 runs_only db beta
[ $((SECONDS - pulled)) -gt 60 ] || fail 'db moved within a minute'
must wait_for 120 has_guard beta
cmp $R/written $R/beta/vg0/db || unsafe 'db lost writes'
wait_slowly 60 incident_says 'db recovered on beta.*lost no writes' || fail 'no incident tells of the move'
wait_for 60 alarmed 'on beta: alarm incident.*lost its uplink' || fail 'no message left the healthy host'
! deck status || fail 'status hides the lost uplink'

link_cable 0 up alpha
wait_slowly 200 is_armed || fail 'HA is not armed with the cable back'
runs_only db beta || fail 'db moved back'
on alpha journalctl -u xendeck-ha-guard | grep -q 'db: runs on beta after its migration' || fail 'db did not move live'
nobody_fenced || unsafe 'a host was fenced'
finish
