#!/bin/bash
# The storage life of a mirrored VM: its disks, snapshots, clones and backups.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"
echo "storage = { backup_store = \"$tmp/store\"; };" >>"$tmp/c.conf"
scribble /dev/alpha/root 0 64
scribble /dev/alpha/data 0 96
mirror_db

remember() { # HOST LABEL
	mkdir -p "$tmp/was/$2"
	for disk in root data; do cp "$(side_of "$1" $disk)" "$tmp/was/$2/$disk"; done
}
is_as() { # LABEL: on both hosts
	for disk in root data; do sides_equal $disk && same "$(side_of alpha $disk)" "$tmp/was/$1/$disk"; done
}
stop_db() { at "$1" xl destroy "$(at "$1" xl list | awk '$1 == "db" { print $2 }')" || fail 'db does not stop'; }
start_db() { at "$1" xl create etc/db.cfg || fail 'db does not start'; }
backs_up() { # HOST REGEX
	deck 0 c backup create db --yes
	says out "$2"
	id=$(backup_id)
	remember "$1" "$id"
	backup_is_whole "$id"
}
sides='xdrbd.100 xdrbd.100.md xdrbd.101 xdrbd.101.md'

round='listing'
deck 0 c volume list
says out 'mirror +root +12.* db'
lacks out 'xdrbd|no VM'

round='a restore test needs only one host'
expect 0 --demo=pair backup test mail --dry-run
says out 'allocate 8G .* in pool local'

round='a snapshot is usable from the other host'
deck 0 c snapshot db first --yes
remember alpha first
has_volumes alpha "snap.first..data snap.first..root $sides"
stop_db alpha && start_db beta
guest_writes beta root 16 && guest_writes beta data 32
deck 0 c snapshot list
says out '^db +first .*alpha +ready'
deck 1 c snapshot db first --yes
says err 'already exists on alpha'
stop_db beta
remember beta second
deck 0 c snapshot rollback db first --yes
is_as first
same /dev/alpha/deleted.db-undone.*Z..root "$tmp/was/second/root"
drbd_is alpha root 'Secondary/Secondary UpToDate/UpToDate Connected'
for state in second first; do
	deck 0 c rewind db --undo --yes
	is_as $state
done
for label in db-undone db-rewound db-rewound2; do deck 0 c purge $label --yes; done

round='a rollback that breaks off is taken back'
start_db alpha
for block in 0 32 64; do guest_writes alpha data $block; done
guest_writes alpha root 16
stop_db alpha
remember alpha third
echo 100000 >"$tmp/cut" # all of root, and a part of data
deck 1 c snapshot rollback db first --yes
is_as third
deck 0 c purge db-undone --yes

round='until then, the VM does not start'
mv "$bin/thin_delta" "$tmp/thin_delta"
install /dev/fd/0 "$bin/thin_delta" <<END
#!/bin/sh
cmp -s /dev/alpha/xdrbd.101 $tmp/was/third/data && exec $tmp/thin_delta "\$@"
END
deck 1 c snapshot rollback db first --yes
deck 4 c start db --yes
says err 'volume repair'
deck 4 c purge db-undone --yes
mv "$tmp/thin_delta" "$bin" && rm "$tmp/cut"
deck 0 c volume repair --yes
is_as third
deck 0 c purge db-undone --yes
exhaustive || exit 0

round='backups of changes'
start_db alpha
backs_up alpha 'read all of xvda'
guest_writes alpha root 100
backs_up alpha 'read the changed .* of xvda'
stop_db alpha && start_db beta
guest_writes beta root 200
backs_up beta 'read all of xvda'
has_volumes alpha "snap.first..data snap.first..root $sides"
has_volumes beta "xdbase..data xdbase..root $sides"

round='clone'
deck 0 c clone db twin --keep-identity --no-start --yes
same /dev/beta/twin-xvda "$(side_of beta root)"
lacks beta/etc/twin.cfg drbd
rm /dev/beta/twin-* "$tmp/beta/etc/twin.cfg"

round='restore'
guest_writes beta root 300
stop_db beta
remember beta unrestored
deck 0 c backup restore db --yes
is_as "$id"
for state in unrestored "$id"; do
	deck 0 c rewind db --undo --yes
	is_as "$state"
done
deck 0 c snapshot delete db first --yes # it has come back with its disks
deck 0 c purge --all --yes
has_volumes alpha 'xdrbd.102 xdrbd.102.md xdrbd.103 xdrbd.103.md'
has_volumes beta "$(volumes alpha)"

round='disks'
start_db beta
deck 0 c snapshot db small --yes
deck 0 c volume resize data 8M --yes
says beta/drbd/calls 'resize /dev/drbd10[23] --assume-clean'
guest_writes beta data 2000
echo 99 >"$tmp/alpha/used"
deck 1 c set db --add-disk 4M --yes
says err 'pool mirror is too full'
rm "$tmp/alpha/used"
deck 0 c set db --add-disk 4M --yes
drbd_is beta db-xvdc 'Primary/Secondary UpToDate/UpToDate Connected'
secret=$(sed -n 's/.*shared-secret "\(.*\)".*/\1/p' "$tmp/alpha/root/etc/drbd.d/xendeck-db-xvdc.res")
[ ${#secret} = 32 ] || fail 'it has no secret'
! grep -rqF "$secret" "$XDG_STATE_HOME" "$tmp"/{out,err} || fail 'the secret was recorded'
deck 0 c set db --remove-disk xvdc --lose-unwritten --yes
stop_db beta

round='delete and undelete'
deck 0 c delete db --yes
drbd_is beta "$(grep -om 1 'deleted\.db-deleted\.[0-9TZ]*\.\.root' "$tmp/out")" 'Secondary/Secondary UpToDate/UpToDate Connected'
deck 0 c undelete db --yes
deck 0 c snapshot rollback db small --yes
truncate -s 8M "$tmp/was/$id/data"
is_as "$id"

round='a detached side is not read'
start_db alpha
fail_disk alpha root
deck 4 c snapshot db stale --yes
says err 'not UpToDate on alpha'
stop_db alpha
start_db beta && guest_writes beta root 400 && stop_db beta
backs_up beta 'read all of xvda'
at alpha drbdadm attach root

round='a survivor'
start_db beta
handler_answers beta 7
power_off alpha
guest_writes beta root 500
backs_up beta 'read the changed .* of xvda'
deck 0 c snapshot db alone --yes
deck 0 c snapshot delete db alone --yes
deck 0 c backup restore db --as copy --yes
same /dev/beta/copy-xvda "$tmp/was/$id/root"
rm /dev/beta/copy-* "$tmp/beta/etc/copy.cfg"
power_on alpha

round='move out of the pool'
stop_db beta
deck 0 c move db --to alpha --pool alpha/pool --yes
deck 0 c purge --all --yes
same /dev/alpha/db-xvda "$tmp/was/$id/root"
has_volumes beta '*'
exit "$bad"
