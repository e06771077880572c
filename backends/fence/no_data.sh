# shellcheck shell=sh
# DRBD's pri-on-incon-degr handler: a Primary has frozen, as it reaches no current data.
# It may wait for a lost link. If its last disk has failed instead, the guest must get
# errors: it could not be killed, and an attach would retry its write on one side only.
exec </dev/null >/dev/null 2>&1
PATH=$PATH:/usr/sbin:/sbin

# resume-io fails the requests that went to the peer only without a connection.
fail_requests() { # NAME
	drbdadm disconnect --force "$1"
	drbdadm resume-io "$1"
	drbdadm connect "$1"
}

# NAME. A side that resume-io has thawed also shows DUnknown. The kernel logs a freeze
# on a line of its own, unless the link caused it.
has_lost_last_disk() {
	case $(drbdadm dstate "$1") in
	'' | *UpToDate*) return 1 ;;
	*/DUnknown) dmesg | grep -F "drbd $1: " | grep -F 'susp( 0 -> 1 )' | tail -n 1 | grep -qvF 'conn(' ;;
	esac
}

if has_lost_last_disk "${DRBD_RESOURCE:?}"; then
	fail_requests "$DRBD_RESOURCE" & # those commands wait for the thread that runs this
fi
