#!/bin/bash
# A backup leaves the reserve of the pool or system disk below its store, and borg's
# cache has a bound.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

store=/srv/xendeck-backups/store
mount -t tmpfs none /srv
mkdir -p $store/c "$tmp/health"
ln -s /srv "$tmp/health"
printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' | install /dev/fd/0 "$tmp/rsh"
printf '#!/bin/sh\nHEALTH_ROOT=%s exec /bin/sh "$@"\n' "$tmp/health" | install /dev/fd/0 "$tmp/alpha/bin/sh"
export BORG_RSH=$tmp/rsh BORG_RELOCATED_REPO_ACCESS_IS_OK=yes
truncate -s 341M /dev/beta/xendeck-backups
use_store() { # LOCATION
	configure 'stores = ( { name = "on-beta"; location = "'"$1"'"; } );
	    backups = ( { match = "*"; every = "daily"; exclude = [ "xvdb" ]; stores = [ "on-beta" ]; } );'
}
limit_bandwidth() { sed -i 's/storage = {/& backup_bandwidth = "2M";/' "$tmp/c.conf"; }
scribble /dev/alpha/root 0 16

round='the system disk'
mount -t tmpfs -o size=10M none /var/tmp
mkdir /var/tmp/store
fallocate -l 9500K /var/tmp/logs
for folder in /var/*/; do # the build may be in one of them
	[ "$folder" = /var/tmp/ ] || [ -L "${folder%/}" ] || { mkdir "/var/tmp${folder#/var}" && mount --rbind "$folder" "/var/tmp${folder#/var}"; }
done
mount --rbind /var/tmp /var
use_store /var/store
deck 1 c backup create db
says err 'on the system disk of this machine, which has only 740K free'
use_store ssh://root@beta/var/store
deck 1 c backup create db
says err 'on the system disk of beta'
[ -z "$(ls /var/store)" ] || fail 'borg wrote there'
umount -l /var

round='the file system of a directory pool'
mkdir /var/tmp/images
for location in /var/tmp/store ssh://root@beta/var/tmp/store; do
	use_store $location
	echo 'pools = ( { type = "dir"; location = "/var/tmp/images"; } );' >>"$tmp/c.conf"
	deck 1 c backup create db
	says err 'is in pool /var/tmp/images on .*, which is over 90 % full'
done

round='a folder of images that nobody has declared'
truncate -s 1M /var/tmp/images/old.img
guest beta old
echo "disk = [ '/var/tmp/images/old.img,raw,xvda,rw' ]" >>"$tmp/beta/etc/old.cfg"
use_store ssh://root@beta/var/tmp/store
deck 1 c backup create db
says err 'is in pool /var/tmp/images on beta'
rm "$tmp/beta/etc/old.cfg"

round="large caches of borg on a full disk"
use_store ssh://root@beta$store
mkdir -p /var/tmp/borg/other
truncate -s 300M /var/tmp/borg/other/chunks
BORG_CACHE_DIR=/var/tmp/borg deck 1 c backup create db
says err "borg's caches in /var/tmp/borg take 300M, and that disk has only 740K free"

round='the pool'
use_store ssh://root@beta$store
echo 91 >"$tmp/beta/used"
deck 1 c backup create db
says err 'on-beta is in pool beta/pool on beta, which is over 90 % full'
[ -z "$(ls $store/c)" ] || fail 'borg wrote there'

round='a scheduled backup prunes first, also if it would stop its VM'
rm "$tmp/beta/used"
for stop in true false; do
	until [ "$(borg list --short $store/c/db 2>/dev/null | grep -c manifest)" = 2 ]; do deck 0 c backup create db; done
	echo 91 >"$tmp/beta/used"
	lose_journal
	sed "s/every =/stop = $stop; &/; s/location =/keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; &/" "$tmp/c.conf" >"$tmp/short.conf"
	deck 1 short backup run --yes
	says err 'over 90 % full'
	[ "$(borg list --short $store/c/db | grep -c manifest)" = 1 ] || fail 'nothing was pruned'
	[ "$(count alpha 'begin shutdown')" = 0 ] || fail 'db was shut down for nothing'
	exhaustive || exit $bad
	rm "$tmp/beta/used"
done
echo '1 93.10' >"$tmp/beta/used"
deck 1 c backup create db
says err 'whose metadata is over 90 % full'
rm "$tmp/beta/used"

round="a full pool that the store is not in"
echo 95 >"$tmp/alpha/used"
deck 0 c backup create db
rm "$tmp/alpha/used"

round="borg's cache"
own=$tmp/.cache/borg/$(sed -n 's/^id = //p' $store/c/db/config)/chunks.archive.d
other=$tmp/.cache/borg/other/chunks.archive.d
mkdir -p "$other"
truncate -s 200M "$own/old.compact" "$other/old.compact"
deck 0 c backup create db
[ -f "$own" ] || fail "borg keeps the indexes of its archives"
[ -e "$other/old.compact" ] || fail "another repository's cache is gone"

round='the pool fills meanwhile'
scribble /dev/alpha/root 0 30720 # borg begins only once it has 4096 characters of paths, each for 1M
limit_bandwidth
# shellcheck disable=SC2317 # until_true calls it
has_begun() { [ "$(du -sk $store | cut -f 1)" -gt 1024 ]; }
begin -c "$tmp/c.conf" backup create db
until_true 120 has_begun || fail 'the backup did not begin'
echo 91 >"$tmp/beta/used"
ends 1
says err 'which is over 90 % full'
! has_begun || fail 'the broken backup still takes space'

round="the snapshot's pool fills meanwhile"
rm "$tmp/beta/used"
begin -c "$tmp/c.conf" backup create db
until_true 120 has_begun || fail 'the backup did not begin'
echo 99 >"$tmp/alpha/used"
ends 1
says err 'the thin pool of .* is nearly full'
[[ $(volumes alpha) != *xdtmp* ]] || fail 'its snapshot stays'

round='there is space again'
rm "$tmp/alpha/used"
use_store ssh://root@beta$store
deck 0 c backup create db
borg extract --stdout "$store/c/db::$(backup_id).xvda" >"$tmp/image"
same "$tmp/image" /dev/alpha/root
exit $bad
