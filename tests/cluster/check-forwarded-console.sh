#!/bin/bash
# The laptop's console offers the admin's key, follows guard to another host, and
# outlives that host and an outage of its own network. It can act after each.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

await() { wait_for "$1" shows "$2" || fail "the screen lacks '$2': $(screen capture-pane -p)"; } # SECONDS REGEX
has_console() { on "$1" pgrep -xf xendeck; }                                                   # HOST
has_done() { grep -s " end $1 " "$R"/xen/*/acts; }                                             # XL-COMMAND

acts() { # COMMAND
	await 100 'web +(running|paused)'
	screen send-keys ":$1 web" Enter
	wait_for 5 has_done "$1" || screen send-keys y
	wait_for 60 has_done "$1" || fail "the console cannot $1: $(screen capture-pane -p)"
}

boot alpha beta
enable_ha
vm web "$guard"
must on laptop ssh-keygen -q -t ecdsa -N '' -f .ssh/id_ecdsa
must on laptop rm -f .ssh/id_ed25519.pub
screen new -d -x 110 -y 30 nsenter --all --target "$(init_of laptop)" "${confined[@]}" \
    env HOME=/root TERM=xterm LANG=C.UTF-8 script -qc xendeck /dev/null
await 100 'hosts 2/2'

say 'a form'
screen send-keys ':import' Enter
await 30 'SSH key'
screen send-keys './disk.img' Tab 'new'
await 30 "disk.img is not on $guard"
for field in Memory vCPUs Disk Network Address Gateway 'SSH key'; do
	screen send-keys Tab
	await 30 "^>$field"
done
await 30 'id_ecdsa.pub'
! shows 'id_ed25519|authorized_keys' || fail "it offers the keys of $guard"
screen capture-pane -p
screen send-keys Escape
must wait_for 10 not shows 'SSH key'

say 'guard moves'
must on "$peer" crm_resource --move --resource xd-.guard --node "$peer"
must wait_for 120 has_guard "$peer"
must on "$peer" crm_resource --clear --resource xd-.guard
must find_guard
wait_for 60 has_console "$guard" || fail 'the console stays behind'
await 100 'HA armed'
acts pause

say 'power cut'
power_off "$guard"
await 30 "Lost $guard"
say 'the console shows the loss'
await 200 'hosts 1/2'
! shows 'HA armed' || has_guard "$peer" || fail 'it shows the promise of a dead guard'
must wait_for 200 has_guard "$peer"
acts unpause

say 'no host answers'
cable down "$peer"
await 90 'Still trying'
cable up "$peer"
await 100 'hosts 1/2'
cable down "$peer"
await 30 'Ctrl-C quits'
screen send-keys C-c
wait_for 30 not screen has-session || fail 'Ctrl-C does not quit'
finish
