# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# Optional profile: what the pool drivers assume of real LVM and ZFS. A stopped VM with
# two disks is replicated from ZFS on beta to a thin pool on alpha, which has chunks of
# 1 MiB and does not zero them.
guests=check-two
cleanup() {
	ha_done
	lab down
	lab up --fresh alpha beta
}

archives() { on alpha 'ls /etc/lvm/archive | wc -l'; }
scribble() { on "$1" "dd if=/dev/urandom of=$2 bs=4K seek=$3 count=1 oflag=direct conv=fsync status=none"; } # HOST DEVICE BLOCK
sum_of() { on "$1" "dd if=$2 iflag=direct bs=1M status=none | cksum"; }
agree() { [ "$(sum_of beta /dev/zvol/tank/one)" = "$(sum_of alpha /dev/vgl/replica.check-two..one)" ]; }
round() { ends 0 'to the replica of check-two on alpha$' xd replicate check-two --to alpha; }
in_one_instant() { [ "$(on beta "zfs list -Hp -t snapshot -o createtxg,name | grep @xdrep | cut -f 1 | uniq -c" | tr -s ' ' | cut -d ' ' -f 2)" = 2 ]; }
reserve() { on alpha 'dmsetup message vgl-pool-tpool 0 reserve_metadata_snap'; }

pool_ready beta zfs &
preparing=$!
local_group alpha vgl
on alpha 'lvcreate -qq -T -L 200M -c 1M -Zn vgl/pool'
wait "$preparing"
xendeck_ready
ha_ready ''
echo 'pools = ( { type = "zfs"; location = "tank"; } );' >>"$conf"
on beta 'head -c 32 /dev/urandom >/var/key; zfs create -s -V 8M tank/one
    zfs create -b 64K -V 4M -o encryption=on -o keyformat=raw -o keylocation=file:///var/key tank/two; udevadm settle'
lab guest beta check-two --type pvh --memory 88 --no-start \
    --extra "disk = [ '/dev/zvol/tank/one,raw,xvda,rw', '/dev/zvol/tank/two,raw,xvdb,rw' ]"
scribble beta /dev/zvol/tank/one 0
check "the preview names what the copy of a thick, encrypted zvol lacks" \
    ends 0 'without its reserved space' xd replicate check-two --to alpha --dry-run
check "it is replicated" round
check "from snapshots of one instant" in_one_instant

scribble beta /dev/zvol/tank/one 520
check "a small change is sent as a whole chunk" ends 0 'sent 1(\.0)?M to the replica' xd replicate check-two --to alpha

before=$(archives)
on beta 'for mark in $(zfs list -H -o name | grep xdrep); do zfs snapshot $mark@auto; zfs hold other $mark@auto; done'
scribble beta /dev/zvol/tank/one 1030
# Zeros over the last round's change. With compression, ZFS sends them as a hole.
on beta 'dd if=/dev/zero of=/dev/zvol/tank/one bs=64K seek=32 count=1 oflag=direct conv=fsync status=none'
reserve
check "a round gets past a held snapshot, and one of the metadata that a crash has left" round
check "and the replica agrees" agree
check "the old marks are gone" not says @auto on beta zfs list -t all
check "LVM has archived nothing" [ "$(archives)" = "$before" ]

reserve
on alpha 'setsid sh -c "sleep 45; dmsetup status vgl-pool-tpool >/tmp/seen" </dev/mapper/vgl-pool_tmeta >/dev/null 2>&1 &'
check "a round waits for another reader of the metadata" round
check "whose snapshot was still there" says 'thin-pool [0-9]+ [0-9/]+ [0-9/]+ [0-9]+ ' on alpha cat /tmp/seen

on alpha 'lvcreate -qq -V 4M -T vgl/pool -n back; lvcreate -qq -s -kn -n snap.a..back vgl/back'
check "a thin volume is rolled back" ends 0 'purge back-undone' xd volume rollback /dev/vgl/back a --yes
check "and keeps its snapshot" says 'snap.a..back' on alpha lvs --noheadings -o origin vgl/back

on alpha 'modprobe dm-cache-smq; lvcreate -qq -y -L 16M -n cached vgl; lvcreate -qq -y -L 16M -n fast vgl
    lvconvert -qq -y --type cache --cachepool fast vgl/cached'
check "the volume is cached" says '^ *C' on alpha lvs --noheadings -o lv_attr vgl/cached
check "a cached volume has a snapshot like any thick one" ends 0 'created' xd volume snapshot /dev/vgl/cached a --yes
check "which is removed" ends 0 . xd volume delete /dev/vgl/snap.a..cached --yes
check "and it grows" ends 0 '20 MiB now' xd volume resize /dev/vgl/cached 20M --yes
check "no lock is left but those of the pools" not says '^(volume|domain)' on alpha ls /run/xendeck-locks
