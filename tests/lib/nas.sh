# shellcheck shell=bash disable=SC2034,SC2154
# The hosts of old.sh with a share: a folder that each host can mount on $nas. Their
# /proc/mounts and findmnt show the lines of $tmp/HOST/mounts, and FUSE makes it sick.
# shellcheck source=tests/lib/old.sh
. "$(dirname "${BASH_SOURCE[0]}")/old.sh"
nas=/run/own/nas fixtures=$PWD/tests/fixtures/share
nfs_line="nas:/export/xen $nas nfs4 rw,addr=192.0.2.5 0 0"

ln -s "$fixtures/findmnt" "$bin"
mkdir "$tmp/export"
for h in $thin_hosts; do
	mkdir -p "$tmp/$h/root$nas"
	echo 1 >"$tmp/$h/next"
	touch "$tmp/$h"/{mounts,root/etc/fstab}
	at "$h" "ln -sfn $tmp/$h/root/etc/fstab /dev/.etc/fstab"
	at "$h" "python3 $fixtures/over_link.py $tmp/$h/mounts /proc/mounts" || skip 'needs move_mount(2)'
done

mounts() { printf '%s\n' "${@:2}" >"$tmp/$1/mounts"; } # HOST LINE...
mount_share() { at "$1" "mount -n --bind $tmp/export $nas" && mounts "$1" "$nfs_line"; } # HOST
unmount_share() { at "$1" "umount -n -l $nas" && mounts "$1"; } # HOST

breaker=
break_share() { # HOST hang|stale
	local files
	files=$(cd "$tmp/export" && echo *)
	rm -f "$tmp/broken"
	at "$1" "exec python3 $fixtures/broken_mount.py $2 $nas $tmp/broken $files" 2>/dev/null &
	until_true 60 test -s "$tmp/broken" || fail 'cannot mount FUSE'
	breaker=$(<"$tmp/broken")
}
mend_share() { # HOST
	at "$1" "umount -n -l -c $nas" && kill "$breaker"
	breaker=
}
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	[ -z "$breaker" ] || kill "$breaker"
	unserve
}

pvh_guest() { # HOST NAME DISK: it runs
	printf '%s\n' "name = '$2'" "type = 'pvh'" 'memory = 128' "disk = [ '$3,xvda,w' ]" >"$tmp/$1/etc/$2.cfg"
	at "$1" "xl create etc/$2.cfg" || fail "cannot create $2"
}
