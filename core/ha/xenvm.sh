# shellcheck shell=sh disable=SC2154
# The resource agent ocf:xendeck:xenvm, which follows connect.sh. It reports
# "not running" (7) only from a complete list of domains, and "not installed" (5)
# only on a node that has booted without Xen. Tests set HEALTH_ROOT.
name=${OCF_RESKEY_name:-} file=${OCF_RESKEY_xmfile:-}
seconds=$((${OCF_RESKEY_CRM_meta_timeout:-300000} / 1000))

fail() { refuse "ocf-exit-reason:$1"; }

# Without sysfs, the absence of its files proves nothing.
lacks_xen() {
	root=${HEALTH_ROOT:-}
	[ -d "$root/sys/kernel" ] && [ ! -e "$root/proc/xen" ] && ! grep -qsx xen "$root/sys/hypervisor/type" && ! xl list >/dev/null 2>&1
}

# Pacemaker has fenced a peer that is gone, and DRBD's fencing policy decides
# whether this side is current. See failover-other.md.
connect_disks() {
	connect_definition <"$file" || return
	sed 's/#.*//; s,drbd:,/dev/drbd/by-res/,g' "$file" | grep -oE '/dev/drbd([0-9]+|/by-res/[A-Za-z0-9_.+-]+)' |
	    while read -r disk; do connect_drbd "$disk" alone </dev/null; done
}

# Sets $ids to the VM's domains, with the halves of a migration, and $state to the
# flags of the whole one. Without xenstore, xl lists every name as "(null)".
look() {
	list=$(xl list) || fail 'xl list failed'
	found=$(printf '%s\n' "$list" | name=$name awk '
	    NR == 1 { name = ENVIRON["name"]; next }
	    NF < 6 { broken = 1; next }
	    { id = $(NF - 4); flags = $(NF - 1); sub(/ +[0-9]+ +[0-9]+ +[0-9]+ +[^ ]+ +[^ ]+$/, "") }
	    id == 0 && $0 != "(null)" { dom0 = 1 }
	    $0 == name { state = flags }
	    $0 == name || $0 == name "--incoming" || $0 == name "--migratedaway" { ids = ids " " id }
	    END { print state ":" ids; exit broken || !dom0 }') || fail 'xl list is incomplete'
	state=${found%%:*} ids=${found#*:}
}

# A guest that reboots has no domain for a moment, but its xl still has its log open.
is_returning() {
	for pid in $(pidof xl); do
		case $(readlink "/proc/$pid/fd/1") in "/var/log/xen/xl-$name.log" | "/var/log/xen/xl-$name--incoming.log") return 0 ;; esac
	done
	return 1
}

settle() {
	for _ in $(seq 20); do
		look
		case $state in '' | ???s?? | ?????d) is_returning || return 0 ;; *) return 0 ;; esac
		sleep 1
	done
	[ -n "$ids" ] || fail "xl is still restarting $name"
}

monitor() {
	settle
	[ -n "$ids" ] || exit 7
	case $state in ???---) ;; *) fail "$name has crashed, or is half migrated" ;; esac
}

# Sets $next to when to ask again: a guest without PV drivers can miss the power button.
shut_down() {
	said=$(for id in $ids; do timeout $((end - now)) xl shutdown -F "$id" 2>&1; done)
	printf '%s\n' "$said" >&2
	case $said in *'ACPI power button'*) next=$(($(date +%s) + 20)) ;; *) next=$end ;; esac
}

# The file tells pacemaker.sh, which waits for this stop.
report_kill() {
	echo "$name did not shut down in time, and was killed" >&2
	touch "${HEALTH_ROOT:-}/run/xendeck-killed.${OCF_RESOURCE_INSTANCE:-}"
}

stop() {
	end=$(($(date +%s) + seconds * 2 / 3)) next=0
	settle
	while look && now=$(date +%s) && [ "$now" -lt $end ]; do
		case $state in ??----) ;; *) break ;; esac
		if [ "$now" -ge $next ]; then shut_down; else sleep 1; fi
	done
	settle
	for id in $ids; do xl destroy "$id"; done
	case $state in ???---) report_kill ;; esac
	settle
	[ -z "$ids" ] || fail "cannot destroy $name"
}

migrate_to() {
	to=$OCF_RESKEY_CRM_meta_migrate_target ssh='ssh -o BatchMode=yes -o ServerAliveInterval=5 -o ServerAliveCountMax=6'
	address=$(crm_attribute -t nodes --node="$to" -n xendeck-address -G -q -d "$to") || fail 'crm_attribute failed'
	! grep -q /dev/disk/by-path/ip- "$file" || $ssh "$address" "$0" connect <"$file" || fail "$to cannot reach the disks"
	for resource in $(xenstore-ls "backend/vbd/$(xl domid "$name")" | sed -n 's/.*physical-device = "93:\(.*\)"/\1/p'); do
		[ "$(drbdsetup dstate $((0x$resource)))" = UpToDate/UpToDate ] || fail 'DRBD is not in sync'
	done
	xl migrate -s "$ssh" "$name" "$address" || fail 'xl migrate failed'
}

case ${1:-} in
meta-data)
	exec cat <<-END
	<?xml version="1.0"?>
	<resource-agent name="xenvm" version="1"><version>1.0</version>
	<longdesc lang="en">A Xen guest, run by xl</longdesc><shortdesc lang="en">Xen guest</shortdesc>
	<parameters>
	<parameter name="name" required="1" unique="1"><longdesc lang="en">The guest's name</longdesc>
	<shortdesc lang="en">Name</shortdesc><content type="string"/></parameter>
	<parameter name="xmfile" required="1" unique="1"><longdesc lang="en">Its xl.cfg</longdesc>
	<shortdesc lang="en">Definition</shortdesc><content type="string"/></parameter>
	</parameters>
	<actions><action name="start" timeout="300s"/><action name="stop" timeout="300s"/>
	<action name="monitor" timeout="120s" interval="30s"/><action name="migrate_to" timeout="3000s"/>
	<action name="migrate_from" timeout="120s"/><action name="meta-data" timeout="5s"/>
	<action name="validate-all" timeout="5s"/></actions></resource-agent>
	END
	;;
connect)
	connect_definition
	exit
	;;
esac
[ -n "$name" ] && [ -n "$file" ] || exit 6
# Pacemaker takes any other error for "may be running here", and restarts the VM.
if lacks_xen; then
	[ "$1" != stop ] || exit 0
	echo 'ocf-exit-reason:this node has booted without Xen' >&2
	exit 5
fi
case $1 in
monitor | migrate_from) monitor ;;
stop | migrate_to) "$1" ;;
validate-all) [ -r "$file" ] || exit 5 ;;
start)
	settle
	[ -n "$ids" ] || { connect_disks && xl create -q "$file" </dev/null; } || fail "cannot start $name"
	monitor
	;;
*) exit 3 ;;
esac
