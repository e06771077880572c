#!/bin/bash
# Two outlets are swapped, so the survivor cuts its own power. That must happen only once.
# After the correction, fence verify tests both outlets, one of them with a move of guard.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

swap() { on "$1" sed -i 's/plug=alpha/plug=x/; s/plug=beta/plug=alpha/; s/plug=x/plug=beta/' "$2/xendeck.conf"; } # MACHINE FOLDER
is_verified() { is_armed >$R/status && ! grep unverified $R/status; }

cluster_more='fence_verified_only = false;'
boot alpha beta
vm web alpha
must swap laptop .config/xendeck
enable_ha
status_says unverified || fail 'ha status does not say that the devices are unverified'

freeze beta
cable down beta
must wait_for 200 not is_on alpha
power_on alpha
must wait_for 200 is_booted alpha
deck failover beta --yes && unsafe 'the failover has used the device'
wait_for 300 alarmed 'lost its own power' || fail 'no alarm names the cause'
status_says 'may be swapped' || fail 'ha status does not name the cause'
[ "$(wc -l <$R/victims)" = 1 ] || unsafe 'the healthy host was cut again'

say 'the repair'
power_off beta
must deck failover beta --confirm-down beta --yes
must wait_for 200 runs_only web alpha
must swap alpha /etc/xendeck/ha
cable up beta
power_on beta
must wait_slowly 300 is_armed
deck fence verify beta --yes && unsafe 'an outlet was cut while web ran'
must deck shutdown web --yes
echo ON >$R/beta/outlet
must deck fence verify beta --yes
must deck fence verify alpha --yes
wait_slowly 600 is_verified || fail "a device stays unverified: $(<$R/status)"
[ "$(wc -l <$R/victims)" = 1 ] || unsafe 'a running host was cut'
finish
