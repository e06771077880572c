# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: two stock hosts with thin pools look after each other. Each
# case begins and ends with the guest on alpha; CASES='power split' runs only those.
guests=check-local disk=/dev/vgl/local address=10.77.0.141
cleanup() {
	kill "${bmcs[@]}"
	isolate off
	unset XENDECK_LAB_MEM XENDECK_LAB_DOM0
	stock_done
	rm -rf "$tmp"
}

isolate() { for h in alpha beta; do in_lan bridge link set dev $h isolated "$1"; done; }

prepare() { # HOST
	lasting_group "$1" vgl
	on "$1" lvcreate -qq -T -L 400M vgl/pool
	stock_for_ha "$1"
}

case_power() {
	loses_power alpha beta
	check "alpha returns" is_back alpha beta
	moves_to alpha
	moves_to beta
	replicate
	lab power beta off
	check "guard is killed in the middle of the failover" on alpha \
	    'timeout 400 journalctl -f -n 0 -u xendeck-ha-guard | { grep -q "begin: fail over" && sleep 15 && ! xl domid check-local &&
		systemctl kill --kill-whom=main -s KILL xendeck-ha-guard && pkill -P $$ timeout; }'
	restarts_on alpha
	check "beta returns" is_back beta alpha
}

# It comes before case_split, which gives the guest autostart.
case_blackout() {
	replicated=$(eventually 120 seen)
	check "the guest has written records" test "${replicated:-0}" -gt 0
	for h in beta alpha; do lab power $h off; done
	check "both hosts lose power, and boot again" lab up alpha beta
	check "the guest returns with no command" eventually 900 spaced guest_runs alpha "$guests"
	check "with every record that it had acknowledged" has_records alpha "$disk" "$replicated"
	check "only there" on beta "xl list && ! xl domid $guests"
	check "and writes on" writer_resume alpha "$guests" "$address"
	check "without a gap" records_whole "$address" alpha "$disk"
	check "and is protected again" is_protected alpha
}

case_update() {
	alpha=$(boot_id alpha) beta=$(boot_id beta)
	check "an update begins on alpha" ends 0 'beta updates it next' on alpha "xendeck update --with-disks --run 'f=/var/updated; touch \$f' --yes"
	eventually 1200 spaced not on beta systemctl -q is-active xendeck-update
	check "and ends on beta" says 'Updated alpha' on beta journalctl -u xendeck-update
	for h in alpha beta; do
		check "$h has rebooted" has_rebooted $h "${!h}"
		check "after the command" on $h test -e /var/updated
	done
	check "the guest's counter never began again" records_whole $address alpha $disk
	check "HA is armed again" is_protected alpha
}

case_split() {
	replicate
	on alpha 'ip rule add to 10.77.0.254 ipproto 1 blackhole'
	isolate on
	check "the link is cut, and the host without its gateway loses" soon power_is alpha off
	restarts_on beta
	print_failover beta
	isolate off
	boots_alone alpha beta
	moves_to alpha
}

export XENDECK_LAB_MEM=1536 XENDECK_LAB_DOM0=1024
stock_ready
xendeck_ready
prepare alpha &
preparing=$!
prepare beta
wait "$preparing"
bmcs_ready ''
pair_settings
pair_package
on alpha 'lvcreate -qq -V 32M -T vgl/pool -n local'
on beta 'systemctl start corosync' # as Debian does at installation
check "a guest writes to a local disk" writer_start alpha check-local $address pvh $disk
on alpha sync # its definition must survive a power cut

check "HA is enabled, with a warning" ends 0 'could not restart elsewhere: check-local' xd ha enable --yes
# Check 62 runs the test itself, which boots each host.
check "the fence device of beta counts as verified" on alpha xendeck ha-node tested beta right
check "and that of alpha" on beta xendeck ha-node tested alpha right
check "the guest gets a replica" ends 0 . xd protect '*' --replica auto --every 10m --max-loss 2h --yes
check "and is protected" is_protected alpha

for name in ${CASES:-power blackout update split}; do "case_$name"; done

check "HA is disabled" ends 0 . xd ha disable --replace-settings --yes
for h in alpha beta; do check "$h runs no stack" not on $h 'pgrep corosync || pgrep pacemaker'; done
check "and the guest runs on" guest_runs alpha check-local
print_xl_create alpha
