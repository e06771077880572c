#!/bin/bash
# A VM whose host is dead, removed or reinstalled stays in sight, and the printed commands bring it back.
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

pci() { printf 'pci = [ "0000:03:00.0" ]\nxendeck_pci_host = "alpha"\n' >>"$tmp/alpha/etc/db.cfg"; }
reinstall() { rm -rf /dev/alpha/* "$tmp"/alpha/{copies,etc/*,doms/*}; }
is_back() { # DISK
	[ "$(domains beta)" = 'db -b----,' ] || fail "beta runs $(domains beta)"
	says beta/etc/db.cfg "$uuid"
	lacks beta/etc/db.cfg '03:00|pci_host'
	same "/dev/beta/$1" "$tmp/was/good/root"
}
again() {
	round=$1
	rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{copies,etc/*,doms/*} "$XDG_STATE_HOME"
	cp "$tmp"/was/good/* /dev/alpha
	cp "$tmp/db.cfg" "$tmp/alpha/etc"
	cp -a "$tmp/journal" "$XDG_STATE_HOME"
	runs alpha db
}
kill_alpha() {
	stop_all alpha
	deck 1 no-alpha failover alpha --confirm-down alpha --yes
}

without alpha
pci
uuid=$(grep uuid "$tmp/alpha/etc/db.cfg")
cp "$tmp/alpha/etc/db.cfg" "$tmp"
scribble /dev/alpha/root 0 16
keep_state alpha good
deck 0 c backup create db
store_reports
cp -a "$XDG_STATE_HOME" "$tmp/journal"

round='a dead host, and a backup'
deck 4 no-alpha backup restore db --on beta --yes
says err 'make sure that alpha is off. Run xendeck failover alpha --confirm-down alpha$'
kill_alpha
says err 'db is lost. Backup, .* old; make sure that alpha is off: xendeck backup restore db --start --confirm-down alpha$'
deck 4 no-alpha backup restore db --start --confirm-down alpha --yes
says err 'PCI device of alpha.*--without-missing'
deck 4 no-alpha backup restore db --start --without-missing --yes
says err 'add --confirm-down alpha'
deck 0 no-alpha backup restore db --start --confirm-down alpha --without-missing --yes
is_back db-xvda
stop_all beta
lose_journal
deck 4 c start db --on alpha --yes
says err 'outdated'
exhaustive || exit 0

again 'restore --all'
deck 1 no-alpha backup restore --all --yes
says err 'db is not restored.*xendeck failover alpha'
kill_alpha
deck 6 no-alpha alarms
says out 'vm-lost .*xendeck backup restore db'
deck 5 no-alpha list
says out '^db  *alpha  *lost'
deck 0 no-alpha host remove alpha --dry-run
deck 0 no-alpha backup restore --all --start --confirm-down alpha --without-missing --yes
is_back db-xvda
deck 6 no-alpha alarms
lacks out vm-lost

again 'the host is removed, and returns after the restore'
kill_alpha
cp "$tmp"/{no-alpha,removed}.conf
deck 0 removed host remove alpha --yes
deck 0 removed backup restore db --start --without-missing --yes
is_back db-xvda
stop_all beta
lose_journal
deck 4 c start db --on alpha --yes
says err 'outdated'

again 'it is given up'
kill_alpha
deck 0 no-alpha delete db --yes
deck 6 no-alpha alarms
lacks out vm-lost
deck 0 no-alpha backup restore --all --yes
says err 'Skip db: it was deleted'
deck 0 no-alpha host remove alpha --dry-run
deck 4 c start db --yes
says err 'outdated'

again 'it is lost, and the store lists it as deleted'
kill_alpha
deck 1 no-alpha backup restore --all --yes
says err 'db is not restored.*xendeck backup restore db'

again 'the backup is of an earlier VM'
lose_journal # with its cache of the catalog, which lacks that deletion
deck 0 c backup create db
stop_all alpha
sed -i "s/^uuid.*/uuid = \"$(</proc/sys/kernel/random/uuid)\"/" "$tmp/alpha/etc/db.cfg"
runs alpha db
lose_journal
store_reports
kill_alpha
deck 1 no-alpha backup restore --all --yes
says err 'db is not restored: its backup may be of a deleted VM'

again 'a dead host, and a replica'
deck 0 c replicate db --to beta
deck 4 no-alpha replica choose db --on beta --yes
kill_alpha
says err 'db is lost. Replica, .* old; make sure that alpha is off: xendeck replica choose db --on beta --start --confirm-down alpha. Backup'
deck 4 no-alpha delete db --yes
deck 0 no-alpha replica choose db --on beta --start --confirm-down alpha --without-missing --yes
is_back root

again 'a replica on a host that is not prepared for its VLAN'
mkdir -p "$tmp"/{alpha,beta}/root/sys/class/net/xenbr0/bridge
own_links
echo 'vif = [ "bridge=xenbr0.10,script=vif-xendeck-vlan,backend=0" ]' >>"$tmp/alpha/etc/db.cfg"
deck 0 c replicate db --to beta
kill_alpha
deck 0 no-alpha replica choose db --on beta --start --confirm-down alpha --without-missing --dry-run
says out 'install the hotplug script for VLANs'
rm "$tmp/alpha/bin/sh"

again 'the backup in place of the replica'
scribble /dev/alpha/root 0 16
keep_state alpha newer
deck 0 c replicate db --to beta
kill_alpha
deck 0 no-alpha replica choose db --on beta --yes
deck 0 no-alpha set db --remove-pci 03:00.0 --yes
deck 0 no-alpha backup restore db --start --confirm-down alpha --yes
is_back root
same /dev/beta/deleted.db-replaced.*Z..root "$tmp/was/newer/root"

again 'an old replica, and a newer backup'
deck 0 c replicate db --to beta
scribble /dev/alpha/root 0 16
keep_state alpha newest
deck 0 c backup create db
kill_alpha
says err 'replica choose db --on beta, then xendeck backup restore db --stop --start --confirm-down alpha'
deck 0 no-alpha replica choose db --on beta --yes
says err 'db stays stopped until you restore or start it'
deck 0 no-alpha set db --remove-pci 03:00.0 --yes
deck 0 no-alpha backup restore db --stop --start --confirm-down alpha --yes
same /dev/beta/root "$tmp/was/newest/root"

again 'a reinstalled host, and a newer replica'
deck 0 c replicate db --to beta
reinstall
deck 6 c alarms
says out 'vm-lost .*Replica.*xendeck replica choose db --on beta --start. Backup'
deck 1 c backup restore --all --start --yes
says err 'db is not restored: the replica of db is newer'
deck 4 c backup restore db --yes
deck 0 c replica choose db --on beta --start --without-missing --yes
is_back root

again 'a reinstalled host, and a failed test'
echo 'no bootable kernel' | tee "$tmp"/{alpha,beta}/fail.create >/dev/null
deck 1 c backup test db
deck 0 c backup restore db --stop --dry-run
says err 'has failed its restore test'
reinstall
deck 0 c list
says out '^db  *alpha  *lost'
deck 6 c alarms
says out 'vm-lost .*last test FAILED'
deck 0 c protection
says out '^db  *no .*it is lost'
deck 0 c backup restore --all --dry-run
says err 'has failed its restore test'
deck 0 c delete db --yes
deck 0 c alarms

again 'a deletion that was taken back'
rm "$tmp"/{alpha,beta}/fail.create
stop_all alpha
deck 0 c delete db --yes
deck 0 c undelete db
deck 0 c delete db --yes
deck 0 c backup restore --all --dry-run
says err 'Skip db: it was deleted'
deck 0 c undelete db
reinstall
deck 0 c backup restore --all --dry-run
says err 'Restore db'

again 'a CD and a network of the old host'
deck 0 c network add public --type routed --subnet 198.51.100.8/29 --gateway 192.0.2.2 --only-on alpha
sed -i "/^disk/s# \]#, '$tmp/gone.iso,raw,xvdc,ro,devtype=cdrom' ]#" "$tmp/alpha/etc/db.cfg"
echo "vif = [ 'bridge=gone0', 'script=vif-route,ip=198.51.100.9' ]" >>"$tmp/alpha/etc/db.cfg"
stop_all alpha
deck 0 c backup create db
reinstall
deck 4 c backup restore db --on beta --start --yes
says err '198.51.100.9.*--without-missing'
deck 0 c backup restore db --on beta --start --without-missing --yes
is_back db-xvda
lacks beta/etc/db.cfg 'gone.iso|gone0|vif-route'
exit $bad
