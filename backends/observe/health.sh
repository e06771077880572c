# shellcheck shell=sh
# health prints the state of storage, links, SBD, Pacemaker and libvirt as facts
# of core/xen/hostsetup.h. It writes only a cache of smartctl's and zpool's answers,
# and starts no process for what the host does not have. Both observers run it.
# Tests set HEALTH_ROOT and LIBVIRT_ROOT.

row() { printf 'health\t%s\t%s %s\n' "$@"; } # SUBJECT LEVEL TEXT
briefly() { timeout -s KILL 10 "$@"; }

# TOOL ARG...: sets state to its output, and query_status. Fails only if it timed out, which is no
# fault: see core/xen/lastknown.h.
health_query() {
	state=$(briefly "$@")
	query_status=$?
	[ $query_status = 137 ] || return 0
	printf 'late\t%s\tyes\n' "$1"
	row "$1" unknown 'no answer within 10 s'
	return 1
}

# Reads what health_drbd has collected. core/model/mirror.h explains a side's words.
drbd_rows() {
	awk -v root="${HEALTH_ROOT:-}" '
	function worst(old, new, good) { return old == "" || old == good ? new : old }
	function read_file(r,    file, line) {
		file = root "/etc/drbd.d/xendeck-" r ".res"
		while ((getline line <file) > 0) {
			ours[r] = 1
			if (line ~ /allow-two-primaries( yes)?;/) always_dual[r] = 1
			if (line ~ /^[^#]*fence-peer[ \t]+"\/usr\/local\/sbin\/xendeck-fence-peer"/) calls_us[r] = 1
		}
		close(file)
		fenced[r] = stonith[r] && !async[r] && calls_us[r] && handler
	}
	# Beside a Diskless Secondary, DRBD makes a disk UpToDate without comparing UUIDs.
	# That is right only if the disk has a bitmap UUID, and so was written alone.
	function follow_disk(m) {
		if (/attached to UUIDs/) { compared[m] = blind[m] = 0; ahead[m] = $NF !~ /^[0-9A-F]+:0+:/ }
		if (/uuid_compare/) { compared[m] = 1; blind[m] = ahead[m] = 0 }
		if (/ disk\( (Consistent|Outdated) -> UpToDate.*-> (Diskless|Failed)/) blind[m] = !ahead[m]
		if (/ disk\( Negotiating -> UpToDate/ && !compared[m]) blind[m] = !ahead[m]
		if (/Primary/) blind[m] = 0
	}
	# [10512.136930] drbd db-xvda: peer( Primary -> Unknown ) conn( Connected -> NetworkFailure )
	# A line names a resource or a minor. A peer that left in order may have stopped its VM only for that.
	function follow_peer(key,    role) {
		if (/peer\( Primary -> Unknown/) role = "Primary"
		else if (/peer\( Secondary -> Unknown/) role = /-> TearDown/ ? "" : "Secondary"
		else if (!/role\( Secondary -> Primary|Handshake/) return
		was[key] = role
		was_at[key] = NR
	}
	function peer_was(r) { return was_at["drbd " r] + 0 > was_at["drbd" minor[r]] + 0 ? was["drbd " r] : was["drbd" minor[r]] }
	function is_blind(r) {
		if (minor[r] in blind) return blind[minor[r]]
		return peer[r] == "Diskless" && !written[r] && !current[minor[r]]
	}
	# Attaching a disk sets its count of writes to 0.
	function in_doubt(r) {
		if (role[r] disk[r] == "SecondaryUpToDate" && fenced[r] && !taken[r] && is_blind(r)) return 1
		if (role[r] disk[r] != "SecondaryUpToDate" || link[r] == "Connected" || written[r] || current[minor[r]]) return 0
		return fenced[r] ? peer[r] == "Outdated" : unmet[r] && !stonith[r]
	}
	# A new bitmap lacks a few bits.
	function is_new(r) { return disk[r] == "Inconsistent" && !written[r] && size[r] && unequal[r] >= 0.9 * size[r] }
	function is_split(r) { return both[r] && link[r] == "StandAlone" }
	function percent(r) { return size[r] > left[r] ? int(100 - 100 * left[r] / size[r]) : 0 }
	function put_side(path, r,    words) {
		words = "minor:" minor[r] " peer-disk:" peer[r]
		if (taken[r]) words = words " peer-primary"
		if (link[r] != "Connected" && peer_was(r) != "") words = words " peer-was:" peer_was(r)
		if (ours[r]) words = words " ours"
		if (fenced[r]) words = words " fenced"
		if (stonith[r] && !async[r] && !calls_us[r]) words = words " other-handler"
		if (frozen[r] != "no") words = words " frozen:" frozen[r]
		if (dual[r]) words = words " two-primaries"
		if (dual[r] && ours[r] && !always_dual[r]) words = words " for-migration"
		if (is_split(r)) words = words " split"
		if (in_doubt(r)) words = words " in-doubt"
		if (verifying[r]) words = words " verifying"
		if (r in left) words = words " resync:" percent(r)
		if (differing[r]) words = words sprintf(" out-of-sync:%.0f", differing[r])
		printf "drbd\t%s\t%s %s %s\n", path, role[r], disk[r], link[r]
		printf "drbd-side\t%s\t%s\n", path, words
		if (r in below) printf "drbd-below\t%s\t%s\n", path, below[r]
	}
	function remedy(r) {
		if (frozen[r] == "user") return "To go on, run: drbdadm resume-io " r
		if (frozen[r] != "fencing") return "Reconnect the peer"
		if (fenced[r]) return "It waits until its peer answers or is proven off; run: xendeck failover PEER"
		return "Reconnect the peer, or make sure that it is off and run: drbdadm resume-io " r
	}
	function put_row(r,    level, text) {
		level = disk[r] peer[r] link[r] == "UpToDateUpToDateConnected" ? "ok" : "warning"
		text = role[r] ", " disk[r] "/" peer[r] ", " link[r]
		if (in_doubt(r)) level = "critical"
		if (r in left) text = text ", resync " percent(r) " %"
		else if (disk[r] != "UpToDate" && !is_new(r)) level = "critical"
		if (frozen[r] != "no") {
			level = "critical"
			text = "its I/O is frozen (" frozen[r] "). " remedy(r)
		}
		if (is_split(r)) {
			level = "critical"
			text = "split brain. On the host whose changes you discard, stop the VM and run: drbdadm disconnect " r \
			    "; drbdadm secondary " r "; drbdadm connect --discard-my-data " r ". On the other: drbdadm connect " r
			if (ours[r]) text = "split brain. Choose one side with: xendeck replica choose VM --on HOST"
		}
		printf "health\tdrbd %s\t%s %s\n", r, level, text
	}
	$1 == "==" { part = $2; next }
	part == "files" { if ($0 == "handler") handler = 1; else if (sub(/.*\./, "")) current[$0] = 1 }
	part == "log" && match($0, / drbd( [^ :]+|[0-9]+)/) { follow_peer(substr($0, RSTART + 1, RLENGTH - 1)) }
	part == "log" && match($0, /[^ ]+: (Starting worker|Handshake)/) {
		split(substr($0, RSTART), named, ":")
		unmet[named[1]] = /Starting worker/
		next
	}
	part == "log" && match($0, / drbd[0-9]+/) {
		m = substr($0, RSTART + 5, RLENGTH - 5)
		if (/Split-Brain|-> (WFBitMap|Established)/) brain[m] = /Split-Brain/
		follow_disk(m)
	}
	part == "options" {
		gsub(/[";]/, "")
		if ($1 == "resource") r = $2
		if ($1 == "fencing") stonith[r] = $2 == "resource-and-stonith"
		if ($1 == "protocol") async[r] = $2 != "C"
		if ($1 == "allow-two-primaries") dual[r] = $2 != "no"
		if ($1 == "disk" && $2 ~ /^\//) below[r] = $2
	}
	part != "events" || $1 != "exists" { next }
	{ split("", f); for (i = 3; i <= NF; i++) { split($i, kv, ":"); f[kv[1]] = kv[2] }; r = f["name"] }
	# gawk 5.2 can crash if a function gets an element that was never set.
	$2 == "resource" { role[r] = f["role"]; frozen[r] = f["suspended"]; link[r] = disk[r] = peer[r] = "" }
	$2 == "connection" { link[r] = worst(link[r], f["connection"], "Connected"); taken[r] += f["role"] == "Primary" }
	$2 == "device" {
		disk[r] = worst(disk[r], f["disk"], "UpToDate"); minor[r] = f["minor"]; of[f["minor"]] = r
		size[r] += f["size"]; written[r] += f["written"]; both[r] += brain[f["minor"]]
	}
	$2 == "peer-device" && f["peer-client"] != "yes" {
		peer[r] = worst(peer[r], f["peer-disk"], "UpToDate")
		unequal[r] += f["out-of-sync"]
		verifying[r] += f["replication"] ~ /Verify/
		if (f["replication"] ~ /Sync|BitMap/) left[r] += f["out-of-sync"]
		else if (disk[r] f["peer-disk"] == "UpToDateUpToDate") differing[r] += f["out-of-sync"]
	}
	END {
		for (r in role) {
			if (link[r] == "") link[r] = "StandAlone"
			if (peer[r] == "") peer[r] = "DUnknown"
			read_file(r)
			put_row(r)
			put_side("/dev/drbd/by-res/" r, r)
		}
		for (m in of) put_side("/dev/drbd" m, of[m])
	}'
}

# What a host that was set up for mirrors has lost since.
drbd_needs() { # ROOT
	[ -L "$1/etc/systemd/system/multi-user.target.wants/drbd.service" ] || printf 'drbd-lacks\tservice\tyes\n'
	[ -e "$1/etc/modprobe.d/xendeck-drbd.conf" ] || printf 'drbd-lacks\toptions\tyes\n'
	[ ! -e "$1/etc/lvm/lvm.conf" ] || grep -qs '^[^#]*"r.*drbd' "$1"/etc/lvm/lvm*.conf || printf 'drbd-lacks\tfilter\tyes\n'
}

# events2 has one format in DRBD 8.4.6 and later, and in 9. Only the kernel's log
# tells a split brain from a disconnect by hand, whether a side has met its peer, and
# which role that peer had last.
# Nothing here opens a device, as that may be frozen.
health_drbd() {
	health_query drbdsetup events2 --now --statistics all || return
	events=$state log='' handler=''
	case $events in
	'exists -') return 0 ;;
	*StandAlone* | *connection:Connecting* | *peer-disk:Diskless* | *peer-disk:Failed*)
		log=$(dmesg | grep -E -e 'drbd.*(Split-Brain detected but unres|(conn|repl)\( [A-Za-z]* -> (WFBitMap|Established))' \
		    -e 'drbd.*: (Starting worker|Handshake.* successful|attached to UUIDs|uuid_compare|.*Primary|.*-> (UpToDate|Unknown))')
		;;
	*'exists -'*) ;;
	*)
		row drbd warning 'drbdsetup gives no state; it needs root and the package drbd-utils'
		return 1
		;;
	esac
	health_query drbdsetup show all || return
	[ ! -x "${HEALTH_ROOT:-}/usr/local/sbin/xendeck-fence-peer" ] || handler=handler
	[ -z "$handler" ] || drbd_needs "${HEALTH_ROOT:-}"
	printf '%s\n' '== files' "$handler" "${HEALTH_ROOT:-}"/run/xendeck-current.* \
	    '== log' "$log" '== options' "$state" '== events' "$events" | drbd_rows
}

health_mapper() {
	health_query dmsetup status --noflush || return
	if [ "$query_status" != 0 ] && [ "$(id -u)" = 0 ]; then
		printf 'late\tdmsetup\tyes\n'
		row dmsetup unknown 'it fails, so thin pools, snapshots and multipath are not checked'
	fi
	printf '%s\n' "$state" | awk '
	{ sub(/:$/, "", $1) }
	$4 == "multipath" {
		good = gsub(/[0-9]:[0-9]+ A /, ""); bad = gsub(/[0-9]:[0-9]+ F /, "")
		printf "health\tmultipath %s\t%s %d of %d paths active\n", $1, !good ? "critical" : bad ? "warning" : "ok", good, good + bad
	}
	$4 == "snapshot" && $1 ~ /-snap\..*\.\./ {
		# The device mapper joins group and volume with a dash, and doubles their own.
		lv = $1; gsub(/--/, " ", lv); sub(/-/, "/", lv); gsub(/ /, "-", lv)
		if ($5 ~ /^(Invalid|Overflow)/)
			printf "health\tsnapshot %s\tcritical overflowed, so no rollback to it is possible; run: xendeck volume delete /dev/%s\n", lv, lv
		if (split($5, fill, "/") != 2) next
		d = 100 * fill[1] / fill[2]
		if (d < 80 || fill[2] > $3 * 1.003) printf "health\tsnapshot %s\tok %d %% full\n", lv, d
		else printf "health\tsnapshot %s\twarning %d %% full, and lost at 100 %%; on that host, run: lvextend -l +20%%ORIGIN %s\n", lv, d, lv
	}
	$4 == "thin-pool" {
		sub(/-tpool$/, "", $1)
		if (split($6, meta, "/") + split($7, data, "/") != 4) { printf "health\tthin %s\tcritical %s\n", $1, $5; next }
		m = 100 * meta[1] / meta[2]; d = 100 * data[1] / data[2]; most = m > d ? m : d
		level = most >= 95 || $9 != "rw" ? "critical" : most >= 80 ? "warning" : "ok"
		printf "health\tthin %s\t%s data %d %%, metadata %d %%%s\n", $1, level, d, m, $9 == "rw" ? "" : ", " $9
	}'
}

# ROOT: enters the cache of slow queries, and sets now. Call it in a subshell.
cache_enter() {
	umask 077
	cache=$1/run/xendeck-smart
	[ -d "$cache" ] || mkdir "$cache"
	IFS=. read -r now _ <"$1/proc/uptime" && cd "$cache" || return
}

# NAME. A query interrupts a disk's work, so all observers share one in ten minutes.
cache_is_due() {
	if read -r next <"$1.due" && [ "$now" -lt "$next" ]; then return 1; fi
	echo $((now + 600)) >"$1.due"
}

# POOL: stores its last whole answer, in the way of smart_ask.
# shellcheck disable=SC2016
zfs_ask() {
	setsid flock -n "zfs-$1.lock" sh -c '
	timeout -s KILL 60 zpool status "$1" >"zfs-$1.new"
	grep -q "^errors:" "zfs-$1.new" && mv "zfs-$1.new" "zfs-$1.known"' sh "$1" </dev/null 3>&- 4>&- &
}

# POOL: prints its row, or fails if it has no known errors. A pool stays ONLINE with
# errors on its disks, and even with lost data.
zfs_errors() (
	cache_enter "${HEALTH_ROOT:-}" || exit
	if cache_is_due "zfs-$1"; then zfs_ask "$1" | timeout 2 cat; fi
	awk -v pool="$1" '
	$1 $2 == "NAMESTATE" { in_table = 1 }
	!NF { in_table = 0 }
	in_table && $3 ~ /^[0-9]/ && $3 $4 $5 != "000" && ++devices <= 4 {
		errors = errors (devices > 1 ? "; " : "") $3 " read, " $4 " write and " $5 " checksum errors on " $1
	}
	$1 == "errors:" && $2 ~ /^[1-9]/ { lost = $2 }
	END {
		if (lost) text = "critical data is damaged in " lost " places; restore what zpool status -v " pool " lists"
		else if (errors) text = "warning " errors (devices > 4 ? "; and more" : "") "; see zpool status " pool ", then replace the disk or run zpool clear " pool
		else exit 1
		printf "health\tzfs %s\t%s\n", pool, text
	}' <"zfs-$1.known"
)

# The limit is that of zfs_headroom. While a pool is suspended, zfs can hang beyond
# SIGKILL, so its reader has a time limit too.
health_zfs() { # KSTAT-FOLDER
	pools='' suspended=''
	for item in "$1"/*/state; do
		[ -e "$item" ] || continue
		read -r state <"$item" || state=
		pools=yes item=${item%/state}
		case $state in
		ONLINE) zfs_errors "${item##*/}" || row "zfs ${item##*/}" ok "$state" ;;
		# A pool is OFFLINE while it reopens its disks, as at the start of each scrub.
		'' | TRANSITIONING | OFFLINE | UNKNOWN)
			zfs_errors "${item##*/}" || row "zfs ${item##*/}" unknown 'its state cannot be read'
			;;
		*) row "zfs ${item##*/}" critical "$state; see zpool status ${item##*/}" ;;
		esac
		[ "$state" = SUSPENDED ] || continue
		suspended=yes
		printf 'zfs\t/dev/zvol/%s/\tsuspended\n' "${item##*/}"
	done
	[ -n "$pools" ] && [ -z "$suspended" ] || return 0
	# shellcheck disable=SC2016 # awk's fields
	briefly zfs list -Hp -t filesystem -o name,used,available |
	    briefly awk -F '\t' 'NF == 3 && $3 <= ($2 + $3) * 0.02 { printf "zfs\t/dev/zvol/%s/\tfull\n", $1 }'
}

health_session() { # SYSFS-FOLDER
	read -r target <"$1/targetname" && read -r state <"$1/state" || return
	case $state in LOGGED_IN) level=ok ;; *) level=critical ;; esac
	row "iscsi ${target##*:}" "$level" "${1##*/} is $state"
}

# SYSFS-FOLDER MEMBER. LACP gives a port that its switch does not bundle an aggregator
# of its own. Several ports in an idle one are a standby to another switch.
is_unbundled() {
	read -r active <"$1/bonding/ad_aggregator" && read -r own <"${1%/*}/$2/bonding_slave/ad_aggregator_id" || return
	[ -n "$active" ] && [ "$own" != "$active" ] || return
	for port in $members; do
		[ "$port" = "$2" ] || ! read -r number <"${1%/*}/$port/bonding_slave/ad_aggregator_id" || [ "$number" != "$own" ] || return 1
	done
}

health_bond() { # SYSFS-FOLDER
	read -r members <"$1/bonding/slaves" && [ -n "$members" ] || return
	up='' down='' idle=''
	for member in $members; do
		read -r state <"${1%/*}/$member/bonding_slave/mii_status"
		if [ "$state" != up ]; then down="$down $member"
		elif is_unbundled "$1" "$member"; then idle="$idle $member"
		else up="$up $member"; fi
	done
	case $up:$down$idle in :*) level=critical ;; *:) level=ok ;; *) level=warning ;; esac
	row "bond ${1##*/}" "$level" "up:${up:- none}${down:+, down:$down}${idle:+, outside the LACP group:$idle; check the switch}"
}

# INTERFACE: adds the physical ports below it to up or down. Bridges, bonds and VLANs
# link to what is below them. Xen gives every guest's port the same address.
uplink_ports() {
	case $1 in vif[0-9]* | tap[0-9]* | veth* | vnet* | xdup*) return ;; esac
	state=
	[ -d "$net/$1/bridge" ] || read -r state <"$net/$1/operstate"
	set -- "$1" "$net/$1"/lower_*
	case $state in *down | dormant) state=down ;; esac
	if [ -e "$2" ] && [ "$state" != down ]; then
		shift
		for port; do uplink_ports "${port##*/lower_}"; done
		return
	fi
	if [ -e "$net/$1/device" ] && [ "$state" = unknown ]; then state=up; fi
	read -r address <"$net/$1/address" && [ "$address" != fe:ff:ff:ff:ff:ff ] || return
	case $state in up) up="$up $1" ;; down) down="$down $1" ;; esac
}

# INTERFACE DEFAULT-INTERFACE. Any other bridge may be spare, or lead only to the peer.
# So it gets a warning, and only if it has guests and has had a carrier.
health_uplink() {
	up='' down='' level=''
	uplink_ports "$1"
	case $up:$down in :) state=none ;; :*) state=down ;; *) state=up ;; esac
	printf 'uplink\t%s\t%s\n' "$1" $state
	[ $state = down ] || return
	for port in "$net/$1"/lower_vif* "$net/$1"/lower_xdup*; do
		[ -e "$port" ] || continue
		for member in $down; do
			read -r number <"$net/$member/carrier_up_count" && [ "$number" = 0 ] || level=warning
		done
		break
	done
	[ "$1" != "$2" ] || level=critical
	[ -z "$level" ] || row "uplink $1" $level "no carrier on$down; check the cable and the switch port"
}

# The default route is the first one in its file.
health_uplinks() { # ROOT
	net=$1/sys/class/net default='' target=''
	{ read -r _ && read -r default target _; } <"$1/proc/net/route"
	if [ "$target" = 00000000 ]; then printf 'route\tdefault\t%s\n' "$default"; else default=; fi
	for item in "$net"/*; do
		case ${item##*/} in xdbr*) continue ;; esac # a VLAN of another bridge
		if [ -d "$item/bridge" ] || [ "${item##*/}" = "$default" ]; then health_uplink "${item##*/}" "$default"; fi
	done
}

# ROOT: the IPv4 routes, which the kernel prints in hex, with the lowest byte first.
# A VLAN device on a bridge, or on a bridge's uplink, is reported as BRIDGE.TAG.
health_subnets() {
	while read -r port target _ _ _ _ _ mask _; do
		case $port:$mask in Iface:* | vif[0-9]* | *:) continue ;; esac
		for item in "$1/sys/class/net/$port"/lower_*/bridge "$1/sys/class/net/$port"/lower_*/upper_*/bridge; do
			[ -d "$item" ] && [ ! -d "$1/sys/class/net/$port/bridge" ] || continue
			item=${item%/*}
			item=${item##*/}
			port=${item#*_}.${port##*[!0-9]}
			break
		done
		printf 'subnet\t%d.%d.%d.%d/%d.%d.%d.%d\t%s\n' \
		    $((0x$target & 255)) $((0x$target >> 8 & 255)) $((0x$target >> 16 & 255)) $((0x$target >> 24)) \
		    $((0x$mask & 255)) $((0x$mask >> 8 & 255)) $((0x$mask >> 16 & 255)) $((0x$mask >> 24)) "$port"
	done <"$1/proc/net/route"
}

# SYSFS-FOLDER DISK: reports a mapped device that needs that dead disk, and those above it.
# Multipath and LVM's RAID can do without one.
dead_volume() {
	read -r state <"$1/dm/uuid" && read -r volume <"$1/dm/name" || return
	case $state:$volume in mpath-* | *_[rm]image_* | *_rmeta_* | *_mlog) return ;; esac
	printf 'dead\t/dev/%s\t%s\n' "${1##*/}" "$2"
	case "$dead " in *" $2 "*) ;; *) dead="$dead $2" ;; esac
	for holder in "$1"/holders/*; do dead_volume "$sys/block/${holder##*/}" "$2"; done
}

# A thick volume has no state of its own. Its link to a disk that has gone leads nowhere.
health_volumes() {
	dead='' alive=''
	for item in "$sys"/block/dm-*/slaves/*; do
		case ${item##*/} in dm-* | \* | "$alive") continue ;; esac
		state=
		for file in device/state ../device/state md/array_state; do
			[ ! -e "$item/$file" ] || read -r state <"$item/$file"
		done
		if [ -L "$item" ] && [ ! -e "$item" ]; then state=dead; fi
		case $state in
		offline | dead | broken) dead_volume "${item%/slaves/*}" "${item##*/}" ;;
		*) alive=${item##*/} ;;
		esac
	done
	for item in $dead; do row "device $item" critical 'is offline or gone, so its volumes fail; see dmesg'; done
}

# LVM keeps a file for each group. A shared group may be active only where it is used.
health_groups() { # ROOT
	for item in "$1"/etc/lvm/backup/*; do
		[ ! -r "$item" ] || [ -d "$1/dev/${item##*/}" ] || grep -qE 'lock_type = "(dlm|sanlock)"' "$item" ||
		    printf 'inactive\t/dev/%s/\tyes\n' "${item##*/}"
	done
}

health_raid() { # SYSFS-FOLDER
	read -r lost <"$1/md/degraded" && read -r disks _ <"$1/md/raid_disks" && read -r state <"$1/md/sync_action" || return
	case $lost:$state in 0:*) level=ok ;; *:recover) level=warning ;; *) level=critical ;; esac
	[ "$state" != recover ] || state='rebuilding; see /proc/mdstat'
	row "raid ${1##*/}" "$level" "$((disks - lost)) of $disks disks, $state"
}

# Sets disks to the local ones, each as NAME.NUMBER. A new disk gets a new number.
smart_disks() {
	disks=
	for item in "$sys"/block/sd* "$sys"/block/nvme*; do
		case ${item##*/} in nvme*c*) continue ;; esac # a path to a namespace
		if [ -d "$item/device/../../iscsi_session" ] || [ -d "$item/device/../../fc_remote_ports" ]; then continue; fi
		read -r state <"$item/removable" || continue
		# Linux 6.1 calls a disk removable if the firmware marks its SATA port as external.
		[ "$state" = 0 ] || { read -r state <"$item/device/vendor" && [ "$state" = ATA ]; } || continue
		read -r number <"$item/diskseq" || number=0
		disks="$disks ${item##*/}.$number"
	done
}

# DISK: stores its last answer, and the last one that had a verdict. Growth counts from
# its base, which is three to six days old, or as old as the boot. The query outlives
# the poll, and one that hangs beyond SIGKILL keeps the lock.
# shellcheck disable=SC2016
smart_ask() {
	setsid flock -n "$1.lock" sh -c '
	timeout -s KILL 60 smartctl -i -H -c -A -n standby "/dev/${1%.*}" >"$1.new" 2>&1
	[ $? != 137 ] || echo "smartctl got no answer within a minute" >>"$1.new"
	if grep -qE "^SMART (overall-health.*(PASSED|FAILED)|Health Status)" "$1.new"; then
		ln -f "$1.new" "$1.known"
		[ -z "$(find "$1.next" -mtime +2)" ] || { rm -f "$1.base" && mv "$1.next" "$1.base"; }
		for copy in "$1.base" "$1.next"; do [ -e "$copy" ] || ln "$1.new" "$copy"; done
	fi
	mv "$1.new" "$1.last"' sh "$1" </dev/null 3>&- 4>&- &
}

# DISK... A fault stands until the disk gives another verdict.
smart_rows() {
	awk 'function counter(what, value, limit) {
		if (is_base) base[name, what] = value
		else if ((name, what) in base && value > base[name, what]) faults = faults ", " what " grew from " base[name, what] " to " value
		else if (value >= limit) faults = faults ", " what " " value
		else if (value) steady = steady ", " what " " value
	}
	function digits(s) { gsub(/[^0-9]/, "", s); return s + 0 }
	# Some vendors use these IDs for other things. Current_Pending_ECC_Cnt comes and goes.
	function read_signs(    result) {
		if ($9 == "FAILING_NOW" || ($1 == 197 && $2 ~ /Pending_Sector/ && $10 + 0 > 0)) faults = faults ", " $2 " " $10
		else if ($1 == 5 && $2 ~ /Realloc|Retired/) counter($2, $10 + 0, 100)
		else if (($1 == 187 || $1 == 198) && $2 ~ /Uncorr/) counter($2, $10 + 0, 5)
		else if (/^Elements in grown defect list:/) counter("grown defects", digits($0), 100)
		else if (/^Media and Data Integrity Errors:/) counter("media errors", digits($0), 5)
		else if (/^Percentage [Uu]sed/ && digits($0) >= 100) faults = faults ", worn to " digits($0) " %"
		else if (/^Self-test execution status:/) result = int(digits($0) / 16)
		if (result >= 3 && result <= 8) faults = faults ", its last self-test failed"
	}
	function judge(file,    verdict, why, serial) {
		text = "smartctl has not answered yet"
		faults = steady = hidden = ""
		is_base = file ~ /base$/
		while ((getline <file) > 0) {
			if (NF) text = $0
			if (/^Serial [Nn]umber:/) serial = ", serial number " $3
			if (/^SMART support is: +(Unavailable|Disabled)/ && why == "") why = "SMART is " tolower($4)
			if (tolower($0) ~ /^product: +(logical|virtual|perc|mr[0-9]|megaraid|serveraid|p?raid |smc[0-9])|^(device model|model number|product): +dell ?boss|-d (megaraid|cciss|3ware)/) why = hidden = "a RAID controller hides its disks; add a check with check_raid (monitoring.md)"
			if (sub(/^SMART (overall-health.*result|Health Status): /, "")) verdict = $0
			if (sub(/^- /, "")) faults = faults ", " $0
			read_signs()
		}
		close(file)
		if (verdict !~ /^(PASSED|OK|UNKNOWN!)?$/) {
			sub(/!$/, "", verdict)
			text = verdict faults "; replace the disk" serial
			return "critical"
		}
		if (faults != "") {
			text = substr(faults, 3) "; see smartctl -a /dev/" name ", and plan to replace the disk" serial
			return "warning"
		}
		if (why != "") text = why
		if (why != "" || verdict !~ /PASSED|OK/) return "unknown"
		text = "passed" steady
		return "ok"
	}
	BEGIN {
		for (i = 1; i < ARGC; i++) {
			name = ARGV[i]
			sub(/\..*/, "", name)
			judge(ARGV[i] ".base")
			level = judge(ARGV[i] ".known")
			if (level == "ok" || level == "unknown") level = judge(ARGV[i] ".last")
			printf "health\tsmart %s\t%s %.300s\n", name, level, text
			if (hidden != "") printf "hidden-disks\t%s\tyes\n", name
		}
	}' "$@"
}

health_smart() ( # ROOT
	due=
	if ! command -v smartctl >/dev/null; then
		row smart unknown 'install smartmontools to watch the disks'
		exit
	fi
	if ! cache_enter "$1"; then
		row smart unknown 'smartctl needs root'
		exit
	fi
	for item in $disks; do
		if cache_is_due "$item"; then due="$due $item"; fi
	done
	# The pipe gives quick disks 2 s to answer within this poll.
	[ -z "$due" ] || for item in $due; do smart_ask "$item"; done | timeout 2 cat
	# shellcheck disable=SC2086 # a list of names
	smart_rows $disks
)

# A host that is away on all links has its own alarm.
health_corosync() {
	health_query corosync-cfgtool -s || return
	printf '%s\n' "$state" | awk '
	$1 == "LINK" { link = $3 }
	$1 == "addr" { address[link] = $3 }
	$1 ~ /^nodeid/ && $3 == "connected" { reached[$2 + 0] = 1 }
	$1 ~ /^nodeid/ && $3 == "disconnected" { down[link, $2 + 0] = 1 }
	END {
		for (link in address) {
			lost = ""
			for (node in reached) if ((link, node) in down) lost = lost " " node
			if (lost != "") printf "health\tcorosync link %s\twarning %s does not reach node%s; check that network, and corosync-cfgtool -s\n", link, address[link], lost
		}
	}'
}

# backends/ha/disk_reserve.c writes the facts, and pads them with an unended line.
# Its unit starts before Pacemaker, and stops after it.
health_reserve() { # ROOT
	if [ -r "$1/run/xendeck-reserve/facts" ]; then
		while IFS= read -r item; do
			case $item in read-only*) read_only=yes ;; esac
			printf '%s\n' "$item"
		done <"$1/run/xendeck-reserve/facts"
	elif [ -n "$pacemaker" ] && [ ! -d "$1/run/xendeck-reserve" ] &&
	    [ -L "$1/etc/systemd/system/multi-user.target.wants/xendeck-ha-reserve.service" ]; then
		row 'disk reserve' warning 'not kept; run systemctl restart xendeck-ha-reserve'
	fi
}

# ROOT. Pacemaker's unit starts Corosync, unless that is masked.
health_ha_units() {
	item=$1/etc/systemd/system
	[ -e "$1/etc/xendeck/ha/.revision" ] && [ -d "$item" ] || return 0
	if [ ! -L "$item/multi-user.target.wants/pacemaker.service" ] || [ -L "$item/pacemaker.service" ] || [ -L "$item/corosync.service" ]; then
		row 'HA at boot' warning 'Pacemaker or Corosync is disabled, and would not start after a reboot'
	fi
}

# ROOT. A folder's owner can write to it, unless its file system is read-only.
health_read_only() {
	for item in /var/lib /var/log /etc; do
		# shellcheck disable=SC3067 # dash has -O
		if [ -O "$1$item" ] && [ -r "$1$item" ] && [ ! -w "$1$item" ]; then
			row "disk $item" critical "read-only, as after a disk error; see dmesg. Shut the host's VMs down with xl, and reboot it"
			printf 'read-only\t%s\tyes\n' "$item"
			return
		fi
	done
}

# pacemakerd wakes every second to check one of its daemons, and restarts one that
# hangs. So Pacemaker is not frozen while that process keeps waking.
pacemaker_wakes() {
	item=$(grep -lsx pacemakerd "${HEALTH_ROOT:-}"/proc/[0-9]*/comm)
	item=${item%%/comm*}/status
	before=$(grep '^voluntary_ctxt' "$item") && sleep 2 &&
	    after=$(grep '^voluntary_ctxt' "$item") && [ "$before" != "$after" ]
}

# For crmxml.c. The query leaves out the fence devices and their secrets; status
# 105 means that nothing matches it.
pacemaker_xml() {
	briefly crm_mon --output-as=xml --inactive --exclude=all --include=dc,options,nodes,resources,failures ||
	    return $(($? == 105 ? 1 : $?))
	briefly cibadmin -Q --xpath '//primitive[@type="Xen" or @type="xenvm"]|//rsc_location[starts-with(@id,"cli-")]'
}

# Status 124 is Pacemaker's own time-out.
health_pacemaker() {
	state=$(pacemaker_xml)
	case $? in
	0 | 105) printf '<all>\n%s\n</all>\n' "$state" | sed '/^ *<op .*\/>$/d; s/^ */crm-xml	/' ;;
	124 | 137) pacemaker_wakes && printf 'busy\tcrm_mon\tyes\n' ;;
	esac
}

# The daemon's children name their slots in their process titles.
health_sbd() ( # ROOT
	read -r daemon <"$1/run/sbd.pid" && grep -q '^sbd: inquisitor' "$1/proc/$daemon/cmdline" || exit
	watchdog=$(readlink "$1/proc/$daemon"/fd/* | grep -m1 '^/dev/watchdog')
	[ ! -d "$1/sys/module/softdog" ] || watchdog=softdog
	[ -z "$watchdog" ] || printf 'sbd\twatchdog\t%s\n' "$watchdog"
	read -r boot <"$1/proc/sys/kernel/random/boot_id" && printf 'sbd\tdaemon\t%s:%s\n' "$boot" "$daemon"
	read -r children <"$1/proc/$daemon/task/$daemon/children"
	for child in $children; do
		tr '\0' '\n' <"$1/proc/$child/cmdline"
		echo
	done | sed -n 's/^sbd: watcher: Pacemaker.*/sbd	pacemaker	yes/p
	s/^sbd: watcher: .* - slot: \([0-9]*\) - uuid: \([-0-9a-f]\{36\}\) *$/sbd	slot	\2:\1/p'
)

# Debian's Xen packages create the file. A new kernel only moves the link.
health_reboot() { # ROOT
	read -r kernel <"$1/proc/sys/kernel/osrelease"
	# shellcheck disable=SC3013 # dash has -ef
	if [ -e "$1/run/reboot-required" ] || { [ -e "$1/vmlinuz" ] && [ ! "$1/vmlinuz" -ef "$1/boot/vmlinuz-$kernel" ]; }; then
		printf 'needs\treboot\tyes\n'
	fi
	[ ! -e "$1/etc/default/grub.d/00-xendeck-trial.cfg" ] ||
	    row boot warning "Xen is not GRUB's default yet; run xendeck host add for this host again"
}

# libvirt's libxl driver has a file NAME.xml for each domain that it runs, dom0
# included, and such a link for each that it autostarts. It does not escape the
# name, and only root may read the files. A newline is no part of a valid name.
health_libvirt() { # FOLDER STATE
	for item in "$1"/*.xml "$1"/.*.xml; do
		[ -e "$item" ] || continue
		item=${item##*/}
		case $item in
		Domain-0.xml | *'
'*) continue ;;
		*'	'*) item=$(printf %s "$item" | tr '\t' '\001') ;; # both are shown as U+FFFD
		esac
		printf 'libvirt\t%s\t%s\n' "${item%.xml}" "$2"
	done
}

health_libvirt_closed() { # ROOT
	[ -d "$1/run/libvirt/libxl" ] || return
	for item in /run/libvirt/libxl /etc/libvirt /etc/libvirt/libxl /etc/libvirt/libxl/autostart; do
		if [ -d "$1$item" ] && ! { [ -r "$1$item" ] && [ -x "$1$item" ]; }; then
			row libvirt warning "cannot read $item, so libvirt's VMs may not be recognised; log in as root"
			return
		fi
	done
}

health_vlans() { # ROOT
	item=$1/etc/xen/scripts/vif-xendeck-vlan
	[ -x "$item" ] || return 0
	"$item" conflicts
	grep -q setup_bridge_port "$item"
	[ $? = 1 ] || return 0
	# xendeck 0.2.0 wrote it, and it calls a function that Xen 4.22 lacks.
	printf 'script\tvlan-outdated\tyes\n'
	grep -qs setup_virtual_bridge_port "${item%/*}/xen-network-common.sh"
	[ $? = 1 ] || return 0
	for item in "$1"/sys/class/net/*/bridge; do
		[ -d "$item" ] || continue
		item=${item%/*}
		printf 'no-vlan\t%s.all\t%s\n' "${item##*/}" 'the hotplug script for VLANs is too old for its Xen; xendeck host add replaces it'
	done
}

health() {
	sys=${HEALTH_ROOT:-}/sys pacemaker='' read_only=''
	# First, so that a poll that is cut short still reports it.
	if [ -d "${HEALTH_ROOT:-}/var/lib/pacemaker" ] && grep -q cib_ro "${HEALTH_ROOT:-}/proc/net/unix"; then
		pacemaker=yes
		printf 'crm\trunning\tyes\n'
		read -r item <"${HEALTH_ROOT:-}/proc/sys/kernel/random/boot_id" && printf 'crm\tboot\t%s\n' "$item"
	fi
	health_reserve "${HEALTH_ROOT:-}"
	health_ha_units "${HEALTH_ROOT:-}"
	[ -n "$read_only" ] || health_read_only "${HEALTH_ROOT:-}"
	health_uplinks "${HEALTH_ROOT:-}"
	[ ! -d "$sys/class/net" ] || health_subnets "${HEALTH_ROOT:-}"
	health_volumes
	health_groups "${HEALTH_ROOT:-}"
	health_libvirt "${LIBVIRT_ROOT:-}/run/libvirt/libxl" running
	health_libvirt "${LIBVIRT_ROOT:-}/etc/libvirt/libxl/autostart" autostart
	health_libvirt_closed "${LIBVIRT_ROOT:-}"
	[ ! -e "${HEALTH_ROOT:-}/run/sbd.pid" ] || health_sbd "${HEALTH_ROOT:-}"
	health_vlans "${HEALTH_ROOT:-}"
	health_reboot "${HEALTH_ROOT:-}"
	[ ! -d "${HEALTH_ROOT:-}/srv" ] || [ -d "${HEALTH_ROOT:-}/srv/xendeck-backups/store" ] || printf 'absent\tstore\tyes\n'
	if [ ! -d "$sys/module/drbd" ] || health_drbd; then printf 'listed\tdrbd\tyes\n'; fi
	if [ -d "$sys/module/dm_thin_pool" ] || [ -d "$sys/module/dm_multipath" ] || [ -d "$sys/module/dm_snapshot" ]; then health_mapper; fi
	health_zfs "${HEALTH_ROOT:-}/proc/spl/kstat/zfs"
	[ ! -d "${HEALTH_ROOT:-}/etc/zfs" ] || printf 'listed\tzfs\tyes\n'
	for item in "$sys"/class/iscsi_session/*; do health_session "$item"; done
	for item in "$sys"/class/net/*/bonding; do health_bond "${item%/*}"; done
	for item in "$sys"/block/md*; do health_raid "$item"; done
	smart_disks
	[ -z "$disks" ] || health_smart "${HEALTH_ROOT:-}"
	[ -z "$pacemaker" ] || health_pacemaker
	[ -z "$pacemaker" ] || [ ! -d "${HEALTH_ROOT:-}/etc/xendeck/ha" ] || health_corosync
	return 0
} 2>/dev/null
