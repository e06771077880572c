#!/bin/bash
# A rollback on thick LVM fails at the second disk. The VM must not start on one old and
# one new disk, with any journal, and its repair finishes the rollback.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

thin_hosts=alpha configure
at alpha 'DISK_SIZE=4M xen-create-image web lvm && xl create etc/web.cfg' || fail 'no guest'
write() { scribble /dev/alpha/web-disk 0 8 && scribble /dev/alpha/web-swap 0 8; }
write
cp /dev/alpha/web-{disk,swap} "$tmp"
deck 0 c snapshot web before --yes
write

mv "$bin/lvconvert" "$tmp"
install /dev/fd/0 "$bin/lvconvert" <<END
#!/bin/sh
[ ! -e $tmp/merged ] || exit 5
: >$tmp/merged
exec $tmp/lvconvert "\$@"
END
deck 1 c snapshot rollback web before --stop --yes
for journal in kept lost; do
	round="its journal is $journal"
	[ $journal = kept ] || lose_journal
	deck 4 c start web
	says err 'has changed only some disks; run xendeck repair web'
	deck 6 c status
	says out 'xendeck repair web'
done

round='the repair fails too'
deck 1 c repair web --yes
[ -z "$(domains alpha)" ] || unsafe 'web runs on half of a rollback'

round='the repair works'
mv "$tmp/lvconvert" "$bin"
deck 0 c repair web --yes
has_guests alpha web
same "$tmp/web-disk" /dev/alpha/web-disk
same "$tmp/web-swap" /dev/alpha/web-swap
! compgen -G "$tmp/alpha/copies/debt.*" >/dev/null || fail 'a debt is left'
exit $bad
