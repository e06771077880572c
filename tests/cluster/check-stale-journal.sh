#!/bin/bash
# After a failover and a power cut, the host with the older journal returns alone.
# When the other is back, the decisions and the history of both must count.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

history_has() { deck history | grep -- "$1"; } # REGEX

conf_more='vms = ( { match = "*"; autostart = "yes"; } );'
boot alpha beta
vm old alpha
vm db alpha thin
enable_ha
protect db
power_off alpha
must wait_for 300 runs db beta
must wait_for 60 runs old beta
must wait_slowly 60 deck shutdown old --yes

power_off beta
power_on alpha
must wait_for 100 is_booted alpha
must wait_slowly 120 deck failover beta --confirm-down beta --yes
must wait_for 100 has_guard alpha
wait_for 180 alarmed 'db: beta is .* and may have a newer copy' || fail 'no alarm about db'
not runs db || fail 'db runs from its old disk'

power_on beta
wait_for 150 runs_only db beta || fail 'db stays down'
not runs old || fail 'the stopped VM runs again'
history_has 'shut old down on beta' || fail 'the history lacks the shutdown'
history_has 'fail over alpha' || fail 'the history lacks the failover'
finish
