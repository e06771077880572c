#!/bin/bash
# A replica between two ZFS pools, each named after its host: what a round costs, marks
# that have clones as in earlier releases, and a failover in each direction.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

for h in alpha beta; do
	mkdir -p "/dev/zvol/$h" "$tmp/$h"/{"$h",tools}
	for tool in zfs zpool zstream; do
		sed "s/tank/$h/g; s,/calls,/zfs.calls," tests/fixtures/storage/zfs | install /dev/fd/0 "$tmp/$h/tools/$tool"
		printf '#!/bin/sh\nexec "$FAKE/tools/%s" "$@"\n' $tool | install /dev/fd/0 "$tmp/alpha/bin/$tool"
	done
	echo "{ \"pdev_path\": \"/dev/zvol/$h/root\", \"vdev\": \"xvda\", \"readwrite\": 1 }" >"$tmp/$h/disks.db"
done
zfs_on() { FAKE=$tmp/$1 "$tmp/$1/tools/zfs" "${@:2}"; }
calls() { grep -v 'name,type\|-d 2 -t snapshot\|^zstream\|^zpool [^s]' "$tmp/$1/zfs.calls" | cut -d ' ' -f 2 | xargs; } # but the plan's
replicate() { # FROM TO SIZE [OPTION]
	scribble "/dev/zvol/$1/root" 16 16
	rm -f "$tmp"/*/zfs.calls
	deck 0 c replicate db --to "$2" --pool "$2" "${@:4}"
	says out "sent $3 to the replica of db on $2\$"
	same /dev/zvol/{"$1/","$2/replica.db.."}root
}
fail_over() { # FROM TO OTHER-VOLUMES
	stop_all "$1"
	local "$1_port=1"
	configure "$pools"
	deck 0 c failover "$1" --confirm-down "$1" --yes
	same /dev/zvol/{alpha,beta}/root
	has_volumes "zvol/$2" "$3root xdrep.TIME.$1..root"
}

zfs_on alpha create -s -V 1024K alpha/root
sed -i "s|^disk.*|disk = [ '/dev/zvol/alpha/root,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
pools='pools = ( { type = "zfs"; location = "alpha"; }, { type = "zfs"; location = "beta"; } );'
configure "$pools"
replicate alpha beta 64K
replicate alpha beta 64K
[ "$(calls alpha); $(calls beta)" = 'list snapshot clone destroy get get get send destroy; list sync get snapshot clone destroy destroy' ] ||
    fail "$(calls alpha); $(calls beta)"
lacks alpha/zfs.calls 'send -w'

round='no promise on a full or suspended pool'
kstat=$tmp/beta/health/proc/spl/kstat/zfs/beta
mkdir -p "$kstat"
echo ONLINE >"$kstat/state"
printf '#!/bin/sh\nHEALTH_ROOT=$FAKE/health exec /bin/sh "$@"\n' | install /dev/fd/0 "$tmp/alpha/bin/sh"
sed -i '1a case $* in *"-t filesystem"*) exec cat "$FAKE/space" ;; esac' "$tmp/alpha/bin/zfs"
printf 'beta\t900\t100\nbeta/other\t100\t0\n' >"$tmp/beta/space"
deck 0 c outlook
printf 'beta\t1000\t0\n' >"$tmp/beta/space"
deck 6 c outlook
says out 'ZFS pool of its replica on beta is full'
echo SUSPENDED >"$kstat/state"
deck 6 c outlook
says out 'on beta is suspended'
rm "$tmp/alpha/bin/sh"

round='an encrypted volume'
echo aes-256-gcm >"$tmp/alpha/alpha/root/encryption"
replicate alpha beta 64K
says alpha/zfs.calls 'send -w -i'
lacks alpha/zfs.calls 'send (-i|alpha)'

round='the mark has a clone, which earlier releases need'
has_volumes zvol/beta 'replica.db..root xdrep.TIME.alpha..root'
[ "$(zfs_on beta list -H -t snapshot -o name beta/replica.db..root | wc -l)" = 1 ] || fail 'an old mark is left'

round='the replica was written to'
scribble /dev/zvol/beta/replica.db..root 64 1
replicate alpha beta 64K # and zeros over that write, which take no sending
scribble /dev/zvol/beta/replica.db..root 64 1
fail_over alpha beta ''

round='the way back'
configure "$pools"
replicate beta alpha '[0-9]+K'
fail_over beta alpha 'deleted.db-lost.TIME..root '

round='a snapshot waits for its VM'
configure "$pools"
deck 0 c replicate db --to beta --pool beta
deck 0 c purge --all --yes
deck 0 c replica delete db --yes
says err 'replica.db..root on beta, with all its ZFS snapshots'
deck 0 c snapshot db one --yes
cp /dev/zvol/alpha/root "$tmp/one"
deck 0 c move db --to beta --with-disks --no-encrypt --yes
scribble /dev/zvol/beta/root 0 1
deck 0 c move db --to alpha --with-disks --yes
deck 0 c snapshot rollback db one --stop --yes
same /dev/zvol/alpha/root "$tmp/one"

round='purges promote the snapshots'
deck 0 c purge --all --yes
has_volumes zvol/alpha 'root snap.one..root'
scribble /dev/zvol/alpha/root 0 1
cp /dev/zvol/alpha/root "$tmp/two"
deck 0 c snapshot db two --yes
replicate alpha beta '[0-9]+[KM]' --no-encrypt
deck 0 c snapshot rollback db one --stop --yes
deck 0 c purge --all --yes
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..root "$tmp/one"
deck 0 c snapshot delete db one --yes
deck 0 c snapshot rollback db two --stop --yes
same /dev/zvol/alpha/root "$tmp/two"

round='a rollback keeps the present disk, and its label is free again'
deck 0 c purge --all --yes
deck 0 c snapshot delete db two --yes
stop_all alpha
for _ in 1 2; do
	deck 0 c snapshot db again --yes
	scribble /dev/zvol/alpha/root 16 16
	deck 0 c replicate db --to beta
	cp /dev/zvol/alpha/root "$tmp/present"
	deck 0 c snapshot rollback db again --yes
	same /dev/zvol/alpha/root "$tmp/two"
done
deck 0 c purge db-undone --yes
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..root "$tmp/two"
deck 0 c rewind db --undo --yes
same /dev/zvol/alpha/root "$tmp/present"
deck 0 c purge --all --yes
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..root "$tmp/present"
exit $bad
