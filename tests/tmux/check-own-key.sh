#!/bin/bash
# On the : line too, a new VM gets the user's SSH key.
# tier: all
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
export HOME=$work XENDECK_SIM_QUIET=1
mkdir -p ~/.ssh
echo 'ssh-ed25519 AAAA reader' >~/.ssh/id_ed25519.pub

start 120 60
keys "$xendeck --demo" Enter
wait_for 'hosts 6/6'
keys ':create -t debian12 --on adler new --dry-run' Enter
wait_for 'with your key id_ed25519.pub'
