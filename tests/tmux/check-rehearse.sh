#!/bin/bash
# A rehearsal shows the VMs of the real hosts, and changes nothing there.
# shellcheck source=tests/tmux/dom0.sh
. "$(dirname "$0")/dom0.sh"

world alpha
guest alpha web
runs alpha web
serve alpha
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha) ); } );" >"$work/c.conf"
start 80 24
run "$xendeck -c $work/c.conf rehearse"
wait_for 'web +running'
keys ':pause web --yes' Enter
wait_for 'web +paused'
keys q
wait_for 'ended:0|Jobs are in progress'
shows 'ended:0' || keys Down Enter # wait for them
wait_for 'ended:0'
[ "$(domains alpha)" = 'web -b----,' ] && [ ! -s "$work/alpha/acts" ] || fail 'the real host has changed'
