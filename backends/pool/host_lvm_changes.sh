# shellcheck shell=sh disable=SC2154
# The LVM driver's change tracking. host.sh describes the operations.

lvm_track() { # PATH SNAPSHOT PERCENT
	lvm_stamp "$1" "$2"
	lvm_snapshot "$1" "$2" "$3" 64k
}

name_lv() { printf '%s %s ' "$lv_name" $((lv_kib * 1024)); }

lvm_names() {
	vg=${1#/dev/}
	rows=$(lvm_rows "${vg%/*}") || exit 1
	each_lv name_lv "$rows"
}

# TABLE of device-mapper: sets the fields of its first line. A classic snapshot has
# its origin, its store, "P" and its chunk size. A thin volume has its pool, its ID
# and any external origin.
dm_fields() {
	read -r _ length target first second third fourth _ <<-END
	$1
	END
}

dm_table() { # PATH
	table=$(dmsetup table "$1") || exit 1
	dm_fields "$table"
}

dm_name() { read -r mapping <"/sys/dev/block/$1/dm/name" && echo "$mapping"; } # MAJOR:MINOR

lvm_data() { # PATH
	begin_changes "$1"
	dm_table "$1"
	if [ "$target" = thin ] && [ -z "$third" ]; then
		thin_ranges "$first" thin_dump --dev-id "$second"
	else
		everything
	fi
}

# PATH BASE. For several devices, dmsetup puts its name before each line.
lvm_changes() {
	[ -n "$2" ] || { lvm_data "$1"; return; }
	tables=$(dmsetup table "$2" "$1") || exit 1
	dm_fields "${tables#"$2: "}"
	case $target in
	snapshot)
		begin_changes "$1"
		(classic_changes "/dev/dm-${second#*:}" $((fourth * 512))) && listed=yes || listed=no
		lvm_headroom "$2" 100 && [ "$listed" = yes ] # an overflow explains a failure
		;;
	thin)
		base=$second pool=$first
		dm_fields "${tables##*"$1: "}"
		[ "$target $first" = "thin $pool" ] || die "$1 is no longer in the thin pool of its snapshot"
		begin_changes "$1" $((length * 512))
		! are_equal_marks "$1" "$2" || return 0
		walked=$2
		thin_ranges "$pool" thin_delta --snap1 "$base" --snap2 "$second"
		;;
	*) die "$2 is not a snapshot" ;;
	esac
}

lvm_is_unchanged() { # COPY MARK
	is_unwritten "$1" "$2" || changes "$1" "$2" | { read -r _ && read -r line && [ "$line" = end ]; }
}

# STORE CHUNK-BYTES. Chunk 1 is a table of pairs: a chunk of the origin and its
# place in the store. Their data follows, then the next table. The place 0 ends
# the list (drivers/md/dm-snap-persistent.c).
classic_changes() {
	chunk=1
	while :; do
		status=0
		direct_dd if="$1" bs="$2" skip=$chunk count=1 iflag=direct status=none | od -An -v -tu8 -w16 --endian=little |
		    awk -v bytes="$2" '$2 == 0 { last = 1 } !last { printf "%.0f %d\n", $1 * bytes, bytes }
			END { exit NR != bytes / 16 ? 1 : last ? 0 : 3 }' || status=$?
		[ $status = 3 ] || break
		chunk=$((chunk + $2 / 16 + 1))
	done
	[ "$status" = 0 ] || die "cannot read the snapshot's table in $1"
}

# POOL-NAME MAJOR:MINOR of its metadata. A pool has one snapshot of that at a time. One
# that a crash has left is released, but not one that another program has open.
reserve_metadata() {
	tries=0
	until dmsetup message "$1" 0 reserve_metadata_snap 2>/dev/null; do
		[ $((tries += 1)) -le 60 ] || die "another program is reading the metadata of $1"
		sleep 2
		opened=$(dmsetup info -c --noheadings -o open -j "${2%:*}" -m "${2#*:}") || exit 1
		[ $((opened)) -le 1 ] || continue
		dmsetup message "$1" 0 release_metadata_snap 2>/dev/null || true
		dmsetup message "$1" 0 reserve_metadata_snap || exit 1
		return
	done
}

# MARK MILLISECONDS: notes how long the changes since that mark took to list, for list_walks.
note_walk() {
	is_mark "$1" || return 0
	make_lock_folder
	group=${1%/*} disk=${1##*/} earlier=$2
	file=$lock_folder/walk.${group##*/}.${disk#*..}
	[ ! -e "$file" ] || read -r _ earlier _ <"$file"
	echo "$group/${disk#*..} $2 $earlier" >"$file"
}

# The shorter of each disk's last two, as one may have met a busy moment.
list_walks() {
	for file in "$lock_folder"/walk.*; do
		[ -e "$file" ] && read -r disk last earlier <"$file" && [ -e "$disk" ] || continue
		[ "$last" -le "$earlier" ] || last=$earlier
		printf 'update\twalk\t%s\t%s\n' "$disk" "$last"
	done 2>/dev/null
}

# POOL TOOL OPTION...: the ranges in that tool's XML. walked: the mark that it compares with.
thin_ranges() (
	name=$(dm_name "$1") || exit 1
	shift
	need "$1" thin-provisioning-tools
	case $("$1" -V) in 1.0.[0-5] | *' '1.0.[0-5]) die "$1 1.0.0 to 1.0.5 lists wrong ranges; upgrade thin-provisioning-tools" ;; esac
	dm_table "$name"
	trap '' HUP PIPE TERM
	exec 8>"/run/xendeck-thin.$name"
	flock -w 600 8 || die "the metadata of $name is busy"
	reserve_metadata "$name" "$first"
	trap 'dmsetup message "$name" 0 release_metadata_snap' EXIT
	read_clock
	began=$clock_ms
	"$@" -m "/dev/dm-${first#*:}" | awk -F '"' -v bytes=$((third * 512)) '
	    function value(key, i) { for (i = 1; i < NF; i += 2) if (index($i, key)) return $(i + 1); exit 1 }
	    function put() { if (to > from) printf "%.0f %.0f\n", from * bytes, (to - from) * bytes }
	    function range(begin, blocks) { if (begin + 0 != to) { put(); from = begin + 0 } to = begin + blocks }
	    /<(different|left_only|right_only) / { range(value(" begin="), value(" length=")) }
	    /<range_mapping / { range(value(" origin_begin="), value(" length=")) }
	    /<single_mapping / { range(value(" origin_block="), 1) }
	    /<\/superblock>/ { whole = 1 }
	    END { put(); exit !whole }' || exit 1
	read_clock
	note_walk "${walked:-}" $((clock_ms - began)) 2>/dev/null || true
)

# PATH: the bytes that must be written together, and "thick", "zeroed" or "unzeroed". In
# a pool that does not zero, the first write to a chunk uncovers old data in the rest of it.
lvm_grain() {
	dm_table "$1"
	[ "$target" = thin ] || { echo 65536 thick && return; }
	attr=$(lvm_attr "$1") || exit 1
	case $attr in ???????z*) echo 65536 zeroed && return ;; esac
	name=$(dm_name "$first") || exit 1
	dm_table "$name"
	echo $((third * 512)) unzeroed
}

lvm_headroom() { # PATH PERCENT
	dm_table "$1"
	if [ "$target" = snapshot ]; then
		case $(dmsetup status "$1") in
		*' snapshot '[0-9]*) return 0 ;;
		*) die "the snapshot that tracks the disk's changes overflowed; raise snapshot_percent" ;;
		esac
	fi
	[ "$target" = thin ] || return 0
	dmsetup status "$(dm_name "$first")" | awk -F '[ /]' -v limit="$2" '
	    $3 == "thin-pool" && $5 * 100 < $6 * limit && $7 * 100 < $8 * limit { fine = 1 } END { exit !fine }' ||
	    die "the thin pool of $1 is nearly full; extend it, or see what could be freed: xendeck status"
}
