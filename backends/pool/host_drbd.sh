# shellcheck shell=sh disable=SC2034,SC2154
# The DRBD driver, for /dev/drbd/by-res/NAME. Our resources have a file each, and
# two LVs named after the minor. A name that is no resource is a backup's snapshot
# of the LV below one. drbd.c runs each change on both hosts.
#
# A draft of the file reserves the minor, and names the LVs while DRBD does not have
# them. LAYOUT stands for MINOR fenced|plain NODE ADDRESS VG NODE ADDRESS VG, with
# the resource's secret on standard input.

drbd_file() { echo "/etc/drbd.d/xendeck-${1##*/}.res"; }
drbd_device() { drbdadm sh-dev "${1##*/}" 2>/dev/null; }
drbd_ours() { [ -e "$(drbd_file "$1")" ] || die "xendeck did not create $1, and does not change it"; }
drbd_meta_size() { echo $(($1 / 32768 + 1024))k; }
drbd_is_up() { drbdadm role "${1##*/}" >/dev/null 2>&1; }
drbd_fence_peer=/usr/local/sbin/xendeck-fence-peer
drbd_no_data=/usr/local/sbin/xendeck-no-data

# PATH COMMAND [OPTION]. drbdadm gives up after 5 s, too soon for a command that writes
# the bitmap of a large disk.
drbd_setup() { drbdsetup "$2" "$(drbd_device "$1")" ${3:+"$3"}; }

# PATH: reads its file or draft into the variables below, which are about this host.
# drbd_id and drbd_pair are the same on both. False if there is neither.
drbd_load() {
	file=$(drbd_file "$1") drbd_stage=made
	[ -e "$file" ] || file=$file.draft drbd_stage=draft
	[ -e "$file" ] || return 1
	drbd_host=$(uname -n)
	drbd_fields=$(awk -v me="$drbd_host" 'BEGIN { node = me; secret = "-"; mode = "plain" }
	    { sub(/#.*/, ""); gsub(/[";]/, " ") }
	    { for (i = 1; i < NF; i++) take($i, $(i + 1)) }
	    function take(key, value) {
		if (key == "on") nodes[n++] = node = value
		if (key == "disk" && value ~ /^\// && id == "") id = value
		if (key == "disk" && value ~ /^\// && node == me) lv = value
		if (key == "address" && node == me) split(value, address, ":")
		if (key == "shared-secret") secret = value
		if (key == "fencing" && value == "resource-and-stonith") mode = "fenced"
	    }
	    END {
		first = (nodes[1] < nodes[0])
		print lv, address[1], secret, mode, id, nodes[first] "+" nodes[1 - first]
	    }' "$file") || exit 1
	read -r lv drbd_address drbd_secret drbd_mode drbd_id drbd_pair <<-END
	$drbd_fields
	END
	[ -n "$drbd_pair" ] || die "$file does not describe the host $drbd_host"
	drbd_group=${lv#/dev/}
	drbd_group=${drbd_group%/*}
}

drbd_facts() {
	drbd_load "$1" || { echo absent && return; }
	echo "$drbd_stage ${lv##*.} $drbd_group $drbd_host $drbd_address $drbd_secret $drbd_mode"
}

drbd_print_node() { # MINOR NODE ADDRESS VG
	echo "  on \"$2\" { address $3:$((7800 + $1)); disk /dev/$4/xdrbd.$1; meta-disk /dev/$4/xdrbd.$1.md; }"
}

# Fencing is an option of the disk, so a Diskless Primary needs suspend-io to wait for
# its peer. That is unsafe without its handler, which an older set-up lacks.
drbd_print_handlers() {
	if [ -x $drbd_no_data ]; then
		echo "  options { on-no-data-accessible suspend-io; }"
		echo "  handlers { pri-on-incon-degr \"$drbd_no_data\"; fence-peer \"$drbd_fence_peer\"; }"
	else
		echo "  handlers { fence-peer \"$drbd_fence_peer\"; }"
	fi
}

# PATH LAYOUT. The kernel raises the discard granularity to a thin pool's chunk size. Ten times
# a second, a resync asks for at most half of max-buffers, which counts pages of 4 KiB.
drbd_print() {
	read -r drbd_secret || die "the secret of $1 did not arrive"
	echo "resource \"${1##*/}\" {"
	echo "  device /dev/drbd$2;"
	echo "  startup { wfc-timeout 30; degr-wfc-timeout 30; outdated-wfc-timeout 30; }"
	if [ "$3" = fenced ]; then
		echo "  disk { fencing resource-and-stonith; rs-discard-granularity 65536; c-min-rate 20M; c-max-rate 600M; c-fill-target 1M; }"
		echo "  net { protocol C; allow-two-primaries no; max-buffers 32000; verify-alg sha256; ping-timeout 30; socket-check-timeout 5; cram-hmac-alg sha256; shared-secret \"$drbd_secret\"; }"
		drbd_print_handlers
	else
		echo "  net { protocol C; allow-two-primaries yes; cram-hmac-alg sha256; shared-secret \"$drbd_secret\"; }"
	fi
	drbd_print_node "$2" "$4" "$5" "$6"
	drbd_print_node "$2" "$7" "$8" "$9"
	echo "}"
}

drbd_move_file() { mv "$1" "$2" && sync /etc/drbd.d; }

# FILE PATH LAYOUT. Half a file would make drbdadm refuse every resource.
drbd_write() {
	file=$1
	shift
	drbd_text=$(drbd_print "$@")
	echo "$drbd_text" >"$file.new"
	sync "$file.new"
	drbd_move_file "$file.new" "$file"
}

drbd_rewrite() { # PATH LAYOUT
	drbd_ours "$1"
	drbd_write "$(drbd_file "$1")" "$@"
	modprobe drbd
	drbdadm adjust "${1##*/}"
}

# The identity is the LV below on the file's first host, which a rename leaves alone.
drbd_look() {
	if [ -e "$(drbd_file "$1")" ] || drbd_device "$1" >/dev/null; then
		lv=$(drbdadm sh-ll-dev "${1##*/}") || exit 1
		! drbd_load "$1" || lv=$drbd_id
		present "$(drbd_size "$1" 2>/dev/null || echo 0)" "$lv" '' ok ''
	elif ! resources=$(drbdadm sh-resources 2>&1) && [ "${resources%no resources defined*}" = "$resources" ]; then
		die "$resources"
	elif lv=$(drbd_below "$1"); then
		lvm_look "$lv"
	else
		echo absent
	fi
}

drbd_below() {
	drbdadm sh-ll-dev "${1##*/}" 2>/dev/null && return
	case ${1##*/} in deleted.* | replaced.*) return 1 ;; esac
	lv=$(drbdadm sh-ll-dev "${1##*..}" 2>/dev/null) && echo "/dev/$(lvm_field vg_name "$lv")/${1##*/}"
}

drbd_size() {
	device=$(drbd_device "$1" || drbd_device "${1##*..}") || die "$1 is no DRBD resource"
	sectors=$(cat "/sys/block/${device##*/}/size") || exit 1
	echo $((sectors * 512))
}

# With fencing, the peer does not write alone while this side is UpToDate.
drbd_current() {
	case $(drbdadm role "${1##*/}"):$(drbdadm dstate "${1##*/}") in
	Primary*:UpToDate* | *:UpToDate/UpToDate | *:UpToDate/Outdated | *:UpToDate/Inconsistent | *:UpToDate/Diskless) return 0 ;;
	*:UpToDate/*) case $(drbdsetup show "${1##*/}") in *resource-and-stonith*) return 0 ;; esac ;;
	esac
	die "$1 is disconnected or not UpToDate on this host"
}

# PATH SNAPSHOT COMMAND [PERCENT]. The side may be detached at any moment.
drbd_snapshot_by() {
	drbd_current "$1"
	lv=$(drbd_below "$1")
	"$3" "$lv" "$2" "${4:-}"
	(drbd_current "$1") || { lvm_remove "${lv%/*}/${2##*/}"; exit 1; }
}

drbd_prepare_snapshot() { drbd_current "$1" && lvm_prepare_snapshot "$(drbd_below "$1")"; }
drbd_snapshot() { drbd_snapshot_by "$1" "$2" lvm_snapshot "$3"; }
drbd_track() { drbd_snapshot "$@"; }
drbd_cow() { drbd_snapshot_by "$1" "$2" lvm_cow; }

# A secondary's device cannot be opened. The count leaves out internal metadata.
drbd_read() {
	! drbd_device "$1" >/dev/null || drbd_current "$1"
	lv=$(drbd_below "$1") && disk_bytes=$(drbd_size "$1") && data_bytes "$lv" 0 "$disk_bytes" || return
	! drbd_device "$1" >/dev/null || drbd_current "$1"
}

drbd_minors() {
	drbdadm sh-minor all 2>/dev/null || true
	cat /etc/drbd.d/xendeck-*.res /etc/drbd.d/xendeck-*.res.draft 2>/dev/null | sed -n 's,^ *device /dev/drbd\(.*\);,\1,p'
}

drbd_check_minor() { ! drbd_minors | grep -qx "$1" || die "another DRBD resource has the minor $1"; }

# ADDRESS: prints this node's name, its IPv4 address, a minor above all in use, and
# whether it can fence.
drbd_node() {
	need drbdadm drbd-utils
	address=$(getent ahostsv4 "$1" | awk '!/^127/ { print $1; exit }')
	[ -n "$address" ] || die "DRBD needs an IPv4 address for $1; set the host's migration_address"
	minor=$({ echo 99 && drbd_minors && lvm_rows | sed -n 's/^[^|]*|xdrbd\.\([0-9]*\).*/\1/p'; } | sort -n | tail -n 1)
	[ -x $drbd_fence_peer ] && drbd_mode=fenced || drbd_mode=plain
	echo "$(uname -n) $address $((minor + 1)) $drbd_mode"
}

# KIB. It is thick, so that a full pool cannot keep DRBD from marking a side Outdated.
drbd_make_meta() {
	lvcreate -qq -y -L "$(drbd_meta_size "$1")" -n "${lv##*/}.md" "$drbd_group"
	drbd_wipe_meta
}

drbd_wipe_meta() { dd if=/dev/zero of="$lv.md" bs=4096 count=1 conv=notrunc,nocreat,fsync status=none; }
drbd_remove_meta() { ! lvm_exists "$lv.md" || lvm_remove "$lv.md"; }

# In Linux 6.1, a thin LV's limit of 16 GiB overflows to 0 in DRBD's sanitize_disk_conf.
# A resync then writes zeros where it should discard. The lower limit lasts until the LV
# is resized or activated again; backends/hasetup/systemd_units.c sets it at boot.
drbd_limit_discards() {
	device=$(readlink -f "$lv")
	limit=/sys/block/${device##*/}/queue/discard_max_bytes
	[ ! -e "$limit" ] || [ "$(cat "$limit")" -lt $((1 << 32)) ] || echo $((1 << 30)) >"$limit" || true
}

# VG/POOL BYTES PATH. A fill allocates the whole disk unless the chunk size divides 1 MiB.
drbd_check_room() {
	! drbd_load "$3" || [ ! -e "$lv" ] || return 0 # it has begun
	figures=$(lvs --noheadings --units b --nosuffix -o chunk_size,lv_size,data_percent "$1")
	echo "$figures" | awk -v bytes="$2" '{ exit !($1 && (1048576 % $1 == 0 || bytes <= $2 * (98 - $3) / 100)) }' ||
	    die "with the chunk size of $1, DRBD would allocate the whole disk, which does not fit; extend that pool"
}

# PATH, with $lv set. Metadata that has a superblock stays.
drbd_format_meta() { ! cmp -s -n 4096 "$lv.md" /dev/zero || drbdadm create-md --force "${1##*/}" >/dev/null; }

# Such a side stays up while it gets a new disk, as a VM may be running on it.
drbd_uses_peer() { drbd_shows "$1" dstate Diskless/UpToDate 2>/dev/null; }

# PATH, after drbd_load.
drbd_start() {
	drbd_limit_discards
	modprobe drbd
	case $(drbdadm dstate "${1##*/}" 2>/dev/null) in
	'') ;;
	Diskless/UpToDate) drbd_format_meta "$1" && drbdadm attach "${1##*/}"; return ;;
	Unconfigured | Diskless/*) drbd_stop "$1" ;; # a boot found no metadata
	*) drbdadm adjust "${1##*/}"; return ;;
	esac
	drbd_format_meta "$1"
	drbdadm up "${1##*/}"
}

drbd_stop() {
	! drbd_is_up "$1" || drbdadm down "${1##*/}"
	! drbd_is_up "$1" || die "$1 is still up"
}

# PATH KIB THIN-POOL|- LAYOUT: an empty side. It completes one that is half made. A
# reinstalled host may still have the LV of its old side, which is set aside.
drbd_create() {
	slow_path=$1 drbd_kib=$2 drbd_thin=$3
	shift 3
	if [ ! -e "$(drbd_file "$slow_path")" ]; then
		drbd_discard "$slow_path"
		drbd_check_minor "$1"
		[ "$3" = "$(uname -n)" ] && lv=/dev/$5/xdrbd.$1 || lv=/dev/$8/xdrbd.$1
		! lvm_exists "$lv" || lvm_rename "$lv" "${lv%/*}/deleted.drbd$1-lost..${slow_path##*/}"
	fi
	drbd_write "$(drbd_file "$slow_path")" "$slow_path" "$@"
	drbd_load "$slow_path"
	if ! lvm_exists "$lv"; then
		drbd_uses_peer "$slow_path" || drbd_stop "$slow_path"
		drbd_remove_meta
		drbd_make_meta "$drbd_kib"
		lvm_create "$lv" "$drbd_kib" "$drbd_thin"
		lvm_clear "$lv"
	fi
	drbd_start "$slow_path"
}

drbd_draft() { # PATH KIB LAYOUT
	slow_path=$1 drbd_kib=$2
	shift 2
	vacant "$slow_path"
	! drbd_load "$slow_path" || die "$file exists already"
	drbd_check_minor "$1"
	drbd_write "$file" "$slow_path" "$@"
	drbd_load "$slow_path"
	drbd_make_meta "$drbd_kib"
}

# PATH: removes a draft, unless its LV has the data.
drbd_discard() {
	drbd_load "$1" && [ $drbd_stage = draft ] || return 0
	! lvm_exists "$lv" || die "$lv has the data of ${1##*/}; run: xendeck volume repair"
	drbd_remove_meta
	rm "$file"
}

# PATH LV. Under its new name, no old definition can write to the LV.
drbd_cover() {
	drbd_load "$1" || die "$1 was not prepared"
	if lvm_exists "$2"; then
		[ $drbd_stage = draft ] || die "$1 exists already"
		idle "$2"
		lvm_rename "$2" "$lv"
	fi
	lvm_activate "$lv"
	if [ $drbd_stage = draft ]; then
		drbd_wipe_meta
		drbd_move_file "$file" "${file%.draft}"
	fi
	drbd_start "$1"
}

drbd_uncover() { # PATH [LV]
	drbd_load "$1" || return 0
	if [ $drbd_stage = made ]; then
		[ $# = 1 ] || vacant "$2"
		idle "$1"
		drbd_stop "$1"
		drbd_move_file "$file" "$file.draft"
	fi
	if lvm_exists "$lv"; then
		if [ $# = 1 ]; then lvm_remove "$lv"; else lvm_rename "$lv" "$2"; fi
	fi
	drbd_discard "$1"
}

# COMMAND...: for 30 s.
drbd_await() {
	tries=0
	until "$@"; do
		[ $((tries += 1)) -le 150 ] || return 1
		sleep 0.2
	done
}

drbd_shows() { [ "$(drbdadm "$2" "${1##*/}")" = "$3" ]; } # PATH QUESTION ANSWER
drbd_has_kib() { [ "$(drbd_size "$1")" -ge $(($2 * 1024)) ]; }

# wait-connect also ends well for a side that has given up.
drbd_await_peer() {
	if ! timeout 90 drbdsetup wait-connect "$(drbd_device "$1")" >/dev/null || drbd_shows "$1" cstate StandAlone; then
		die "$1 does not connect to its peer; check the firewall"
	fi
}

# After a change that broke off.
drbd_adopt() {
	[ -e "$(drbd_file "$1")" ] || return 0
	case $(drbdadm cstate "${1##*/}" 2>/dev/null) in
	'') drbdadm up "${1##*/}" ;;
	Unconfigured | StandAlone) drbdadm adjust "${1##*/}" ;;
	esac
}

# PATH OPERATION: before either host does it. A fenced side that goes down alone is
# no longer UpToDate. DRBD does not resize while it compares or resynchronises.
drbd_begin() {
	[ -e "$(drbd_file "$1")" ] || return 0
	drbd_await_peer "$1"
	[ "$2" = grow ] || return 0
	! drbd_shows "$1" cstate VerifyS || drbd_setup "$1" verify --stop=0
	drbd_shows "$1" dstate UpToDate/UpToDate || die "$1 cannot grow until both of its sides are UpToDate"
}

# PATH: makes an idle resource writable, and prints its device.
drbd_open() {
	idle "$1"
	drbd_current "$1"
	case $(drbdadm role "${1##*/}") in */Primary) die "$1 is Primary on its peer" ;; esac
	drbdadm primary "${1##*/}"
	mirror_trust "$1"
	drbd_device "$1"
}

# PATH SNAPSHOT: a resource cannot shrink, so a snapshot from before it grew gets zeros.
drbd_fit_snapshot() {
	lv=$(drbd_below "$1")
	disk_bytes=$(size_of "$lv" raw)
	snapshot_bytes=$(size_of "$2" raw)
	[ "$snapshot_bytes" -le "$disk_bytes" ] || die "$2 is larger than its disk; grow $1 first"
	[ "$snapshot_bytes" = "$disk_bytes" ] || lvm_grow "$2" $((disk_bytes / 1024))
}

drbd_close() {
	udevadm settle 2>/dev/null || true # udev opens what was written
	drbdadm secondary "${1##*/}"
}

# PATH KIB. DRBD resizes only while one side is Primary. The new part of a thin
# volume reads as zeros on both sides.
drbd_resize() {
	drbd_await drbd_shows "$1" cstate Connected || die "$1 is being compared or resynchronised; try again later"
	if drbd_shows "$1" role Secondary/Secondary; then
		resource=${1##*/}
		drbdadm primary "$resource"
		trap 'drbd_close "$resource"' EXIT
	fi
	case $(lvm_attr "$(drbd_below "$1")") in
	??????tz*) drbdsetup resize "$(drbd_device "$1")" --assume-clean ;;
	*) drbdsetup resize "$(drbd_device "$1")" ;;
	esac
	drbd_await drbd_has_kib "$@" || die "DRBD has not resized $1"
}

# PATH OPERATION [KIB]: what remains after both hosts have done that operation.
drbd_finish() {
	[ -e "$(drbd_file "$1")" ] || return 0
	drbd_await_peer "$1"
	case $2 in
	create) # both sides are equal
		! drbd_shows "$1" dstate Inconsistent/Inconsistent || drbd_setup "$1" new-current-uuid --clear-bitmap
		drbd_shows "$1" dstate UpToDate/UpToDate || die "the sides of $1 have not become UpToDate"
		;;
	grow) drbd_resize "$1" "${3:-0}" ;;
	esac
}

drbd_remove() {
	lv=$(drbd_below "$1")
	if drbd_device "$1" >/dev/null; then
		drbd_ours "$1"
		drbd_stop "$1"
		drbd_remove_meta
	fi
	! lvm_exists "$lv" || lvm_remove "$lv"
	rm -f "$(drbd_file "$1")"
}

drbd_rename() {
	drbd_ours "$1"
	drbd_stop "$1"
	sed -i "1s/.*/resource \"${2##*/}\" {/" "$(drbd_file "$1")"
	mv "$(drbd_file "$1")" "$(drbd_file "$2")"
	sync "$(drbd_file "$2")" /etc/drbd.d
	drbdadm up "${2##*/}"
}

# The metadata's last extent may have room already.
drbd_grow() {
	drbd_ours "$1"
	lv=$(drbd_below "$1") meta=$(drbd_meta_size "$2") slow_path=$1
	[ "$(size_of "$lv.md" raw)" -ge $((${meta%k} * 1024)) ] || lvm_grow "$lv.md" "${meta%k}"
	[ "$(size_of "$lv" raw)" -ge $(($2 * 1024)) ] || lvm_grow "$lv" "$2"
	drbd_limit_discards
}

drbd_list() { # VG
	lvm_list_as drbd "$1" "$1" || return 0
	for file in /etc/drbd.d/xendeck-*.res; do
		[ -e "$file" ] || continue
		case ${drbd_mirrors:-} in *"/${file#*/xendeck-}/"*) continue ;; esac
		name=${file#*/xendeck-} sectors=$(cat "/sys/block/$(sed -n 's,^ *device /dev/\(.*\);,\1,p' "$file")/size" 2>/dev/null) || sectors=0
		printf 'volume\t/dev/drbd/by-res/%s\t%s\t\t\n' "${name%.res}" $((sectors / 2))
	done
}

# A side that is down has the size of its LV.
drbd_list_side() {
	[ "/dev/$lv_group/$lv_name" = "$lv" ] && [ -n "$lv_pool" ] || return 0
	count_used
	read -r sectors 2>/dev/null <"/sys/block/drbd${lv##*.}/size" || sectors=0
	printf 'mirror\t/dev/drbd/by-res/%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$name" $((sectors ? sectors / 2 : lv_kib)) \
	    "$drbd_pair" "$drbd_id" "${lv_measured:+$used}" "$lv_group/$lv_pool" "$lv"
}

# After lvm_list: our resources on thin LVs. A damaged file hides only its own.
drbd_list_mirrors() {
	for file in /etc/drbd.d/xendeck-*.res; do
		[ -e "$file" ] || continue
		name=${file#*/xendeck-}
		name=${name%.res}
		side=$(drbd_load "$name" && each_lv drbd_list_side "$volumes") || continue
		[ -n "$side" ] || continue
		echo "$side"
		drbd_mirrors=${drbd_mirrors:-/}$name.res/
	done
}
