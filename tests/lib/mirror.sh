# shellcheck shell=bash disable=SC2034,SC2154
# The hosts of ha.sh with the mock of DRBD in tests/fixtures/drbd. Each host has a
# mount namespace, in which /etc/drbd.d, /run and the like are those in $tmp/HOST/root.
# shellcheck source=tests/lib/ha.sh
LOGINS=mock && . "$(dirname "${BASH_SOURCE[0]}")/ha.sh"

new_boot_id() { cat /proc/sys/kernel/random/uuid >"$tmp/$1/root/proc/sys/kernel/random/boot_id"; } # HOST

tests/fixtures/drbd/install "$tmp" "$bin"
for tool in lvchange lvconvert blkdiscard; do ln -s "$PWD/tests/fixtures/storage/thin" "$bin/$tool"; done
for h in $thin_hosts; do
	ln -s /dev "$tmp/$h/dev"
	ln -s "$tmp/health/proc/net" "$tmp/$h/root/proc"
	echo 1048576 >"$tmp/$h/free-kb"
	echo 0 >"$tmp/$h/uid" # whoever runs the check; any other ID would need sudo
	new_boot_id "$h"
	# shellcheck disable=SC2016 # the host's shell expands it
	own_mounts "$h" 'tests/fixtures/drbd/mounts "$1"
	    mount -n --bind "$1/root/proc/sys/kernel/random/boot_id" /proc/sys/kernel/random/boot_id'
done
enter_own_mounts

drbd_mock() { FAKE=$tmp/$1 "$bin/drbd-mock" "${@:2}"; } # HOST COMMAND...
side_of() { echo "/dev/$1/xdrbd.$(at "$1" drbdadm sh-minor "$2")"; } # HOST RESOURCE: the volume below

# ha.sh calls these.
has_lost_power() { drbd_mock "$1" crash; }
is_booting() { boot_without_drbd "$1" && drbd_mock "$1" boot; }
boot_without_drbd() {
	find "$tmp/$1/root/run" -mindepth 1 ! -name lock -delete
	new_boot_id "$1"
}

drbd_is() { # HOST RESOURCE 'ROLES DISKS LINK [frozen]', or down
	local state
	state=$(drbd_mock "$1" state "$2")
	[ "$state" = "$3" ] || fail "$2 on $1 is $state, not $3"
}
guest_writes() { scribble "$tmp/$1/root/dev/drbd/by-res/$2" "$3" 1 && drbd_mock "$1" settle; } # HOST RESOURCE BLOCK
sides_equal() { drbd_mock alpha settle && same "$(side_of alpha "$1")" "$(side_of beta "$1")"; } # RESOURCE

cut_link() { touch "$tmp/drbd.cut" && drbd_mock alpha settle; }
mend_link() { rm "$tmp/drbd.cut" && drbd_mock alpha settle; }
hold_resync() { touch "$tmp/drbd.slow"; }
finish_resync() { rm "$tmp/drbd.slow" && drbd_mock alpha settle; }
fail_disk() { at "$1" drbdadm detach --force "$2"; } # HOST RESOURCE
run_handler() { at "$1" drbd-mock fence-peer; } # HOST; its output is in HOST/drbd/handler.log
handler_answers() { printf %s "${2:-}" >"$tmp/$1/drbd/answer" && drbd_mock "$1" settle; } # HOST [CODE]

split_brain() { # RESOURCE...: alpha, which stays Primary, writes block 0, and beta block 16
	local resource
	handler_answers alpha 7 && handler_answers beta 7 && cut_link
	for resource; do
		guest_writes alpha "$resource" 0 && at beta drbdadm primary "$resource" &&
		    guest_writes beta "$resource" 16 && at beta drbdadm secondary "$resource" || fail 'no split brain'
	done
	handler_answers alpha && handler_answers beta && mend_link
}

resource_file() { # NAME MINOR [old]
	local h
	printf '%s\n' "resource \"$1\" {" "  device /dev/drbd$2;"
	if [ -n "${3:-}" ]; then
		echo '  net { protocol C; allow-two-primaries yes; }'
	else
		echo '  startup { wfc-timeout 30; degr-wfc-timeout 30; outdated-wfc-timeout 30; }'
		echo '  disk { fencing resource-and-stonith; }'
		echo '  net { protocol C; allow-two-primaries no; verify-alg sha256; cram-hmac-alg sha256; shared-secret "5ec2e7"; }'
		echo '  handlers { fence-peer "/usr/local/sbin/xendeck-fence-peer"; }'
	fi
	for h in alpha beta; do
		echo "  on \"$h\" { address 192.0.2.$(<"$tmp/$h/number"):$((7800 + $2)); disk /dev/$h/xdrbd.$2; meta-disk /dev/$h/xdrbd.$2.md; }"
	done
	echo '}'
}

mirror_volume() { # NAME MINOR [old]: of alpha
	local h
	mv "/dev/alpha/$1" "/dev/alpha/xdrbd.$2" && cp "/dev/alpha/xdrbd.$2" /dev/beta || return
	for h in alpha beta; do
		resource_file "$@" | install -m 600 /dev/fd/0 "$tmp/$h/root/etc/drbd.d/xendeck-$1.res"
		at $h "lvcreate -qq -y -L 4096k -n xdrbd.$2.md $h && drbdadm create-md --force $1 && drbdadm up $1" || return
	done
	at alpha drbdadm new-current-uuid --clear-bitmap "$1"
}

# [old]: db runs on alpha, on the resources root and data. Old ones have no fencing.
# shellcheck disable=SC2120
mirror_db() {
	local h
	stop_all alpha
	mirror_volume root 100 "$@" && mirror_volume data 101 "$@" || fail 'db cannot be mirrored'
	for h in alpha beta; do
		echo 'installed drbd-utils' >>"$tmp/$h/packages"
		at $h 'systemctl enable drbd.service && : >/etc/modprobe.d/xendeck-drbd.conf'
		[ $# = 1 ] || sed '1i #!/bin/sh' backends/fence/fence_peer.sh |
		    install /dev/fd/0 "$tmp/$h/root/usr/local/sbin/xendeck-fence-peer"
	done
	sed -i 's|/dev/alpha/|script=block-drbd,|g' "$tmp/alpha/etc/db.cfg"
	cp "$tmp/alpha/etc/db.cfg" "$tmp/beta/etc"
	at alpha xl create etc/db.cfg || fail 'db does not start'
}

allows_two() { at "$1" drbdsetup show all | grep -q 'allow-two-primaries.*yes'; } # HOST
is_single() { ! allows_two alpha && ! allows_two beta; }
is_primary_on() { # HOST: db runs there, and its mirror is whole
	[ "$(domains "$1")" = 'db -b----,' ] || fail "$1 runs $(domains "$1")"
	drbd_is "$1" root 'Primary/Secondary UpToDate/UpToDate Connected'
	drbd_is "$1" data 'Primary/Secondary UpToDate/UpToDate Connected'
	is_single || fail 'two Primaries are allowed'
}
