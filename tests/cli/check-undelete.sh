#!/bin/bash
# A deleted VM comes back from its newest point, and only purge destroys one.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
disk_on() { grep -o "/dev/$1/[^,]*,raw,xvda" "$tmp/$1/etc/db.cfg" | cut -d , -f 1; } # HOST
write() { scribble /dev/alpha/root 0 16 && cp /dev/alpha/root "$tmp/$1"; }           # NAME

stop_all alpha
write stored
deck 0 c backup create db
id=$(backup_id)
write replicated
deck 0 c replicate db --to beta
write newest

round='a restore does not pass over the replica of a lost disk'
mv /dev/alpha/root /dev/root
deck 4 c backup restore db --yes
says err 'has lost a disk.* replica choose db --on beta '
mv /dev/root /dev/alpha/root

round='a restore takes the deleted disks, which are newer than the backup'
deck 0 c delete db --yes
has_volumes beta 'deleted.db-replica.TIME..data deleted.db-replica.TIME..root'
deck 0 c rewind db
in_order "^$id " '^db-replica ' '^db-deleted '
deck 0 c backup restore db --yes
lacks err "$id"
same "$(disk_on alpha)" "$tmp/newest"

round='they stay within reach after a restore of that backup'
deck 0 c delete db --yes
deck 0 c backup restore db --backup "$id" --on alpha --yes
says err 'has a newer point.* rewind db --to db-deleted$'
same "$(disk_on alpha)" "$tmp/stored"
deck 4 c undelete db --yes
says err 'run: xendeck rewind db --to db-deleted$'
deck 0 c rewind db --to db-deleted --yes
same "$(disk_on alpha)" "$tmp/newest"

round='the replica is the only copy'
rm /dev/alpha/*
deck 0 c delete db --yes
deck 0 c undelete db --yes
same "$(disk_on beta)" "$tmp/replicated"

round='a newer backup has vanished'
cp -a "$tmp/store" "$tmp/store.then"
deck 0 c backup create db
rm -r "$tmp/store" && mv "$tmp/store.then" "$tmp/store"
deck 4 c backup restore db --yes
says err "has vanished.* rewind db --to $id"
same "$(disk_on beta)" "$tmp/replicated"

round='a purge that cannot ask a host fails'
deck 0 c delete db --yes
without alpha
deck 1 no-alpha purge db --yes
says err 'alpha may keep a part'
deck 0 c purge db --yes
has_volumes alpha '*'
has_volumes beta '*'
exit $bad
