#!/bin/bash
# No backup begins in a place that cannot hold it, and no job with files that its user cannot use.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
truncate -s 1M /dev/alpha/root
scribble /dev/alpha/root 0 64
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { umount "$tmp/store" 2>/dev/null; unserve; }
cache=$XDG_STATE_HOME/xendeck/backup-cache/c/db
is_refused() { # CODE REGEX
	deck "$1" c backup create db
	says err "$2"
	[ "$(cat "$cache/index" 2>/dev/null)" = "${index:-}" ] || fail 'there is a new backup'
}

round='its disk is not mounted'
mkdir "$tmp/store"
if [ -e /etc/fstab ]; then
	echo "LABEL=usb $tmp/store/ ext4 noauto" >"$tmp/fstab"
	mount --bind "$tmp/fstab" /etc/fstab
	is_refused 1 "is not mounted; run: mount $tmp/store"
	[ -z "$(ls "$tmp/store")" ] || unsafe 'a backup lies below the mount point'
	umount /etc/fstab
fi
mount -t tmpfs -o size=2G none "$tmp/store"
deck 0 c backup create db
index=$(<"$cache/index")

round='it is read-only, and still serves a restore'
mount -o remount,ro "$tmp/store"
is_refused 1 'is read-only or full'
deck 0 c backup extract db --to "$tmp/image"
same "$tmp/image" /dev/alpha/root
mount -o remount,rw "$tmp/store"

round='the disk of the cache fills up'
cp -a "$cache" "$tmp/cache"
mount -t tmpfs -o size=128K none "$cache"
cp -a "$tmp/cache/." "$cache"
scribble /dev/alpha/root 0 64
is_refused 1 'cannot write to .*No space left'
umount "$cache" "$tmp/store"
mkdir -p "$tmp/store/c/db/data/0"

round='a user lacks a permission'
mkdir "$tmp/weak"
printf '#!/bin/sh\nexec setpriv --bounding-set -all --inh-caps -all %s "$@"\n' "$build/xendeck" | install /dev/fd/0 "$tmp/weak/xendeck"
build=$tmp/weak
chmod g+rwxs "$XDG_STATE_HOME/xendeck"
echo words >"$tmp/secret"
sed -i "s|storage = {|& backup_passphrase_file = \"$tmp/secret\";|" "$tmp/c.conf"
: >"$tmp/store/c/db/data/0/1"
while read -r path error; do
	chmod u-rw,g-rw "$path"
	is_refused 4 "$error"
	chmod u+rw "$path"
done <<END
$tmp/secret Give this user read access
$tmp/store/c/db/data/0/1 cannot read .*/0/1: Permission denied. To share it, run as root: chgrp -R
$tmp/store/c/db/data cannot write to .*/data: Permission denied
$tmp/.cache/borg cannot write to .*/borg: Permission denied$
END
exit $bad
