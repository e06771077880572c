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
quit_after_jobs q
[ "$(domains alpha)" = 'web -b----,' ] && [ ! -s "$work/alpha/acts" ] || fail 'the real host has changed'
