#!/bin/bash
# A package restarts Pacemaker while the switch is dead. The old one outlives its
# stop, and a new one must follow it when the switch is back.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
enable_ha
printf '[Service]\nTimeoutStopSec=10\n' | on alpha tee /etc/systemd/system/pacemaker.service.d/zz-test.conf
must on alpha systemctl daemon-reload
cable down alpha beta
sleep 35
on alpha systemctl restart pacemaker
sleep 35 # more than the interval of the start limit
cable up alpha beta
wait_for 120 on alpha systemctl -q is-active pacemaker || fail 'systemd has given Pacemaker up'
wait_slowly 200 is_armed || fail 'HA is not armed'
nobody_fenced || unsafe 'a host was fenced'
finish
