#!/bin/bash
# In the console, neither --yes nor the usual word accepts a risk.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

command_line() { keys -l ":$1" && keys Enter; }

start 80 24
run "$xendeck --demo"
wait_for 'hosts 6/6'
command_line 'volume snapshot scratch old --yes'
wait_for 'created /dev/vgs/snap.old..scratch'

command_line 'volume rollback scratch old --yes'
wait_for 'Risk: the present content of /dev/vgs/scratch'
wait_for 'Type "overwrite scratch" to accept the risk'
keys scratch Enter
wait_for 'That is not "overwrite scratch"'
keys C-u 'overwrite scratch' Enter
wait_for 'rolled .*scratch'
