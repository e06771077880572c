#!/bin/bash
# The reserve of ha-node reserve, on small file systems that really fill up.
# shellcheck disable=SC2317 # until_true and the exit trap call the functions
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
isolate "$0" "$@"
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
root=$tmp/root count=0 keeper=
mkdir -p "$root" "$tmp/bin"
printf '#!/bin/sh\ncat "%s"\n' "$tmp/links" >"$tmp/bin/corosync-cfgtool"
chmod +x "$tmp/bin/corosync-cfgtool"

at_end() {
	[ -n "$keeper" ] || return 0
	kill "$keeper"
	wait "$keeper" || :
	keeper=
	umount --lazy "$root"
}

reports() { HEALTH_ROOT=$root sh -c '. backends/observe/health.sh && health' | grep -q "$1"; }
awaits() { until_true 60 "$@" || fail "not true: $*"; }
can_write() { head -c 1M /dev/zero >"$root/new" && rm "$root/new"; } 2>/dev/null
fill_blocks() { ! cat /dev/zero >>"$root/junk/big"; } 2>/dev/null
fill_inodes() { while true >"$root/junk/$count"; do ((++count)); done; } 2>/dev/null
spends() { "$1" && reports '^disk-full' && "$1" && ! can_write; }

story() { # FILLER MOUNT-ARGUMENT...
	round=$*
	mount "${@:2}" "$root" || fail 'cannot mount'
	mkdir -p "$root"/{junk,run/xendeck-reserve}
	echo 'nodeid: 2: connected' >"$tmp/links"
	PATH=$tmp/bin:$PATH UPDATE_ROOT=$root "$build/xendeck" ha-node reserve &
	keeper=$!
	awaits reports 'disk /.ok'
	kill -STOP "$keeper" # or the filler may take what it frees, and spend the reserve at once
	"$1"
	kill -CONT "$keeper"
	awaits can_write
	awaits reports 'disk /.critical full, and HA depends'
	awaits spends "$1"
	[ -e "$root/.xendeck-reserve/255" ] || fail 'the half for a failover is gone'
	echo 'nodeid: 2: disconnected' >"$tmp/links"
	awaits can_write
	rm -r "$root/junk"
	awaits reports 'disk /.ok'
	# As ext4 after an error: only opening a file shows that it is read-only.
	mount --bind -r "$root"/.xendeck-reserve/{0,0}
	awaits reports '^disk-full'
	awaits reports 'disk /.critical read-only'
	at_end
}

round='the unit is missed, but not while the host boots or shuts down'
mkdir -p "$root"/{etc/systemd/system/multi-user.target.wants,var/lib/pacemaker,proc/net}
ln -s none "$root/etc/systemd/system/multi-user.target.wants/xendeck-ha-reserve.service"
ln -s /bin/false "$tmp/bin/crm_mon"
! reports 'not kept' || fail 'it warns without Pacemaker'
echo cib_ro >"$root/proc/net/unix"
PATH=$tmp/bin:$PATH reports 'not kept' || fail 'it does not warn'

round='a host without HA has become read-only'
mkdir -p "$root/var/log"
! reports read-only || fail 'it is called read-only'
mount --bind -r "$root"/var/{log,log}
reports 'disk /var/log.critical read-only' || fail 'it goes unnoticed'
umount "$root/var/log"

story fill_blocks -t tmpfs -o size=96M none
exhaustive || exit 0
story fill_inodes -t tmpfs -o size=96M,nr_inodes=2000 none
exit $bad
