# shellcheck shell=sh disable=SC2154
# Answers the questions of probe.h, after needs.sh.
# It only reads. $1 is "tell" or "need"; each
# further argument is one question. "tell" prints a line per question, with tabs
# between xendeck-probe:ASK:SAID[/REASON], the argument and the text. "need"
# reports each answer other than yes on stderr and exits with 1.
#
# A block device is identified by its LVM UUIDs or its WWID, because two hosts
# may have different volumes of one name.
#
# The xl that received a guest stays as its monitor with the same arguments, but
# its input is then /dev/null (tools/xl/xl_utils.c, do_daemonize).
LC_ALL=C; export LC_ALL
PATH=$PATH:/usr/sbin:/sbin
mode=$1; shift; bad=0
# shellcheck disable=SC2034 # needs.sh reads it
S=
say() {
	t=$2
	case $t in *[!\ -~]*) plain=no ;; *) plain=yes ;; esac
	[ $plain = yes ] && [ ${#t} -le 400 ] ||
	    t=$(printf %s "$2" | tr '\000-\037\177' ' ' | cut -c 1-400)
	if [ "$mode" = tell ]; then
		printf 'xendeck-probe:%s:%s\t%s\t%s\n' "$ask" "$1" "$arg" "$t"
	elif [ "$1" != yes ]; then
		printf '%s: %s\n' "$arg" "$t" >&2
		bad=1
	fi
}
volume() {
	u=$(dmsetup info -c --noheadings -o uuid "$1" 2>/dev/null)
	case $u in
	LVM-*) u=${u#LVM-}; echo "lvm:${u%%-*}"; return ;;
	mpath-*) wwid "${u#mpath-}"; return ;;
	esac
	d=$(readlink -f "$1")
	case $d in /dev/drbd*) echo "drbd:${d#/dev/}"; return ;; esac
	s=$(sysfs "$1") part=
	[ ! -e "$s/partition" ] || part=-part$(cat "$s/partition") s=$s/..
	u=$(cat "$s/wwid" "$s/device/wwid" 2>/dev/null | head -n 1)
	[ -n "$u" ] || u=$(lsblk -dnro WWN "$1" 2>/dev/null)
	[ -z "$u" ] || wwid "$u$part"
}
# sysfs, lsblk and multipath write one WWID in three ways.
wwid() {
	printf 'wwn:%s\n' "$1" | sed 's/:naa\./:3/; s/:0x/:3/; s/:eui\./:2/; s/ /_/g'
}
sysfs() {
	n=$(stat -Lc %t:%T "$1")
	echo "/sys/dev/block/$((0x${n%:*})):$((0x${n#*:}))"
}
# MINOR STATES. A VM may leave a failed or stale disk for a connected, current one.
drbd_serves() {
	case $(drbdsetup role "$1" 2>/dev/null):$2 in
	*/Primary:UpToDate/* | Primary/Secondary:*/UpToDate) ;;
	*) return 1 ;;
	esac
}
# Prints each DRBD device at or below sysfs folder $1 that is not in sync. A
# disconnected node still calls its own disk UpToDate, so the peers count too.
drbd_faults() {
	n=$(cat "$1/dev" 2>/dev/null)
	if [ "${n%:*}" = 147 ]; then
		state=$(drbdsetup dstate "${n#*:}" 2>/dev/null)
		case $state in
		UpToDate/*) [ -n "$(echo "$state" | sed 's,UpToDate/*,,g')" ] || return 0 ;;
		esac
		! drbd_serves "${n#*:}" "$state" || return 0
		echo "drbd${n#*:} is ${state:-not up}"
	fi
	for below in "$1"/slaves/*; do
		[ ! -e "$below" ] || drbd_faults "$below"
	done
}
in_sync() {
	fault=$(drbd_faults "$1")
	[ -n "$fault" ] || return 0
	say no/drbd "needs DRBD connected and UpToDate on the target, but $fault"
	return 1
}
asleep() {
	l=${1#/dev/}
	case $l in
	mapper/*) l=$(printf %s "${l#mapper/}" | sed 's/--/ /g; s,-,/,; s/ /-/g') ;;
	esac
	case $l in */*/*|"$1") return ;; */*) ;; *) return ;; esac
	lvs --noheadings -o vg_uuid,lv_uuid "$l" 2>/dev/null | tr -d ' \n-'
}
disk() {
	want=$1 p=$2
	case $p in
	/dev/drbd/by-res/*)
		[ -b "$p" ] || p=$(drbdadm sh-dev "${p#/dev/drbd/by-res/}" 2>/dev/null | head -n 1) ;;
	esac
	# A Secondary cannot be opened, so sysfs is asked.
	if [ "${p#/dev/drbd[0-9]}" != "$p" ] && [ -e "/sys/block/${p#/dev/}/dev" ]; then
		in_sync "/sys/block/${p#/dev/}" || return
		identify block $(($(cat "/sys/block/${p#/dev/}/size") * 512)) "drbd:${p#/dev/}"
		return
	fi
	device=$p
	[ ! -f "$p" ] || device=$(findmnt -nro SOURCE -T "$p" 2>/dev/null | tail -n 1)
	[ ! -b "$device" ] || in_sync "$(sysfs "$device")" || return
	if [ -b "$p" ]; then
		id=$(volume "$p")
		case $id in lvm:*)
			if dmsetup table "$p" 2>/dev/null | grep -q snapshot-origin; then
				say no/snapshot 'has a snapshot, which ties it to its present host'
				return
			fi ;;
		esac
		size=$(blockdev --getsize64 "$p" 2>/dev/null)
		kind=block
	elif [ -f "$p" ]; then
		id=$(findmnt -nro FSTYPE,SOURCE -T "$p" 2>/dev/null | tail -n 1)
		size=$(stat -Lc %s "$p" 2>/dev/null)
		kind='file'
		case $id in
		nfs*|ceph*|glusterfs*|fuse.gluster*|gfs2*|ocfs2*)
			id=net:${id#* } ;;
		*) id=local: ;;
		esac
	elif [ -e "$p" ]; then
		say no 'is neither a block device nor a file'; return
	else
		id=$(asleep "$p")
		if [ -n "$id" ]; then
			say no "inactive lvm:$id"
		else
			say no 'is missing'
		fi
		return
	fi
	identify "$kind" "$size" "$id"
}
identify() { # KIND SIZE ID
	if [ "$want" != - ] && [ "$want" != "$3" ]; then
		say no "is another volume: ${3:-unknown}, not $want"
	else
		say yes "$1 ${2:-0} $3"
	fi
}
# maybe: primary.sh allows it for the time of a migration.
dual() {
	case $1 in */by-res/*) r=${1#*/by-res/} ;; *) r=${1#/dev/drbd} ;; esac
	f=/etc/drbd.d/xendeck-${r%%/*}.res
	if [ -r "$f" ] && ! grep -Eq '^[^#]*allow-two-primaries( +yes)? *;' "$f"; then
		say maybe 'only during a migration'
		return
	fi
	case $(drbdsetup show "${r%%/*}" 2>/dev/null | tr -d ' \t') in
	*allow-two-primariesyes*) say yes '' ;;
	'') say cannot 'drbdsetup shows nothing' ;;
	*) say no 'allows only one primary' ;;
	esac
}
bridge() {
	if [ -d "${LINKS_ROOT:-}/sys/class/net/$1/bridge" ] ||
	    ovs-vsctl --timeout=5 br-exists "$1" 2>/dev/null; then
		say yes ''
	else
		say no 'there is no such bridge'
	fi
}
vlan() {
	s=${UPDATE_ROOT:-}/etc/xen/scripts/vif-xendeck-vlan
	if [ ! -x "$s" ]; then
		say no 'the hotplug script for VLANs is missing; xendeck host add installs it'
	elif e=$("$s" check "$1" 2>&1) && [ -z "$e" ]; then
		say yes ''
	else
		say no "${e:-$s has failed}"
	fi
}
# The second try is for a host that accepts the connection but is slow to greet.
login() {
	if e=$(set -f; exec ssh -n -o BatchMode=yes -o ConnectTimeout=${2:-8} $1 'command -v xl' 2>&1 >/dev/null); then
		say yes ''
	else
		case $2:$e in
		:*'Connection to '*' timed out'*|:*'during banner exchange'*) login "$1" 45; return ;;
		esac
		e=$(printf '%s\n' "$e" | grep -v '^Warning:' | tail -n 1)
		case $e in
		*'timed out'*|*'closed by'*|*'reset by'*) say cannot "$e" ;;
		*) say no "${e:-there is no xl for root there}" ;;
		esac
	fi
}
cpu() {
	h=$(exec xl info 2>/dev/null)
	case $h in *hw_caps*) ;; *) h= ;; esac
	h=${h#*hw_caps*: }
	h=${h%%[[:space:]]*}
	case $h in
	''|*[!0-9a-f:]*) say cannot 'xl info reports no hw_caps'; return ;;
	esac
	[ "$1" != - ] || { say yes "$h"; return; }
	rest=$h: want=$1:
	while [ -n "$want" ]; do
		w=${want%%:*} g=${rest%%:*}
		if [ $((0x${w:-0} & ~0x${g:-0})) -ne 0 ]; then
			say no "lacks processor features: $h"; return
		fi
		want=${want#*:} rest=${rest#*:}
	done
	say yes "$h"
}
# The words of core/xen/cpupolicy.c, each as LEAF.SUBLEAF.REGISTER or MSR.HALF.
# xen-cpuid omits empty leaves.
policy() {
	case $1 in
	pv) title='PV Max' domid='' ;;
	hvm) title='HVM Max' domid='' ;;
	*) title="Domain $1" domid=$1 ;;
	esac
	if e=$(xen-cpuid "-p$domid" 2>/dev/null) && e=$(printf '%s\n' "$e" | awk -v title="$title policy:" '
	    function short(x) { sub(/^0+/, "", x); return x == "" || x == "ffffffff" ? "0" : x }
	    /^[^ ]/ { on = index($0, title) == 1 }
	    on && split($1, at, ":") == 2 && split($3, r, ":") == 4 {
		for (i = 1; i <= 4; i++) v[short(at[1]) "." short(at[2]) "." substr("abcd", i, 1)] = r[i]
	    }
	    on && length($3) == 16 { v[short($1) ".high"] = substr($3, 1, 8); v[short($1) ".low"] = substr($3, 9) }
	    END {
		if (!("1.0.d" in v)) exit 1
		n = split("0.0.b 0.0.a 80000000.0.a 7.0.a 1.0.c 1.0.d 7.0.b 80000001.0.c 80000001.0.d 7.0.c 7.0.d " \
		    "7.1.a 7.1.b 7.1.c 7.1.d 7.2.d d.1.a 80000007.0.d 80000008.0.b 80000021.0.a ce.low 10a.low 10a.high", w, " ")
		for (i = 1; i <= n; i++) printf "%s:", (w[i] in v) ? v[w[i]] : "00000000"
	    }'); then
		say yes "$e"
	else
		say cannot 'xen-cpuid reports no such policy'
	fi
}
is_xl() {
	{ tr '\000' '\n' <"$1"; } 2>/dev/null | {
		read -r w && [ "${w##*/}" = xl ] || exit 1
		a=no b=no
		[ -n "$3" ] || b=yes
		while read -r w; do
			case " $2 " in *" $w "*) a=yes ;; esac
			if [ "$w" = "$3" ] || [ "$w" = "$4" ]; then
				b=yes
			fi
		done
		[ $a = yes ] && [ $b = yes ]
	}
}
idle() {
	for f in $(grep -las -e migrate -e save /proc/[0-9]*/cmdline); do
		is_xl "$f" "$1" "$2" "$3" || continue
		[ "$1" != migrate-receive ] || [ /dev/null != "$(readlink "${f%cmdline}fd/0")" ] || continue
		f=${f#/proc/}
		say no "xl is still running: process ${f%%/*}"
		return
	done
	if [ -r /proc/1/cmdline ]; then say yes ''; else
		say cannot '/proc cannot be read'
	fi
}
reaches() {
	if e=$(ping -c 1 -w 3 "$1" 2>&1); then
		say yes "$(ip neigh show "$1" 2>/dev/null | sed -n 's/.* lladdr \([0-9a-f:]*\).*/\1/p' | head -n 1)"
	else
		case $e in *'100% packet loss'*) say no 'no reply' ;; *) say cannot "$e" ;; esac
	fi
}
# D-Bus may have stopped already. Without root, systemctl then prints no state.
is_stopping() {
	if [ -d "${UPDATE_ROOT:-}/run/systemd/system" ]; then
		case $(timeout 20 systemctl is-system-running 2>/dev/null) in
		running | degraded | starting | initializing | maintenance) return 1 ;;
		stopping) return 0 ;;
		esac
		[ -e "${UPDATE_ROOT:-}/run/nologin" ]
	else
		case $(runlevel 2>/dev/null) in *' '[06]) ;; *) return 1 ;; esac
	fi
}
# DOMID NAME, with core/xen/xllog.sh. The domain is known to be gone.
crashed() {
	log=${HEALTH_ROOT:-}/var/log/xen/xl-$2
	if is_stopping; then
		say maybe 'the host is shutting down'
	elif [ ! -r "$log.log" ] && [ ! -r "$log--incoming.log" ]; then
		say cannot "cannot read /var/log/xen/xl-$2.log"
	else
		case $(xl_read_logs "$1" "$log.log" "$log--incoming.log" | cut -f 1,3 | cut -d ' ' -f 1,2) in
		*waits*) say maybe 'xl is still rebooting it' ;;
		*crash* | *rebooting*) say yes '' ;;
		*) say no 'did not crash' ;;
		esac
	fi
}
# A busybox shell names its own applets without a path. Our programs tell their versions.
# shellcheck disable=SC3013 # dash and busybox have -ef
tool() {
	if [ "$1" = gnudd ] && ! command -v gnudd >/dev/null; then
		p=$(dd --version 2>/dev/null)
		case $p in
		*uutils*\ 0.[0-9].* | *uutils*\ 0.1[01].*)
			say no "is missing, and the dd of uutils ${p##* } may fail to read SATA, SAS and DRBD disks" ;;
		*) say yes '' ;;
		esac
	elif ! p=$(command -v "$1"); then
		say no 'is missing'
	elif [ "$p" = "$1" ] || [ "$p" -ef "$(command -v busybox)" ]; then
		say no "is only busybox's"
	elif [ "${1%-agent}" = xendeck ]; then
		say yes "$(timeout 10 "$p" --version </dev/null 2>/dev/null)"
	else
		say yes ''
	fi
}
configuration() { # DOMID
	# shellcheck disable=SC2086 # sudo has an option
	${XENDECK_SUDO:-} "$(command -v xl || echo xl)" list -l "$1" 2>/dev/null
}
for q; do
	ask=${q%% *} arg=${q#* }
	case $ask in
	disk) disk "${arg%% *}" "${arg#* }" ;;
	bridge) bridge "$arg" ;;
	address | cpupool | forwards | promotes | accepts) "need_$ask" "$arg"; say "$said" "$why" ;;
	vlan) vlan "$arg" ;;
	dual) dual "$arg" ;;
	tool) tool "$arg" ;;
	file) case $arg in /etc/xen/scripts/*-filtered | /etc/xen/scripts/*-trunk | /etc/xen/scripts/xendeck-filter.*) file=${FILTER_ROOT:-}$arg ;; *) file=$arg ;; esac
	    if [ -r "$file" ] && { [ -f "$file" ] || [ "${arg%/}" != "$arg" ]; }; then say yes ''
	    elif [ "${arg%/*}" = /usr/lib/grub-xen ]; then say no 'is missing; install the package grub-xen-host'
	    else say no 'is not a readable file'; fi ;;
	unused) if ping -c 1 -w 1 "$arg" >/dev/null 2>&1; then say no 'this address is in use'
	    else say yes ''; fi ;;
	silent) if ping -c 1 -w 2 "$arg" >/dev/null 2>&1; then say no 'answers pings, so the host is not off; check its fence device'
	    else say yes ''; fi ;;
	ssh) login "$arg" ;;
	cpu) cpu "$arg" ;;
	policy) policy "$arg" ;;
	ping) reaches "$arg" & ;;
	crashed) crashed "${arg%% *}" "${arg#* }" ;;
	# backends/run/rebootcheck.c makes the answer of this output, also if there is none.
	reboots) configuration "${arg%% *}" ;;
	sender) idle 'migrate save' "${arg%% *}" "${arg#* }" ;;
	receiver) idle migrate-receive ;;
	*) say cannot 'is not understood' ;;
	esac
done
wait
exit $bad
