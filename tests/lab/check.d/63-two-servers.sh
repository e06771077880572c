# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: two stock hosts with thin pools look after each other. After
# `ha enable`, xendeck here only passes commands on.
guests=check-local
cleanup() {
	kill "${bmcs[@]}"
	isolate off
	unset XENDECK_LAB_MEM XENDECK_LAB_DOM0
	stock_done
	rm -rf "$tmp"
}

disk=/dev/vgl/local address=10.77.0.141

# Each question takes seconds from the hosts' one CPU.
spaced() { "$@" || { sleep 10 && false; }; }
soon() { eventually 420 spaced "$@"; }
status_says() { soon says "$1" xd ha status; }
is_protected() { status_says "$1 fails: check-local .*would restart"; }
runs_guard() { on "$1" systemctl -q is-active xendeck-ha-guard; }
guard_log() { on "$1" journalctl -b -o cat -u xendeck-ha-guard; }
migrate_to() { soon ends 0 . xd migrate check-local --to "$1" --with-disks --yes; }
isolate() { for h in alpha beta; do in_lan bridge link set dev $h isolated "$1"; done; }
is_back() { lab up "$1" && is_protected "$2"; } # HOST GUEST'S-HOST

prepare() { # HOST
	lasting_group "$1" vgl
	on "$1" 'lvcreate -qq -T -L 400M vgl/pool
	    sed -i "s/^XENDOMAINS_SAVE=.*/XENDOMAINS_SAVE=/" /etc/default/xendomains
	    echo "  gateway 10.77.0.254" >>/etc/network/interfaces.d/xenbr0; ip route add default via 10.77.0.254
	    printf "#!/bin/sh\nenv >>/var/alarms\n" >/usr/local/bin/alarm; chmod +x /usr/local/bin/alarm
	    systemctl -q unmask corosync pacemaker; sync'
}

# Sets $replicated to a record that the replica has.
replicate() {
	replicated=$(eventually 120 seen)
	check "its replica is updated" soon ends 0 'sent .* to the replica' xd replicate check-local
}

restarts_on() { # HOST
	check "it restarts on $1" soon guest_runs "$1" check-local
	check "with every record up to the replica's time" has_records "$1" $disk "$replicated"
	echo "$replicated" >"$tmp/seen-$address"
	check "and writes on" writer_resume "$1" check-local $address
}

export XENDECK_LAB_MEM=1536 XENDECK_LAB_DOM0=1024
stock_ready
xendeck_ready
prepare alpha &
preparing=$!
prepare beta
wait "$preparing"
bmcs_ready 'fence_delay = "20 s"; max_downtime = "120 s";'
echo 'refresh = "5 s"; stale = "60 s"; actions = ( { type = "script"; command = "/usr/local/bin/alarm"; alarms = [ "ha-*" ]; } );' >>"$conf"
on alpha 'lvcreate -qq -V 32M -T vgl/pool -n local'
on beta 'systemctl start corosync' # as Debian does at installation
check "a guest writes to a local disk" writer_start alpha check-local $address pvh $disk

check "HA is enabled, with a warning" ends 0 'could not restart elsewhere: check-local' xd ha enable --yes
check "the guest gets a replica" ends 0 . xd protect '*' --replica auto --every 10m --max-loss 2h --yes
check "and is protected" is_protected alpha

check "guard runs beside it" runs_guard alpha
replicate
lab power alpha off
restarts_on beta
check "Pacemaker has fenced alpha" says 'alpha.*success' on beta stonith_admin --history alpha
check "alpha returns" is_back alpha beta
check "the guest fails back live" migrate_to alpha
check "without a gap" records_whole $address alpha $disk

check "it joins guard on beta" migrate_to beta
check "and is protected" is_protected beta
replicate
lab power beta off
check "guard is killed in the middle of the failover" on alpha \
    'timeout 400 journalctl -f -n 0 -u xendeck-ha-guard | { grep -q "begin: fail over" && sleep 15 && ! xl domid check-local &&
	systemctl kill --kill-whom=main -s KILL xendeck-ha-guard && pkill -P $$ timeout; }'
restarts_on alpha
check "beta returns" is_back beta alpha

alpha=$(boot_id alpha) beta=$(boot_id beta)
check "an update begins on alpha" ends 0 'beta updates it next' on alpha "xendeck update --with-disks --run 'f=/var/updated; touch \$f' --yes"
check "and ends on beta" eventually 1200 spaced says 'Updated alpha|Failed with' on beta journalctl -u xendeck-update
for h in alpha beta; do
	check "$h has rebooted" has_rebooted $h "${!h}"
	check "after the command" on $h test -e /var/updated
done
check "the guest's counter never began again" records_whole $address alpha $disk

check "HA is armed again" is_protected alpha
replicate
on alpha 'ip rule add to 10.77.0.254 ipproto 1 blackhole'
isolate on
check "the link is cut, and the host without its gateway loses" soon power_is alpha off
restarts_on beta
isolate off

lab power beta off
lab up alpha
check "beta dies too, and alpha boots alone" status_says 'failover beta --confirm-down beta'
check "it raises an alarm" soon says 'guard is not running' on alpha cat /var/alarms
check "and starts no guard" not runs_guard alpha
check "nor the guest" not guest_runs alpha check-local
check "an operator confirms that beta is down" says 'confirmed down' xd failover beta --confirm-down beta --yes
check "guard starts then" soon runs_guard alpha
check "and is to start the guest" ends 0 . xd config set vm.check-local.autostart yes --yes
check "but not from the old disks" soon says 'may have a newer copy' guard_log alpha
lab up beta
check "beta returns, and the guest runs there alone" soon only_on beta alpha check-local

check "HA is disabled" ends 0 . xd ha disable --yes
for h in alpha beta; do check "$h runs no stack" not on $h 'pgrep corosync || pgrep pacemaker'; done
check "and the guest runs on" guest_runs beta check-local
