# shellcheck shell=bash disable=SC2034
# Places and small tools for all parts of the rig. Its processes share their
# state through files in $R, a tmpfs that only the sandbox sees:
#
#   hosts, failures, fences   one line for each
#   victims                   "SENDER HOST" for each fence of a host that had power
#   layer/                    what all machines have on top of the image
#   xen/                      /xen in every machine
#   xen/alarms                the alarms that xendeck has delivered
#   xen/all-alarms.tsv        the same as event, kind, subject, text and next step
#   xen/alarms.tsv            those of them that a mail or webhook would get
#   xen/gate, xen/held        a pattern for the mocks' calls that must wait, and those that do
#   xen/HOST/                 the state of the mock xl; see tests/fixtures/bin/dom0
#   HOST/root/                its root file system, also while it is off
#   HOST/vg0/                 its thin volumes
#   HOST/number               the last byte of its addresses
#   HOST/on                   exists while it has power
#   HOST/running              exists until its last process has ended
#   HOST/pid                  the parent of its init
#   HOST/log                  errors from starting the container
#   HOST/bmc-dead             its BMC does not answer while this exists
#   HOST/bmc-waits            its BMC does not switch until this is gone

rig=$(realpath "$(dirname "${BASH_SOURCE[0]}")/..")
project=${rig%/tests/cluster}
R=/run/rig

# A prefix for all that runs in a container. It keeps services away from the
# kernel, the clock and the devices. systemd needs sys_admin, so this prevents
# accidents and is no jail.
dropped=-sys_boot,-sys_module,-sys_time,-sys_nice,-sys_rawio,-mknod,-syslog
dropped+=,-ipc_lock,-wake_alarm,-audit_control,-audit_read
confined=(
	/usr/bin/env -i --default-signal PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin
	setpriv --bounding-set "$dropped"
)

say() { echo "== $(date +%T) +${SECONDS}s $*"; }

has_kernel() { [ -e "$R/$1/root.qcow2" ]; } # MACHINE: see drbd/rig.sh

not() { ! "$@"; }

# Polls until the command succeeds; $pause is the interval in seconds.
wait_for() { # SECONDS COMMAND...
	local deadline=$((SECONDS + $1))
	until "${@:2}" >/dev/null 2>&1; do
		[ $SECONDS -lt $deadline ] || return 1
		sleep "${pause:-2}"
	done
}
