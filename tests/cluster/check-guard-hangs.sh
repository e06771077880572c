#!/bin/bash
# Guard hangs (SIGSTOP), and then the other host dies. Its VM must still fail over.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm mail beta
enable_ha

say 'guard hangs'
must on alpha systemctl kill --kill-who=main -s STOP xendeck-ha-guard
wait_slowly 120 status_says 'not armed' || fail 'HA is armed with a hung guard'
! status_says 'guard is not running|guard runs on' || fail 'the status does not say that guard hangs'

say 'power cut'
power_off beta
wait_for 400 runs_only mail alpha || fail 'no failover'
finish
