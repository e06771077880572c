#!/bin/bash
# A restore on thin LVM fetches only what differs from the last backup's snapshot, with real
# borg. tests/sweep/test_backup_patch.c has the faults, and each reason to restore everything.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
export TZ=Europe/Berlin # borg lists times in the local zone

sed -i "s|^disk.*|disk = [ '/dev/alpha/root,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
echo '{ "pdev_path": "/dev/alpha/root", "vdev": "xvda", "readwrite": 1 }' >"$tmp/alpha/disks.db"
truncate -s 12800K /dev/alpha/root
scribble /dev/alpha/root 0 2048
scribble /dev/alpha/root 3100 1
deck 0 c backup create db
first=$(backup_id)
cp /dev/alpha/root "$tmp/first"

scribble /dev/alpha/root 300 1
discard /dev/alpha/root 768 256
scribble /dev/alpha/root 2304 512
scribble /dev/alpha/root 3199 1
deck 0 c backup create db
scribble /dev/alpha/root 0 1

round='a copy, in a pool that has no space for all its data'
echo 102400 >"$tmp/alpha/pool-kb"
echo 94 >"$tmp/alpha/used"
deck 1 c backup restore db --backup "$first" --as old --on alpha --full --dry-run
says err 'too full'
deck 0 c backup restore db --backup "$first" --as old
says out 'fetched the changed 2\.5M of xvda'
same /dev/alpha/old-xvda "$tmp/first"
[ "$(du -k /dev/alpha/old-xvda | cut -f 1)" -le 8704 ] || fail 'the cleared segments take space'
rm "$tmp"/alpha/{pool-kb,used}
exhaustive || exit 0

round='the VM itself'
deck 0 c backup restore db --backup "$first" --stop --yes
in_order 'fetched the changed 2\.5M of xvda' 'renamed /dev/alpha/root'
same /dev/alpha/root "$tmp/first"
deck 0 c backup create db
says out 'read the changed 4\.5M of xvda'

round='--full reads nothing from the snapshot'
scribble /dev/alpha/xdbase.* 0 1
deck 0 c backup restore db --stop --full --yes
lacks out 'fetched the changed'
same /dev/alpha/root "$tmp/first"

round='another machine'
lose_journal
deck 0 c backup restore db --stop --yes
says out 'fetched all of xvda: this machine has no record'
same /dev/alpha/root "$tmp/first"

round='no snapshot'
rm /dev/alpha/xdbase.*
deck 0 c backup restore db --stop --dry-run --verbose
says out 'its pool has no snapshot of the last backup'
exit $bad
