#!/bin/bash
# The stories of the return test, tests/lib/return.sh, on a pair with HA.
# tier: all
# long
check=$(realpath "$0") outer_path=$PATH
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"
# shellcheck source=tests/lib/return.sh
. tests/lib/return.sh
wire drbdadm
linked=
mkdir "$tmp"/{alpha,beta}/auto

disk_of_web() {
	if grep -q block-drbd "$tmp/$host/etc/web.cfg"; then side_of "$host" web-disk; else echo "/dev/$host/web-disk"; fi
}

story_mirror() {
	stop_all alpha
	rm "$tmp"/*/disks.db "$tmp/alpha/etc/db.cfg" /dev/alpha/{root,data}
	truncate -s 4M /dev/alpha/web-disk && write
	guest alpha web
	echo 'disk = [ "/dev/alpha/web-disk,raw,xvda,rw" ]' >>"$tmp/alpha/etc/web.cfg"
	at alpha xl create etc/web.cfg
	trust_devices
	enable_ha 0
	command='protect web --mirror'
}
story_unmirror() { story_mirror && deck 0 c protect web --mirror --yes && command='unprotect web --mirror'; }
story_mirror_move() { story_unmirror && returns=yes command='move web --to beta'; }

tell_all
