#!/bin/bash
# The laptop's console and wall are open while guard fails a host over. Both show the
# result, and the console has guard's job.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

session_shows() { screen capture-pane -pt "$1:" | grep -E -- "$2"; } # NAME REGEX

await() { # NAME REGEX
	wait_for 200 session_shows "$@" || fail "the $1 lacks '$2': $(screen capture-pane -pt "$1:")"
}

open_screen() { # NAME COMMAND
	screen new -ds "$1" -x 110 -y 30 nsenter --all --target "$(init_of laptop)" "${confined[@]}" \
	    env HOME=/root TERM=xterm LANG=C.UTF-8 script -qc "$2" /dev/null
	await "$1" 'hosts 2/2'
}

boot alpha beta
install --strip "$RIG_PROGRAM-watch" "$R/laptop/root/usr/local/bin/xendeck-watch"
enable_ha
vm web "$peer"
open_screen console xendeck
open_screen wall 'xendeck watch'
await console 'web +running'
await console 'HA armed'

power_off "$peer"
await console "✓ (done +)?web +restarted on $guard"
await console "Next: repair $peer"
screen capture-pane -pt console:
screen send-keys -t console: J
await console "done +fail over $peer"
screen send-keys -t console: / 'fail over' Enter # later events may stand above the job
await console "> .*done +fail over $peer"
screen send-keys -t console: Enter
await console '1 of 1 VM'
screen capture-pane -pt console:
await wall "${peer^^} DOWN: 1 VM restarted"
screen capture-pane -pt wall:
screen kill-server
finish
