#!/bin/bash
# A UPS shuts the hosts down while the switch is dead. Pacemaker waits for a fence
# that cannot come, but the guests must still be stopped.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
vm mail beta
enable_ha
cable down alpha beta
sleep 35
say poweroff
for host in alpha beta; do on $host systemctl poweroff --no-block; done
for name in web mail; do
	wait_for 300 not runs $name || fail "$name was not stopped"
done
nobody_fenced || unsafe 'a host was fenced'
finish
