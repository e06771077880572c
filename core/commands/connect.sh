# shellcheck shell=sh
# Makes a DRBD or iSCSI disk ready for a VM, or fails. Jobs, storage tasks and the
# OCF agent share these functions.
PATH=$PATH:/usr/sbin:/sbin

refuse() {
	printf '%s\n' "$1" >&2
	exit 1
}

connect_iscsi() {
	portal=${1#/dev/disk/by-path/ip-} target=${1#*-iscsi-}
	portal=${portal%%-iscsi-*} target=${target%-lun-*}
	[ ! -b "$1" ] || return 0
	command -v iscsiadm >/dev/null || refuse 'iscsiadm is missing; install the package open-iscsi'
	# An existing record may hold CHAP secrets. Status 15: logged in already.
	iscsiadm -m node -p "$portal" -T "$target" >/dev/null 2>&1 || iscsiadm -m node -p "$portal" -T "$target" -o new >/dev/null
	iscsiadm -m node -p "$portal" -T "$target" --login >/dev/null || [ $? = 15 ] || refuse "cannot log in to $target at $portal"
	iscsiadm -m node -p "$portal" -T "$target" --rescan >/dev/null
	for _ in $(seq 150); do
		[ ! -b "$1" ] || return 0
		sleep 0.2
	done
	refuse "$1 did not appear after the login"
}

# DRBD takes a while to notice that its peer has lost power, or to connect.
connect_drbd() {
	command -v drbdsetup >/dev/null || refuse 'drbdsetup is missing; install the package drbd-utils'
	case $1 in
	*/by-res/*) resource=${1#*/by-res/} resource=${resource%%/*} ;;
	*) resource=$(drbdsetup events2 --now all | awk -v m="minor:${1#/dev/drbd}" '$2 == "device" && $5 == m { print substr($3, 6) }') ;;
	esac
	for _ in $(seq 30); do
		state=$(drbdsetup events2 --now all | grep -F " name:$resource ") || refuse "DRBD $resource is not up; run: drbdadm up $resource"
		fault=$(printf '%s\n' "$state" | awk -v mode="$2" '
		    $2 == "device" { disks++; if (!/ disk:UpToDate/) stale = 1 }
		    $2 == "resource" && / role:Primary/ { primary = 1 }
		    $2 == "connection" && / connection:Connected/ { linked = 1; if (/ role:Primary/) taken = 1 }
		    END {
			if (stale || !disks) print "is not UpToDate here"
			else if (!primary && taken) print "is still Primary on its peer"
			else if (!primary && !linked && mode != "alone") print "is disconnected, so its peer may have newer data"
		    }')
		[ -n "$fault" ] || return 0
		sleep 2
	done
	refuse "DRBD $resource $fault"
}

# PATH paired|alone. alone: DRBD's peer is known to have no newer data.
connect() {
	case $1 in
	/dev/drbd*) connect_drbd "$@" ;;
	*) connect_iscsi "$1" ;;
	esac
}

# Logs in to the LUNs of the definition on standard input.
connect_definition() {
	sed 's/#.*//' | grep -oE '/dev/disk/by-path/ip-[^, ]*-lun-[0-9]+' | while read -r lun; do connect_iscsi "$lun" </dev/null; done
}
