# shellcheck shell=bash
# What a check needs from this machine, and which tier runs it.
#
#	need root netns            skips the rest of the check without these
#	if have root; then ...     skips only that part
#	exhaustive || exit 0       the rest runs only in make check-all
#	# tier: all                at the top: so does the whole check
#
# tests/run counts a check as skipped if it prints a line "SKIPPED: REASON".

skip() { # REASON
	echo "SKIPPED: $*"
	[ "${bad:-0}" = 0 ] || exit 1
	exit 77
}

# An ordinary user needs a user namespace around any other.
unshare_options=()
[ "$EUID" = 0 ] || unshare_options=(--map-current-user --keep-caps)

# Prints what is missing, if anything.
missing() { # NEED
	case $1 in
	root)
		[ "$EUID" = 0 ] || echo root
		;;
	mountns)
		unshare "${unshare_options[@]}" --mount mount -t tmpfs none /run || echo 'mount namespaces'
		;;
	pidns)
		unshare "${unshare_options[@]}" --pid --fork --mount-proc true || echo 'PID namespaces'
		;;
	netns)
		unshare "${unshare_options[@]}" --net ip link add one type veth peer name two || echo 'network namespaces'
		;;
	fuse)
		unshare "${unshare_options[@]}" --mount true 3<>/dev/fuse || echo FUSE
		;;
	ping)
		ping -c 1 127.0.0.1 >/dev/null || echo 'the right to ping'
		;;
	cgroup2)
		[ -w "$(findmnt -nfo TARGET -t cgroup2)" ] || echo 'a writable cgroup2'
		;;
	*)
		command -v "$1" >/dev/null || echo "the program $1"
		;;
	esac
}

have() { # NEED...
	local need lack
	for need; do
		lack=$(missing "$need" 2>/dev/null)
		[ -z "$lack" ] || { echo "SKIPPED: needs $lack" && return 1; }
	done
}

need() { # NEED...
	local line
	line=$(have "$@") || skip "${line#SKIPPED: }"
}

# Starts the check again in namespaces of its own, unless it has them.
isolate() { # [--net] "$0" ARGUMENT...
	[ -z "${CHECK_ISOLATED:-}" ] || return 0
	need mountns
	[ "$1" != --net ] || need netns
	CHECK_ISOLATED=yes exec unshare "${unshare_options[@]}" --mount "$@"
}

# A check that is started by hand runs whole.
exhaustive() { [ "${TIER:-all}" = all ]; }
