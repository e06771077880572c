#!/bin/bash
# On ZFS, a restore of changes makes the disk a clone of its base, and so of the old disk.
# The rest of the VM's life must not notice: backups, rounds, a purge, a rename, a move and
# a delete. tests/lab/check 42 has real ZFS.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

for h in alpha beta; do
	mkdir -p "/dev/zvol/$h" "$tmp/$h"/{"$h",tools}
	for tool in zfs zpool zstream; do
		sed "s/tank/$h/g; s,/calls,/zfs.calls," tests/fixtures/storage/zfs | install /dev/fd/0 "$tmp/$h/tools/$tool"
		printf '#!/bin/sh\nexec "$FAKE/tools/%s" "$@"\n' $tool | install /dev/fd/0 "$tmp/alpha/bin/$tool"
	done
done
vm=db disk=/dev/zvol/alpha/db-root
FAKE=$tmp/alpha "$tmp/alpha/tools/zfs" create -s -V 3072K alpha/db-root
stop_all alpha
sed -i "s|^disk.*|disk = [ '$disk,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
configure 'pools = ( { type = "zfs"; location = "alpha"; }, { type = "zfs"; location = "beta"; } );'

back_up() { scribble $disk 256 1 && deck 0 c backup create $vm; }
go_back() { # DISK [OPTION...]
	deck 0 c backup restore $vm --backup "$first" --yes "${@:2}"
	says out 'fetched the changed 1M of xvda'
	same "$1" "$tmp/first"
}

scribble $disk 0 1
deck 0 c backup create db
scribble $disk 256 1
deck 0 c backup create db
first=$(backup_id)
cp $disk "$tmp/first"
back_up
deck 0 c replicate db --to beta --pool beta

round='two restores and a copy from one base'
go_back $disk
go_back $disk
go_back /dev/zvol/alpha/copy-root --as copy
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..db-root "$tmp/first"

round='the base is replaced, and the old disks are purged'
back_up
says out 'read the changed 1M of xvda'
deck 0 c purge --all --yes
has_volumes zvol/alpha 'copy-root db-root xdbase..db-root xdrep.TIME.beta..db-root'
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..db-root $disk

round='a purge before the next backup'
go_back $disk
deck 0 c purge --all --yes
deck 0 c replicate db --to beta
same /dev/zvol/beta/replica.db..db-root "$tmp/first"
deck 0 c backup create db
first=$(backup_id)
back_up

round='a rename'
go_back $disk
deck 0 c rename db web --yes
vm=web
go_back $disk

round='a move and a delete'
deck 0 c move web --to beta --with-disks --pool beta --yes
same /dev/zvol/beta/web-xvda "$tmp/first"
deck 0 c delete web --yes
deck 0 c purge --all --yes
has_volumes zvol/alpha copy-root
deck 0 c delete copy --yes
deck 0 c purge --all --yes
[ -z "$(ls "$tmp/alpha/alpha")" ] || fail "ZFS still has $(ls "$tmp/alpha/alpha")"
exit $bad
