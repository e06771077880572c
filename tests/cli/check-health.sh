#!/bin/bash
# Health and DRBD's rules, from output captured in the lab (tests/fixtures/health).
export LOGINS=real # a key is restricted on the way
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
captured=tests/fixtures/health

drbd() { cp "$captured/drbd-$1" "$tmp/alpha/drbdsetup" && cp "$captured/drbd-$2" "$tmp/beta/drbdsetup"; }

for w in alpha beta store; do world $w; done
for tool in drbdsetup dmsetup dmesg zfs; do
	# shellcheck disable=SC2016
	printf '#!/bin/sh\ncat "$FAKE/%s"\n' $tool >"$tmp/alpha/bin/$tool"
	chmod +x "$tmp/alpha/bin/$tool"
done
mkdir -p "$tmp"/root/sys/module/{drbd,dm_multipath}
while IFS=: read -r file value; do
	mkdir -p "$tmp/root${file%/*}"
	echo "$value" >"$tmp/root$file"
done <$captured/sysfs
for pool in tank:DEGRADED good:ONLINE scrubbed:OFFLINE unread:; do
	echo "${pool#*:}" | install -D /dev/stdin "$tmp/root/proc/spl/kstat/zfs/${pool%:*}/state"
done
for file in {lacp,standby}/bonding/ad_aggregator:1 {lacp/bonding/slaves:'p1 p2',standby/bonding/slaves:'p1 p2 p3'} \
    p{1,2,3}/bonding_slave/mii_status:up {p1/bonding_slave/ad_aggregator_id:1,p{2,3}/bonding_slave/ad_aggregator_id:2}; do
	echo "${file#*:}" | install -D /dev/stdin "$tmp/root/sys/class/net/${file%:*}"
done
install -D /dev/null "$tmp/root/etc/default/grub.d/00-xendeck-trial.cfg"
cp $captured/dmsetup "$tmp/store"
printf '%s: 0 8388608 snapshot %s\n' old--vg-snap.a..web--disk '1426064/1679360 5560' vg-snap.b..db Invalid \
    vg-snap.c..db '8000000/8429568 31128' vg-foreign Invalid >>"$tmp/store/dmsetup"
guest alpha web
ln -s /bin/true "$tmp/block-drbd" # a host must have the script, and this machine has no /etc/xen
echo "disk = [ 'script=$tmp/block-drbd,new-drbd-root,raw,xvda,w' ]" >>"$tmp/alpha/etc/web.cfg"
cp "$tmp/alpha/etc/web.cfg" "$tmp/beta/etc"
serve_env=HEALTH_ROOT=$tmp/root serve alpha beta store
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); },
    { name = \"san\"; role = \"storage\"; hosts = ( $(hosts store) ); } );" >"$tmp/c.conf"

drbd resync ok
deck 0 c health
says out 'alpha +drbd new-drbd-root +warning +Primary, UpToDate/Inconsistent, Connected, resync 93 %'
says out 'beta +drbd new-drbd-root +ok +Secondary, UpToDate/UpToDate'
says out 'store +snapshot old-vg/snap.a..web-disk +warning +84 % full.*lvextend'
says out 'store +snapshot vg/snap.b..db +critical +overflowed'
says out 'store +snapshot vg/snap.c..db +ok' # it has room for the whole disk
lacks out foreign
says out 'store +boot +warning .*host add'
rm "$tmp"/root/etc/default/grub.d/*
says out 'store +zfs scrubbed +unknown'
says out 'store +bond lacp +warning +up: p1, outside the LACP group: p2'
says out 'store +bond standby +ok'
in_order 'store +bond b1 +warning +up: d1, down: d2' 'store +drbd +warning +drbdsetup gives no state' \
    'store +iscsi new-san +critical' 'store +multipath mpatha +warning +1 of 2' 'store +raid md0 +critical +1 of 2' \
    'store +thin vg-pool +warning +data 87 %' 'store +zfs good +ok' 'store +zfs tank +critical +DEGRADED' 'store +zfs unread +unknown'

deck 6 c doctor
lacks out '(sudo|autoballoon|trust): .*store'

round='frozen disks'
drbd alone alone
sed -i '1s/suspended:no/suspended:fencing/' "$tmp/alpha/drbdsetup"
sed -i '1s/suspended:no/suspended:no-data,fencing/' "$tmp/beta/drbdsetup"
deck 6 c alarms
says out 'health-critical +alpha: drbd .*frozen.*it is off and run: drbdadm resume-io new-drbd-root'
says out 'health-critical +beta: drbd .*frozen'
lacks out 'beta: .*resume-io'

round='split brain'
drbd standalone alone
sed '/unresolved/q' $captured/dmesg >"$tmp/alpha/dmesg"
deck 6 c alarms
says out 'health-critical +alpha: drbd new-drbd-root: split brain.*--discard-my-data'
says out 'health-warning +store: bond b1'
says out 'health-critical +store: zfs tank'
lacks out 'zfs unread'
cp $captured/dmesg "$tmp/alpha"
deck 6 c alarms
lacks out 'split brain'

round='which side is current'
deck 4 c start web --on beta --yes
says err 'alpha may have newer data'
sed -i 's/ disk:UpToDate/ disk:Outdated/' "$tmp/alpha/drbdsetup"
deck 4 c start web --on alpha --yes
says err 'not UpToDate on alpha'
deck 0 c plan place web
says out 'start web on beta'
echo 'exists -' >"$tmp/alpha/drbdsetup"
deck 4 c start web --on alpha --yes
says err 'not up on alpha'
round='an unfenced side that has booted alone'
drbd alone alone
sed -i 's/written:644/written:0/' "$tmp/alpha/drbdsetup"
echo 'exists -' >"$tmp/beta/drbdsetup"
echo '[   50.518852] drbd new-drbd-root: Starting worker thread (from drbdsetup-84 [312])' >"$tmp/alpha/dmesg"
deck 4 c start web --on alpha --dry-run
says err 'has not been connected since alpha booted'
echo '[   51.000000] drbd new-drbd-root: Handshake successful: Agreed network protocol version 101' >>"$tmp/alpha/dmesg"
deck 0 c start web --on alpha --dry-run
exhaustive || exit 0

round='a new side has lost nothing'
sed -i 's/ disk:UpToDate/ disk:Inconsistent/' "$tmp/alpha/drbdsetup"
deck 0 c health
says out 'alpha +drbd new-drbd-root +critical'
sed -i 's/out-of-sync:0/out-of-sync:73472/' "$tmp/alpha/drbdsetup"
deck 0 c health
says out 'alpha +drbd new-drbd-root +warning'

round='in sync'
drbd ok ok
deck 0 c start web --on alpha --yes
in_order 'prepare the disk' 'web runs on alpha'

round='failover'
lose_alpha() { # ITS-LAST-STATE
	sed -i '1s/^command="false",//' "$tmp/authorized"
	drbd "$1" alone
	deck 0 c ha resume # any job stores the hosts' set-up
	sed -i '1s/^/command="false",/' "$tmp/authorized"
}
# shellcheck disable=SC2317
is_stored() { python3 -c 'import sqlite3, sys; sys.exit(len(sqlite3.connect(sys.argv[1]).execute("SELECT * FROM heard").fetchall()) < 3)' "$tmp/state/xendeck/journal.db"; }
begin -c "$tmp/c.conf" guard
pause=1 until_true 90 is_stored || fail 'guard stores no report'
kill "$pid"
ends 0
lose_alpha alone
deck 1 c failover alpha --confirm-down alpha --yes
says out 'alpha may have newer data'
deck 4 c start web --on beta --confirm-down web --yes
says err 'alpha may have newer data'
lose_alpha ok
deck 0 c failover alpha --confirm-down alpha --yes
says out 'web runs on beta'

round='settings'
for pool in '"iscsi"; location = "192.0.2.9/vg"' '"iscsi"; location = "vg"; initiators = [ "192.0.2.1" ]' \
    '"iscsi"; location = "192.0.2.9/vg"; initiators = [ "ALL" ]' '"drbd"; location = "vg/x"' \
    '"drbd"; location = "a"; }, { type = "drbd"; location = "b"'; do
	echo "$(cat "$tmp/c.conf") pools = ( { type = $pool; } );" >"$tmp/bad.conf"
	deck 3 bad config check
	says err 'pool'
done
exit $bad
