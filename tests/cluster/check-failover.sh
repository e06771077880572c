#!/bin/bash
# Guard's host loses power. Its VMs must start on the peer, one of them from its
# replica and with its data. When the host returns, no second copy may start.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
vm db alpha thin
must cp $R/alpha/vg0/db $R/db.expected
enable_ha
protect db
must has_guard alpha

say 'power cut'
power_off alpha
must wait_for 300 runs web beta
must wait_for 300 runs db beta
say 'failed over'
cmp $R/db.expected $R/beta/vg0/db || unsafe 'db has lost data'
grep -q '/dev/vg0/db\b' $R/beta/root/etc/xen/db.cfg || fail 'db uses another disk'

must deck fence alpha on --yes
wait_slowly 400 is_armed || fail 'HA is not armed after alpha has returned'
for name in web db; do
	runs_only $name beta || unsafe "$name does not run on beta alone"
	[ "$(starts_of $name)" = 2 ] || fail "$name was not restarted exactly once"
done
cmp $R/db.expected $R/beta/vg0/db || unsafe 'the return of alpha has changed the disk of db'
finish
