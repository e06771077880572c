# shellcheck shell=sh
# Operations on this host's side of a mirror. Each takes /dev/drbd/by-res/NAME, and
# mirrorside.c looks at the result.

# Prints nothing if it is not up.
mirror_state() {
	events=$(drbdsetup events2 --now --statistics all) || exit 1
	printf '%s\n' "$events" | grep -F " name:${1##*/} " || true
}

mirror_admin() { # PATH COMMAND [OPTION...]
	drbd_ours "$1"
	resource=${1##*/}
	shift
	drbdadm "$@" "$resource"
}

mirror_load() { # PATH up|attach
	drbd_ours "$1"
	lv=$(drbd_below "$1")
	lvm_activate "$lv"
	lvm_activate "$lv.md"
	drbd_limit_discards
	modprobe drbd
	drbd_format_meta "$1" # a fill may have broken off before that
	drbdadm "$2" "${1##*/}"
}

mirror_compare() { drbd_setup "$1" verify "$2"; } # PATH OPTION

# PATH: "SECTOR SECTORS;" for the first places in which its last comparison found a
# difference. DRBD logs "drbd100: Out of sync: start=4096, size=8 (sectors)".
mirror_differences() {
	minor=$(drbdadm sh-minor "${1##*/}")
	dmesg | awk -F '[=, ]+' -v lead="drbd$minor: " '!index($0, lead) { next }
	    /-> VerifyS/ { list = ""; n = 0 }
	    /Out of sync: start=/ && n++ < 256 { list = list $(NF - 3) " " $(NF - 1) ";" }
	    END { print list }'
}

# On the Primary, which then sends the blocks that a comparison has marked.
mirror_resend() {
	if drbdsetup show "${1##*/}" | grep -Eq 'allow-two-primaries([[:space:]]+yes)?;'; then
		die "$1 differs between the hosts, and cannot be repaired while two Primaries are allowed"
	fi
	mirror_admin "$1" disconnect
	mirror_admin "$1" connect
}

mirror_force() {
	mirror_admin "$1" primary --force
	drbd_close "$1"
}

# Until the next boot, the side is not in doubt: see health.sh.
mirror_trust() { : >"${UPDATE_ROOT:-}/run/xendeck-current.$(drbdadm sh-minor "${1##*/}")"; }
