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
cp "$bin/lvconvert" "$tmp/failing"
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

round='xl boots it all the same'
at alpha 'xl create etc/web.cfg' || fail 'no boot'
deck 4 c repair web --yes
says err 'changed only in part; first run xendeck kill web'
deck 6 c status
says out '^problem +alarms +web runs on disks that the job'
says out 'xendeck kill web'
deck 0 c kill web --yes
deck 4 c start web
deck 1 c repair web --yes

round='the repair works'
mv "$tmp/lvconvert" "$bin"
deck 0 c repair web --yes
deck 0 c start web --if-needed
has_guests alpha web
same "$tmp/web-disk" /dev/alpha/web-disk
same "$tmp/web-swap" /dev/alpha/web-swap
! compgen -G "$tmp/alpha/copies/debt.*" >/dev/null || fail 'a debt is left'

round='the operator keeps the mixed disks'
deck 0 c snapshot web again --yes
mv "$bin/lvconvert" "$tmp"
rm "$tmp/merged"
cp "$tmp/failing" "$bin/lvconvert"
deck 1 c snapshot rollback web again --stop --yes
at alpha 'xl create etc/web.cfg' || fail 'no boot'
deck 0 c acknowledge job-unfinished
says out 'To keep the half-changed disks of web, run'
deck 0 c acknowledge job-unfinished web
says out '^Acknowledged'
deck 0 c stop web --yes
deck 0 c start web
exit $bad
