#!/bin/bash
# A VM from an ISO takes few keys, and one from a template can be logged in to.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=90
export HOME=$work XENDECK_SIM_QUIET=1
mkdir "$work/.ssh"
ssh-keygen -q -t ed25519 -N '' -f "$work/.ssh/id_ed25519"

count=0
press() { # REGEX KEY...: the screen then shows that
	count=$((count + $# - 1))
	keys "${@:2}"
	wait_for "$1"
}

start 80 24
run "$xendeck --demo"
wait_for_demo
press '>Name' A
keys shop
press 'debian-13-netinst.iso +754M, ISO' Tab
press '>Source +debian-13' Right
press 'y confirms' Enter
press 'Install shop: V opens its screen, c its console' y
wait_for '^> +shop +running'
[ $count -le 15 ] || fail "it took $count keys"

press 'the settings are saved' ':network add dmz --subnet 192.0.2.0/24 --gateway 192.0.2.1 --range 192.0.2.100-192.0.2.199 --yes' Enter
press 'KIND +NAME' ':settings' Enter
press 'dmz +192.0.2.0/24' PageDown PageDown
press 'STATE +CPU' Escape
press 'SSH key +~/.ssh/id_ed25519.pub' A
press 'Network +dmz' mart Tab Tab Tab Tab Tab Right
wait_for 'Address +192.0.2.[0-9]+/24'
wait_for 'Gateway +192.0.2.1( |$)'
shows_not 'without an SSH key' || fail 'the key is not used'
press 'without an SSH key' Tab Tab Tab C-u
