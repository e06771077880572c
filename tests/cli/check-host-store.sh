#!/bin/bash
# A host's store, with the real mkfs, mount, sshd and borg.
# tier: all
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need root
isolate "$0" "$@"
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

folder=$tmp/root/srv/b
store() { # OPERATION ARG...
	UPDATE_ROOT=$tmp/root PATH=$tmp/bin:$PATH sh -c "$(cat backends/hosts/{store,server}.sh)" sh "$@"
}
new_repository() { borg init -e none "$folder/store/c/$1" 2>"$tmp/err"; }
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { ! mountpoint -q "$folder" || umount "$folder"; }

mkdir -p "$tmp"/{bin,root/etc}
ln -s /bin/true "$tmp/bin/systemctl"
printf '/dev/sda1 / ext4 defaults 0 1' >"$tmp/root/etc/fstab"
truncate -s 256M "$tmp/volume"

mount -t tmpfs -o mode=755 none /run
mkdir -m 755 /run/sshd "$tmp/root/etc/ssh"
ssh-keygen -q -t ed25519 -N '' -f "$tmp/key"
echo "HostKey $tmp/key" >"$tmp/root/etc/ssh/sshd_config"
! store store_keepalive 2>"$tmp/err" || fail 'it trusts a file that sshd does not read'
says err 'sshd ignores'
echo "Include $tmp/root/etc/ssh/sshd_config.d/*.conf" >>"$tmp/root/etc/ssh/sshd_config"
store store_keepalive || fail 'sshd does not take the settings'

! store store_mount "$tmp/volume" /srv/b c 2>"$tmp/err" || fail 'it took a foreign volume'
says err 'holds no backup store'
store store_format "$tmp/volume" || fail 'cannot format it'
[ -e /dev/loop-control ] || exit 0
store store_mount "$tmp/volume" /srv/b c || fail 'cannot mount it'
new_repository db || fail 'borg cannot use it'

umount "$folder"
! new_repository web || fail 'borg wrote to the system disk'
store store_mount "$tmp/volume" /srv/b c || fail 'cannot mount it again'
[ -e "$folder/store/c/db/config" ] || fail 'the backups are gone'
[ "$(cut -d ' ' -f 2 "$tmp/root/etc/fstab" | xargs)" = '/ /srv/b' ] || fail 'fstab is wrong'
