#!/bin/bash
# A reboot names the pending changes, and applies them on request.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=90
export HOME=$work XENDECK_SIM_QUIET=1

start 80 24
keys "$xendeck --demo" Enter
wait_for_demo
keys ':set web3 --memory 8G --yes' Enter
wait_for 'Changed web3 .*needs reboot --cold'
keys :web3 Enter R
wait_for 'Pending for web3: memory'
wait_for 'F4 applies the pending'
wait_for 'F4 Cold'
keys F4
wait_for 'starts it with its pending'
wait_for 'Type web3 to confirm'
keys web3 Enter
wait_for 'web3 +running .* 8\.0G'
