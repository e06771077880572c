# shellcheck shell=sh
# The steps of `cluster stop` on a host. Each can be repeated.
#   timer SECONDS     power off then, even if xendeck can no longer reach the host
#   patience SECONDS  the same for a stop without a deadline: that timer does nothing
#   guests DOMIDS [PAUSED]
#                     ask these guests to shut down, without waiting for them
#   off DOMIDS        destroy these guests, and power off after the step has ended
#   cancel            undo "timer" and "patience"
set -eu
PATH=$PATH:/usr/sbin:/sbin
limit=${UPDATE_ROOT:-}/run/systemd/system/pacemaker.service.d/zz-xendeck-halt.conf
op=$1
shift

run_in() { # UNIT SECONDS COMMAND...
	unit=$1 seconds=$2
	shift 2
	systemctl -q is-active "$unit.timer" ||
	    systemd-run --quiet --collect --unit="$unit" --on-active="$seconds" --timer-property=AccuracySec=1s "$@"
	systemctl -q is-active "$unit.timer" || {
		echo "$unit.timer did not start" >&2
		exit 1
	}
}

power_off_in() { run_in "$1" "$2" systemctl --no-block poweroff; } # UNIT SECONDS

# Without the switch, Pacemaker would wait minutes for the fence of its peer.
limit_pacemaker() {
	systemctl -q is-active pacemaker || return 0
	mkdir -p "${limit%/*}"
	printf '[Service]\nTimeoutStopSec=30\nKillMode=mixed\nSendSIGKILL=yes\n' >"$limit"
	systemctl daemon-reload
}

# A guest without PV drivers can miss the power button. "cancel" stops the timer.
shut_down() { # DOMID
	while timeout 70 xl shutdown -F "$1" 2>&1 | grep 'ACPI power button'; do
		sleep 20
		systemctl -q is-active 'xendeck-deadline-*.timer' || return 0
	done
}

case $op in
timer)
	limit_pacemaker || echo "cannot limit Pacemaker's shutdown" >&2
	power_off_in "xendeck-deadline-$1" "$1" # of several, the earliest wins
	;;
patience)
	limit_pacemaker || echo "cannot limit Pacemaker's shutdown" >&2
	run_in xendeck-deadline-none "$1" true
	;;
guests)
	# xl waits a minute for a guest that does not answer. The caller sees which ones stop.
	for domid in ${2:-}; do timeout 10 xl unpause "$domid" || :; done
	for domid in ${1:-}; do shut_down "$domid" </dev/null >/dev/null 2>&1 & done
	sleep 1
	;;
off)
	for domid in ${1:-}; do timeout 10 xl destroy "$domid" & done
	wait
	power_off_in xendeck-poweroff 5
	;;
cancel)
	for timer in 'xendeck-deadline-*.timer' xendeck-poweroff.timer; do
		! systemctl -q is-active "$timer" || systemctl stop "$timer"
	done
	if [ "$(systemctl is-system-running)" = stopping ]; then
		echo 'the host is shutting down already; repeat this when it is off' >&2
		exit 1
	fi
	if [ -e "$limit" ]; then
		rm "$limit"
		systemctl daemon-reload
	fi
	;;
*) exit 2 ;;
esac
