#!/bin/bash
# A pair has no BMC, but a Shelly and a Tasmota plug. ha enable arms it. It fails over after a hang and
# after a dead power supply, and a split has one winner. With the plug dead too, a mail asks for the confirmation.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"
# shellcheck source=tests/cluster/lib/mail.sh
. "$rig/lib/mail.sh"

declare -A address=([alpha]=$net.201 [beta]=$net.202)
secret='s3cr3t "\&%+'

start_plug() ( # HOST KIND
	export links post_s
	mkdir "$R/$1/plug"
	echo "$secret" >"$R/$1/plug/password"
	wifi add "$1"
	/usr/bin/python3 -B "$project/tests/lib/plug.py" "$2" "$R/$1/plug" "${address[$1]}" 80 "$rig/bin/outlet" "$1" &
)
wifi() { must ip address "$1" "${address[$2]}/24" dev switch0; } # add|del HOST
enable_plugs() { printf '%s\n' plug "${address[alpha]}" "$secret" '' "${address[beta]}" "$secret" | answer 'ha enable --yes'; }
was_asked() { [ -s "$R/$1/plug/requests" ]; } # HOST

switch_on() { # HOST
	must deck fence "$1" on --yes
	must wait_slowly 400 is_armed
	: >$R/fences
}

links=1 bmcs=no cluster_more='fence_check = "20 s"; fence_verified_only = false;'
boot alpha beta
start_plug alpha shelly
start_plug beta tasmota
must wait_for 60 test -s $R/alpha/plug/port -a -s $R/beta/plug/port
vm web alpha

echo '{"PowerOnState": 1}' >$R/beta/plug/settings
enable_plugs && unsafe 'a plug that switches on by itself was accepted'
grep -q 'enter PowerOnState 3' $R/said || fail 'the error does not name the setting'
rm $R/beta/plug/settings
must enable_plugs
await_armed
status_says unverified || fail 'the plugs count as verified'
use_mail

say 'the test of a plug'
must deck shutdown web --yes
must deck fence verify "$peer" --yes
must wait_slowly 400 is_armed
deck health | grep "device of $peer .*has switched its host" || fail 'the plug stays unverified'
must deck start web --on alpha --yes
for host in "${hosts[@]}"; do pass_devices_on "$host"; done # an unverified plug is a problem
must wait_slowly 400 is_calm

say 'the Wi-Fi drops out for a minute'
: >$R/xen/alarms
rm -f "$inbox"/*
wifi del alpha
wifi del beta
sleep 60
wifi add alpha
wifi add beta
rm $R/*/plug/requests
must wait_for 120 was_asked alpha
must wait_for 120 was_asked beta
alarmed 'fence|plug' && fail 'the Wi-Fi has raised an alarm'
expect_mails 0 wifi

say 'somebody sets a timer'
echo '{"switch": {"auto_on": true}}' >$R/alpha/plug/settings
wait_slowly 120 status_says 'not armed.*auto_on' || fail 'the regular check misses the timer'
rm $R/alpha/plug/settings
must wait_slowly 200 is_armed

say 'alpha hangs'
cable down alpha
freeze alpha
must wait_for 300 runs web beta
is_on alpha && unsafe 'web has started while alpha has power'
cable up alpha
switch_on alpha

say 'the power supply of beta dies'
touch $R/beta/supply-dead
power_off beta
must wait_for 300 runs_only web alpha
[ -e $R/beta/plug/off-1 ] || unsafe 'web has started while the plug of beta is on'
rm $R/beta/supply-dead
switch_on beta

say 'a split'
split on
one_wins
split off
switch_on "$loser"

say "$winner and its plug lose their mains"
rm -f "$inbox"/*
wifi del "$winner"
power_off "$winner"
wait_for 600 mailed "failover $winner --confirm-down $winner" || fail 'no mail asks for the confirmation'
runs web && unsafe 'web has started without a fence or a confirmation'
must deck failover "$winner" --confirm-down "$winner" --yes
wait_for 200 runs_only web "$loser" || fail 'web stays down'

on "$loser" journalctl | grep s3cr3t && fail 'the password is in the system log'
on "$loser" grep -rl s3cr3t /var/lib/xendeck /var/lib/pacemaker /var/log && fail 'the password is in a record'
finish
