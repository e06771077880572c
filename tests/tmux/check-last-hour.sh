#!/bin/bash
# The graphs of a cluster and of a VM open with guard's last hour.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"

XENDECK_CLOCK+=' speed=1'
start 120 40
run "$xendeck --demo"
wait_for 'CPU of berlin'
wait_for ' [1-5][0-9]m ago '
keys ':db1' Enter
wait_for 'CPU of db1'
wait_for ' [1-5][0-9]m ago '
keys q
wait_for ended:0
