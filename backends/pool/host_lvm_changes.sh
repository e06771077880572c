# shellcheck shell=sh
# The LVM driver's change tracking. host.sh describes the operations.

lvm_track() { # PATH SNAPSHOT PERCENT
	pool=$(lvs --noheadings -o pool_lv "$1") || exit 1
	case $pool in
	*[!\ ]*) lvm_cow "$1" "$2" ;;
	*) lvcreate -qq -s -c 64k -l "$3%ORIGIN" -n "${2##*/}" "$1" ;;
	esac
}

lvm_names() {
	vg=${1#/dev/}
	rows=$(lvm_rows "${vg%/*}") || exit 1
	printf '%s\n' "$rows" | awk -F '|' 'NF { printf "%s %.0f ", $2, $3 * 1024 }'
}

# PATH: sets the fields of its device-mapper table. A classic snapshot has its
# origin, its store, "P" and its chunk size. A thin volume has its pool, its ID
# and any external origin.
dm_table() {
	table=$(dmsetup table "$1") || exit 1
	read -r _ _ target first second third fourth _ <<-END
	$table
	END
}

dm_name() { cat "/sys/dev/block/$1/dm/name"; } # MAJOR:MINOR

lvm_changes() { # PATH BASE
	dm_table "${2:-$1}"
	case $target:$2 in
	snapshot:?*) classic_changes "/dev/dm-${second#*:}" $((fourth * 512)) && lvm_headroom "$2" ;;
	thin:?*)
		base=$second pool=$first
		dm_table "$1"
		[ "$target $first" = "thin $pool" ] || die "$1 is no longer in the thin pool of its snapshot"
		thin_ranges "$pool" thin_delta --snap1 "$base" --snap2 "$second"
		;;
	*:?*) die "$2 is not a snapshot" ;;
	thin:) if [ -n "$third" ]; then everything; else thin_ranges "$first" thin_dump --dev-id "$second"; fi ;;
	*) everything ;;
	esac
}

# STORE CHUNK-BYTES. Chunk 1 is a table of pairs: a chunk of the origin and its
# place in the store. Their data follows, then the next table. The place 0 ends
# the list (drivers/md/dm-snap-persistent.c).
classic_changes() {
	chunk=1
	while :; do
		status=0
		dd if="$1" bs="$2" skip=$chunk count=1 iflag=direct status=none | od -An -v -tu8 -w16 --endian=little |
		    awk -v bytes="$2" '$2 == 0 { last = 1 } !last { printf "%.0f %d\n", $1 * bytes, bytes }
			END { exit NR != bytes / 16 ? 1 : last ? 0 : 3 }' || status=$?
		[ $status = 3 ] || break
		chunk=$((chunk + $2 / 16 + 1))
	done
	[ $status = 0 ] || die "cannot read the snapshot's table in $1"
}

# POOL TOOL OPTION...: the ranges in that tool's XML. A pool has one snapshot of
# its metadata at a time, and one that a crash has left is released.
thin_ranges() (
	name=$(dm_name "$1") || exit 1
	shift
	need "$1" thin-provisioning-tools
	case $("$1" -V) in 1.0.[0-5] | *' '1.0.[0-5]) die "$1 1.0.0 to 1.0.5 lists wrong ranges; upgrade thin-provisioning-tools" ;; esac
	dm_table "$name"
	trap '' HUP PIPE TERM
	exec 8>"/run/xendeck-thin.$name"
	flock -w 600 8 || die "the metadata of $name is busy"
	dmsetup message "$name" 0 reserve_metadata_snap 2>/dev/null || {
		dmsetup message "$name" 0 release_metadata_snap && dmsetup message "$name" 0 reserve_metadata_snap
	} || exit 1
	trap 'dmsetup message "$name" 0 release_metadata_snap' EXIT
	"$@" -m "/dev/dm-${first#*:}" | awk -F '"' -v bytes=$((third * 512)) '
	    function value(key, i) { for (i = 1; i < NF; i += 2) if ($i ~ " " key "=$") return $(i + 1); exit 1 }
	    function put() { if (to > from) printf "%.0f %.0f\n", from * bytes, (to - from) * bytes }
	    function range(begin, blocks) { if (begin + 0 != to) { put(); from = begin + 0 } to = begin + blocks }
	    /<(different|left_only|right_only) / { range(value("begin"), value("length")) }
	    /<range_mapping / { range(value("origin_begin"), value("length")) }
	    /<single_mapping / { range(value("origin_block"), 1) }
	    /<\/superblock>/ { whole = 1 }
	    END { put(); exit !whole }'
)

lvm_headroom() { # SNAPSHOT
	dm_table "$1"
	if [ "$target" = snapshot ]; then
		case $(dmsetup status "$1") in
		*' snapshot '[0-9]*) return 0 ;;
		*) die "the snapshot that tracks the disk's changes overflowed; raise snapshot_percent" ;;
		esac
	fi
	dmsetup status "$(dm_name "$first")" | awk -F '[ /]' '
	    $3 == "thin-pool" && $5 < $6 * 0.98 && $7 < $8 * 0.98 { fine = 1 } END { exit !fine }' ||
	    die "the thin pool of $1 is nearly full; free some space"
}
