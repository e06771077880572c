# shellcheck shell=sh disable=SC2154
# One storage operation on a host: OPERATION PATH [ARGUMENT...]. The path selects
# the driver, and the drivers' files come before this one. Sizes are in KiB.
# Nothing here mounts or unpacks a guest's data.
set -eu
umask 077
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1

die() {
	printf '%s\n' "$1" >&2
	exit 1
}
need() { command -v "$1" >/dev/null || die "$1 is missing on the host; install the package $2"; }

drive() { # OPERATION PATH [ARGUMENT...]
	case $2 in
	/dev/zvol/*) need zfs zfsutils-linux && driver=zfs ;;
	/dev/drbd/by-res/*) need drbdadm drbd-utils && driver=drbd ;;
	/dev/*) need lvs lvm2 && driver=lvm ;;
	*) driver='file' ;;
	esac
	call=${driver}_$1
	shift
	case $call in zfs_clear | zfs_check | zfs_adopt | zfs_release | file_clear | file_check | file_adopt | file_release) ;;
	*) "$call" "$@" ;;
	esac
}

is_drbd() { [ "${1%/*}" = /dev/drbd/by-res ]; }

is_attached() {
	[ -e /proc/xen ] || command -v xl >/dev/null || return 1 # a storage server
	backends=$(xenstore-ls -f /local/domain/0) || die 'cannot read xenstore'
	if is_drbd "$1"; then
		case $backends in *"/params = \"${1##*/}\""* | *"/params = \"drbd:${1##*/}\""*) return 0 ;; esac
	fi
	printf '%s\n' "$backends" | sed -n 's,^[^ ]*/params = "[^/]*\(/.*\)".*,\1,p' |
	    xargs -rd '\n' readlink -m | grep -qxF "$(readlink -m "$1")"
}

idle() {
	! is_attached "$1" || die "$1 is in use by a VM"
	# Not lvs: it cannot tell while the mapping is out of date.
	case $1 in /dev/*) case $(dmsetup info -c --noheadings -o open "$1" 2>/dev/null) in *[1-9]*) die "$1 is in use" ;; esac ;; esac
}

vacant() { ! drive exists "$1" || die "$1 exists already"; }
size_of() { if is_drbd "$1"; then drbd_size "$1"; elif [ -b "$1" ]; then blockdev --getsize64 "$1"; else file_size "$1"; fi; }

read_raw() {
	if is_drbd "$1"; then
		drbd_read "$1"
	elif is_qcow2 "$1"; then
		open_scratch "$1"
		qemu-img convert -q -U -f qcow2 -O raw "$1" "$scratch" || exit 1
		cat "$scratch"
	elif [ -b "$1" ]; then # dom0's cache does not see what guests write
		dd if="$1" bs=1M iflag=direct status=none
	else
		cat -- "$1"
	fi
}

# Input: "OFFSET LENGTH\n" and that many bytes, repeated, then "end\n". The target
# is new, so only a thick volume needs its zeros written.
write_raw() {
	to=$1 conv=notrunc,sparse offset=
	if is_qcow2 "$1"; then
		open_scratch "$1"
		truncate -s "$(file_size "$1")" "$scratch"
		to=$scratch
	elif is_drbd "$1"; then
		drbdadm primary "${1##*/}"
		to=$(drbd_device "$1")
	fi
	drive clear "$1"
	while read -r offset length && [ "$offset" != end ]; do
		dd of="$to" bs=1M seek="$offset" count="$length" conv=$conv status=none \
		    iflag=fullblock,count_bytes oflag=seek_bytes
	done
	[ "$offset" = end ] || die 'the copy was cut short'
	! is_qcow2 "$1" || qemu-img convert -q -f raw -O qcow2 "$to" "$1"
	if is_drbd "$1"; then
		sync "$to"
		udevadm settle 2>/dev/null || true # udev opens what was written
		drbdadm secondary "${1##*/}"
	else
		sync "$1"
	fi
}

# DOMID PERCENT (PATH SNAPSHOT)...: several disks need a pause, which ends even
# if the connection does.
snapshot_all() {
	domid=$1 percent=$2
	shift 2
	if [ $# -gt 2 ]; then
		xl pause "$domid"
		trap 'xl unpause "$domid"' EXIT
	fi
	while [ $# -gt 0 ]; do
		drive snapshot "$1" "$2" "$percent"
		shift 2
	done
}

# PATH REPOSITORY::ARCHIVE OPTION...: borg runs here. Its server is at the other
# end of standard input and output, after one line with the passphrase.
read_into_borg() {
	IFS= read -r BORG_PASSPHRASE
	pipes=$(mktemp -d)
	trap 'rm -rf "$pipes"' EXIT
	mkfifo "$pipes/in" "$pipes/out"
	exec 3<&0
	cat <&3 >"$pipes/in" 2>/dev/null &
	cat "$pipes/out" &
	export BORG_PASSPHRASE BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes BORG_RELOCATED_REPO_ACCESS_IS_OK=yes
	export BORG_RSH="sh -c 'cat $pipes/in 2>&- & exec cat >$pipes/out'"
	path=$1 archive=$2 status=0
	shift 2
	read_raw "$path" | borg create "$@" "ssh://xendeck$archive" - >&2 || status=$?
	: 4<>"$pipes/out" 5<>"$pipes/in" # in case borg never opened them
	return $status
}

# NAME SECONDS, with the definition on standard input. A guest that has mounted
# its root writes to it. QEMU's disks have no counters: there it must attach them.
boot_test() {
	file=$(mktemp)
	trap 'rm -f "$file"' EXIT
	cat >"$file"
	connect_definition <"$file"
	xl create -q "$file" </dev/null >/dev/null
	domid=$(xl domid "$1") end=$(($(date +%s) + $2))
	while [ "$(date +%s)" -lt $end ]; do
		sleep 2
		xl domid "$1" >/dev/null 2>&1 || die 'the restored VM crashed or stopped'
		! grep -qsvx 0 /sys/bus/xen-backend/devices/vbd-"$domid"-*/statistics/wr_sect || return 0
		! xenstore-ls "backend/qdisk/$domid" 2>/dev/null | grep -q ' state = "4"' || return 0
	done
	die "the restored VM gave no sign of life within $2 s"
}

list() { # TYPE:LOCATION...
	! command -v vgs >/dev/null || lvm_list
	for pool; do
		case $pool in
		dir:* | qcow2:*) file_list "${pool%%:*}" "${pool#*:}" ;;
		zfs:* | drbd:* | iscsi:*) "${pool%%:*}_list" "${pool#*:}" ;;
		definitions:*) for f in "${pool#*:}"/deleted.*.disabled; do
			! file_exists "$f" || printf 'volume\t%s\t0\t\t\n' "$f"
		done ;;
		esac
	done
	echo listed
}

op=$1
shift
# A change runs to its end, and the clean-up after a lost connection waits for it.
case $op in create | cow | snapshot | snapshot_all | rename | unrename | remove | grow | shrink | rollback)
	trap '' HUP PIPE TERM
	exec 9</
	flock -w 3600 9
	;;
esac
case $op in
create) vacant "$1" && drive create "$@" ;;
cow | snapshot) vacant "$2" && drive "$op" "$@" ;;
remove) ! drive exists "$1" || { idle "$1" && drive remove "$1"; } ;;
rename) # another host may have done it in a shared directory
	drive exists "$1" || ! drive exists "$2" || exit 0
	vacant "$2" && idle "$1" && drive rename "$@"
	;;
unrename) drive exists "$2" || ! drive exists "$1" || { idle "$1" && drive rename "$@"; } ;;
grow)
	size=$(size_of "$1")
	[ "$size" -lt $(($2 * 1024)) ] || die "$1 is that large already"
	drive resize "$@"
	;;
shrink) idle "$1" && drive resize "$@" ;;
rollback | release) idle "$1" && drive "$op" "$@" ;;
adopt | check) for path; do drive "$op" "$path"; done ;;
copy) size=$(size_of "$1") && { echo 0 "$size" && read_raw "$1" && echo end; } | write_raw "$2" ;;
has_borg) command -v borg >/dev/null ;;
domid | pause) xl "$op" -- "$1" ;;
unpause) ! xl domname "$1" >/dev/null 2>&1 || xl unpause "$1" ;;
sum) read_raw "$1" | head -c "$2" | sha256sum ;;
drbd_node | drbd_finish | iscsi_idle | iscsi_logout | iscsi_withdraw | iscsi_describe | iscsi_store) "$op" "$@" ;;
destroy) ! xl domid "$1" >/dev/null 2>&1 || xl destroy "$1" ;;
idle | size_of | read_raw | write_raw | snapshot_all | read_into_borg | boot_test | list) "$op" "$@" ;;
*) die "unknown operation $op" ;;
esac
