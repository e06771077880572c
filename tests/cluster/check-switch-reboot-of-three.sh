#!/bin/bash
# The only switch of three hosts is down for 90 s, and one port comes up 30 s
# late. Nobody may be fenced.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

links=1
boot alpha beta gamma
vm web alpha
enable_ha

cable down alpha beta gamma
sleep 90
cable up beta gamma
sleep 30
cable up alpha
wait_slowly 300 is_armed || fail 'HA is not armed'
nobody_fenced || unsafe 'a host was fenced'
runs_only web alpha || fail 'web does not run on alpha alone'
finish
