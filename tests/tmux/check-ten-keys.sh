#!/bin/bash
# Four everyday settings, each in at most ten keys besides the values. The
# letters of a search count as keys.
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=90
export HOME=$work XENDECK_SIM_QUIET=1

pressed=0
press() {
	keys "$@"
	pressed=$((pressed + $#))
}
value() { keys -l "$1"; }
summary_has() { screen | sed -nE 's/^.*(│|\|)(.*)(│|\|) *$/\2/p' | tr -s ' \n' ' ' | grep -q "$1"; }
confirm() { # TEXT of the preview
	until_true summary_has "$1" || fail "not in the summary: $1"
	press Enter
	wait_for 'y confirms'
	press y
	wait_gone 'y confirms'
	wait_for_jobs
	[ $pressed -le 10 ] || fail "it took $pressed keys"
	pressed=0
}
leave() { # TEXT of the screen
	wait_for "$1"
	keys Escape
	wait_for 'STATE +CPU'
}

start 80 24
run "$xendeck --demo"
wait_for 'hosts 6/6'
keys :web1 Enter

press '$'
wait_for 'm Mail'
wait_for 'd Remove'
press m
wait_for 'Send alarms'
value ops@example.net
for text in 127.0.0.1 xen s3cret; do
	press Tab
	value $text
done
wait_for 'Password +\*{6}'
confirm 'Mail every alarm to ops@example.net'
wait_for 'KIND +NAME'
leave 'mail to ops@example.net, through 127.0.0.1:587'

press B
wait_for 'n New check'
press n
wait_for 'Add a service check'
value web1
press Tab
value 443
confirm 'port 443 is open'
leave 'web1 +tcp-443 +ok'

press x a u t o Enter
wait_for 'Start and placement'
press Right
confirm 'Guard starts web1 at boot'
keys ':open web1' Enter PageDown
leave 'Autostart +by guard'

press x a p a r t Enter
wait_for '^>Apart from'
value db1
confirm 'web1 and db1 both run on adler'
keys ':open web1' Enter PageDown
leave 'Kept apart +web1 db1'
quit_after_jobs q
