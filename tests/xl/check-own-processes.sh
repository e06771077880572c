#!/bin/bash
# Mock hosts share this machine's processes with each other, and with other checks.
# An xl that will make a VM again counts only on the host where it runs.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
need root # nobody else is told of xl's monitors

monitor_on() { # HOST-FOLDER
	FAKE=$1 "$tmp/xl" 600 >"$tmp/xl-lonely.log" &
	monitor=$!
	until_true 60 grep -qx xl "/proc/$monitor/comm" || fail 'no monitor'
}
at_end() {
	kill "$monitor"
	unserve
}
cp /bin/sleep "$tmp/xl"
guest alpha lonely

monitor_on "$tmp/beta"
deck 4 c start lonely --yes
says err 'lonely reboots on beta'
kill "$monitor"

monitor_on "$tmp/another-check/beta"
deck 0 c start lonely --yes
guests=$(domains alpha)
[[ $guests == *lonely* ]] || fail "alpha runs $guests"
