# shellcheck shell=sh disable=SC2154,SC3013 # dash and busybox have -ef
# Stamps, which prove that a thin volume was not written, so that its map need not be
# walked. A stamp is the kernel's account of the volume's device, from just before a
# round's mark. If it is still the same, the volume has been equal to that mark ever since.
# Any doubt is a "no". share/doc/internals/replication.md has the reasons.

# PATH: sets block to its folder in sysfs, and counts to its identity, writes and discards.
# It fails while a write is under way. Documentation/block/stat.rst has the fields.
count_writes() {
	block=
	for device in /dev/dm-*; do [ ! "$device" -ef "$1" ] || block=${device#/dev/}; done
	[ -n "$block" ] || block=$(dmsetup info -c --noheadings -o blkdevname "$1") || return 1
	block=/sys/block/${block##* }
	read -r boot </proc/sys/kernel/random/boot_id &&
	    read -r sequence <"$block/diskseq" &&
	    read -r iostats <"$block/queue/iostats" &&
	    read -r _ writing <"$block/inflight" && [ "$writing" = 0 ] &&
	    read -r reads _ _ _ writes _ written _ _ _ _ discards _ discarded _ <"$block/stat" && [ -n "$discarded" ] &&
	    counts=$boot,$sequence,$iostats,$writes,$written,$discards,$discarded
}

# PATH, after count_writes: sets mapping. A merge changes the content without a counted
# write. That of a thin snapshot gives the volume another ID. A classic snapshot puts a layer
# between the volume and its pool, after which sysfs has a new link to the pool.
read_mapping() {
	dm_table "$1"
	[ "$target" = thin ] && [ -z "$third" ] && link=$(stat -c %i "$block"/slaves/*) &&
	    mapping=$length,$first,$second,$link
}

# PATH, after count_writes. Since Linux 6.5, iostats switches the counters off. Before, it
# is 0 although they run, which a read shows.
is_counted() {
	[ "$iostats" != 1 ] || return 0
	earlier=$reads
	direct_dd if="$1" of=/dev/null bs=4096 count=1 iflag=direct status=none && count_writes "$1" && [ "$reads" != "$earlier" ]
}

# MARK: sets stamp_* to the newest stamp for its disk and peer. stamp_equal is the mark
# before it if that had the same stamp, and "-" stands for none.
load_stamp() {
	make_lock_folder
	group=${1%/*} stamp_mark=- stamp_equal=- stamp_volume=- stamp_counts=- stamp_mapping=-
	stamp_file=$lock_folder/stamp.${group##*/}.${1#*/xdrep.*.}
	[ ! -e "$stamp_file" ] || read -r stamp_mark stamp_equal stamp_volume stamp_counts stamp_mapping <"$stamp_file"
}

is_round_mark() { case ${1##*/} in xdrep.*) ;; *) return 1 ;; esac }

# PATH MARK, before that is taken. A disk in use is not worth the programs of read_mapping.
lvm_stamp() {
	is_round_mark "$2" && [ ! -e "$2" ] || return 0
	(
		count_writes "$1" && load_stamp "$2" || exit
		mapping=- equal=-
		case $counts:${1##*/} in "$stamp_counts":* | *:replica.*) read_mapping "$1" || exit ;; esac
		[ "$counts $mapping" != "$stamp_counts $stamp_mapping" ] || equal=$stamp_mark
		echo "$2 $equal $1 $counts $mapping" >"$stamp_file"
	) 2>/dev/null || true
}

fits_stamp() { # PATH, after load_stamp
	count_writes "$1" && [ "$counts" = "$stamp_counts" ] &&
	    read_mapping "$1" && [ "$mapping" = "$stamp_mapping" ] && is_counted "$1"
}

# PATH MARK: whether the volume is certain to be as it was when that mark was taken.
is_unwritten() (
	is_round_mark "$2" && [ -e "$2" ] && load_stamp "$2" && [ "$stamp_mark" = "$2" ] && fits_stamp "$1"
) 2>/dev/null

# MARK BASE: whether their disk is certain not to have been written between the two.
are_equal_marks() (
	is_round_mark "$1" && load_stamp "$1" && [ "$stamp_mark $stamp_equal" = "$1 $2" ] && fits_stamp "$stamp_volume"
) 2>/dev/null
