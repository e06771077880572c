#!/bin/bash
# A pair has BMCs with Redfish and factory certificates, for the real fence_redfish. ha enable
# names the cause at its first try, and arms the pair at its second. Guard's host then hangs.
# shellcheck source=tests/cluster/rig.sh disable=SC2317
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/members.sh
. "$rig/lib/members.sh"

[ -e "$RIG_IMAGE/usr/sbin/fence_redfish" ] || skip 'needs the image of Debian 12'

start_redfish() ( # HOST
	export links post_s
	/usr/bin/python3 -B "$project/tests/lib/redfish.py" "$R/$1/redfish" "$gateway" "$rig/bin/chassis" "$1" 2>"$R/$1/redfish.log" &
)

enable_with() { # ACCEPTS-CERTIFICATE
	local host
	answer 'ha enable --yes' < <(for host in alpha beta; do
		printf '%s\n' redfish "$gateway" admin "ipport=$(<"$R/$host/redfish/port")" "$1" right-one
	done)
}

has_switched() { deck health | grep "device of $1 .*has switched its host"; } # HOST

bmcs=no
boot alpha beta
for host in alpha beta; do
	start_redfish $host
	must wait_for 60 test -s $R/$host/redfish/port
done
vm db alpha thin
must cp $R/alpha/vg0/db $R/db.expected

enable_with no && fail 'a certificate was accepted without consent'
grep -q 'certificate is not trusted.*ssl_insecure=1' $R/said || fail 'the error does not name the certificate'
must enable_with yes
await_armed
protect db
must has_guard alpha

say 'alpha hangs'
cable down alpha
freeze alpha
must wait_for 300 runs db beta
is_on alpha && unsafe 'db has started while alpha has power'
cmp $R/db.expected $R/beta/vg0/db || unsafe 'db has lost data'
on beta journalctl -t xendeck-fence -o cat | tee $R/log
for decision in 'waiting for it to rejoin' 'cutting its power' 'is verified off'; do
	grep -q "^alpha .*$decision" $R/log || fail "the agent has not logged: $decision"
done

cable up alpha
must deck fence alpha on --yes
wait_slowly 400 is_armed || fail 'HA is not armed after alpha has returned'
wait_slowly 120 has_switched alpha || fail 'the fence does not count as a test of the device'
runs_only db beta || unsafe 'db does not run on beta alone'
finish
