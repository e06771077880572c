#!/bin/bash
# Other VMs and volumes want the names that a replica needs, and a VM gets a second
# copy without a failover.
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

without alpha
without beta
truncate -s 1M "$tmp/image"
cp "$tmp/alpha/etc/db.cfg" "$tmp/db.cfg"
create() { deck "$1" c create "$2" --on "$3" --image "$tmp/image" --setup none --type hvm --no-start --yes; } # CODE VM HOST
again() {
	round=$1
	rm -rf "$XDG_STATE_HOME" /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{copies,etc/*,doms/*}
	cp "$tmp/db.cfg" "$tmp/alpha/etc"
	truncate -s 1M /dev/alpha/{root,data}
	scribble /dev/alpha/root 0 16
	keep_state alpha good
}

again "a new VM takes a renamed one's file"
echo "vncpasswd = 'secret'" >>"$tmp/alpha/etc/db.cfg"
deck 0 c replicate db --to beta
deck 4 c volume create data 1M --on beta --yes
says err 'the replica /dev/beta/replica.db..data needs the name /dev/beta/data'
deck 0 c rename db orders --yes
create 0 db beta
deck 0 c replicate orders --dry-run
deck 0 no-alpha start orders --confirm-down orders --yes
says beta/etc/db.cfg '^name = "db"'
says beta/etc/orders.cfg '^name = "orders"'
[ "$(stat -c %a "$tmp/beta/etc/orders.cfg")" = 600 ] || fail 'all users can read its password'

again 'only the replica of a VM without a UUID is left'
sed -i /^uuid/d "$tmp/alpha/etc/db.cfg"
deck 0 c replicate db --to beta
rm "$tmp/alpha/etc/db.cfg" /dev/alpha/*
create 4 db alpha
says err 'beta has the replica of an earlier VM called db'
guest alpha web
deck 4 c rename web db --yes
deck 0 c purge db --yes
deck 0 c rename web db --yes

again 'the pool is lost, and the record is not'
deck 0 c replicate db --to beta
rm /dev/alpha/*
for disks in missing empty; do
	[ $disks = missing ] || truncate -s 1M /dev/alpha/{root,data}
	deck 4 c replicate db
	says err 'is not the volume that was replicated.*replica choose db --on HOST'
done
deck 0 c replica choose db --on beta --yes
same /dev/beta/root "$tmp/was/good/root"

round='the other copy knows that it was not chosen'
lose_journal
deck 5 no-beta backup create db --dry-run
deck 4 no-beta start db --on alpha --confirm-down db --yes
says err 'the disks of db on alpha are outdated'
deck 0 c replicate db
same /dev/alpha/replica.db..root "$tmp/was/good/root"

again 'a lost VM is restored, and then its host returns'
deck 0 c backup create db
lose_journal
deck 0 no-alpha backup restore db --on beta --yes
lose_journal
deck 4 c start db --on alpha --yes
says err 'replica choose db --on HOST'
deck 0 c replica choose db --on beta --yes
deck 4 c start db --on alpha --yes
deck 0 c start db --yes
says out 'runs on beta'

again 'a saved VM is renamed'
runs alpha db
deck 0 c save db --yes
deck 0 c rename db orders --yes
deck 4 c restore orders --yes
says err 'xendeck rename orders db'
deck 0 c rename orders db --yes
deck 0 c restore db --stale --yes

again 'a host has missed a new shared disk, and the journal is lost'
truncate -s 1M "$tmp"/{root,data}
sed -i "s#/dev/alpha/#$tmp/#g" "$tmp/alpha/etc/db.cfg"
cp "$tmp"/{alpha,beta}/etc/db.cfg
sed -i "s#, '$tmp/data[^']*'##" "$tmp/alpha/etc/db.cfg"
sed "s#migration = #shared_paths = [ \"$tmp/*\" ]; &#" "$tmp/c.conf" >"$tmp/shared.conf"
deck 4 shared start db --on alpha --yes
says err 'lacks a disk.*xendeck def copy db --from beta --to alpha'
deck 0 shared start db --on beta --yes
deck 4 shared move db --to alpha --yes
says err 'lacks a disk'

again "the purge of a move spares what a restore has set aside"
truncate -s 1M /dev/beta/{deleted.db-moved,replaced.1}..root
deck 0 c purge db-moved --yes
has_volumes beta replaced.1..root
exit $bad
