#!/bin/bash
# Menus, forms and dialogs lead a newcomer to the next step.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=90
export HOME=$work XENDECK_SIM_QUIET=1

leave() { keys Escape && wait_gone "$1"; }

start 80 24
run "$xendeck --demo=pair"
wait_for 'hosts 2/2'
keys Home x notify Enter
wait_for 'Send alarms'
leave 'Send alarms'

keys :web1 Enter x vnc
wait_for '> . Open the screen with VNC'
wait_for 'Enter says why'
keys Enter
wait_for 'no VNC server: with .edit web1'

keys x 'checks add' Enter
wait_for 'one of "TCP port", "HTTP'
wait_for 'path", "Service" and "Ping"'
