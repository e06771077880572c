#!/bin/bash
# A UPS daemon calls cluster stop on both hosts at once, first with the switch
# and then without. When the power is back, so are the VMs.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/blackout.sh
. "$rig/lib/blackout.sh"

all_off() { not is_on alpha && not is_on beta; }
last_act() { grep -n " $1" "$R/xen/alpha/acts" | tail -n 1 | cut -d : -f 1; } # TEXT

ups_calls() {
	local host
	for host in alpha beta; do
		on $host xendeck cluster stop --yes --deadline 2m </dev/null &
	done
	must wait_for 200 all_off
}

power_returns() {
	power_on alpha
	power_on beta
	expect_recovery
}

conf_more='vms = ( { match = "db"; start_order = 1; }, { match = "mail"; autostart = "no"; } );'
set_up_pair
printf 'last words' | dd of="$R/alpha/vg0/db" conv=notrunc status=none

ups_calls
[ "$(last_act 'end shutdown web')" -lt "$(last_act 'end shutdown db')" ] || fail 'db did not stop last'
grep -rqa 'last words' "$R/beta/vg0" || fail 'there was no last round'
power_returns

say 'the switch is dead'
cable down alpha beta
ups_calls
cable up alpha beta
power_returns

say 'from the laptop'
must deck cluster stop --yes
must wait_for 100 all_off
must deck cluster start --yes
wait_for 300 vms_are_back || fail 'VMs stay down'
finish
