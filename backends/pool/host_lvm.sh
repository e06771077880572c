# shellcheck shell=sh disable=SC2154
# The LVM driver, thick and thin. host.sh describes the operations.

lvm_field() { lvs --noheadings -o "$1" "$2" | tr -d ' '; }
lvm_attr() { attr=$(lvs --noheadings -o lv_attr "$1") && echo "${attr#"${attr%%[! ]*}"}"; }
lvm_remove() { lvm_unarchived "$1" lvremove -qq -y "$@"; }
lvm_rename() { lvm_unarchived "$1" lvrename -qq "$1" "$2"; }

# PATH COMMAND...: LVM archives the group's metadata before each change, for 30 days.
# The marks of rounds and backups would fill the root file system with that.
lvm_unarchived() {
	case ${1##*/} in
	xdrep.* | xdbase.* | xdtmp.*) program=$2 && shift 2 && "$program" --config backup/archive=0 "$@" ;;
	*) shift && "$@" ;;
	esac
}

# LVM 2.03.17 and later refuse to cut a file system, and so need the volume active.
lvm_shrink() {
	lvchange -qq -y -ay "$1"
	lvresize -qq -f -L "$2k" "$1"
}

# The merge of an inactive volume would wait for its next activation. So does
# that of an open one: lvconvert then hides the snapshot, and exits with 0.
# PATH, after a failed rollback: fails if a merge has begun, or is put off.
lvm_is_unmerged() {
	attr=$(lvm_attr "$1") || exit 1
	case $attr in O* | '') die "a snapshot is merging into $1" ;; esac
}

lvm_rollback() {
	lvchange -qq -y -ay "$1"
	go_slowly "$1"
	lvconvert -qq -i 1 --merge "$2"
	vg=${1#/dev/}
	rows=$(lvm_rows -a "${vg%/*}")
	case $rows in *"|[${2##*/}]|"*) die "LVM has put the rollback off until $1 is next activated; do not start its VM before: lvchange --refresh $1" ;; esac
}

lvm_rows() { # [-a] [VG]
	lvs --noheadings --nosuffix --units k --separator '|' \
	    -o vg_name,lv_name,lv_size,lv_attr,pool_lv,data_percent,vg_uuid,origin,lv_uuid,metadata_percent "$@"
}

# FUNCTION ROWS: calls it for each LV, with its fields in the variables lv_*.
each_lv() {
	lv_function=$1
	each_row take_lv '|' "$2"
}

# The seventh attribute of a thin volume is "t". A cached volume has a pool and a
# hidden origin too.
take_lv() {
	lv_group=${1##* } lv_name=$2 lv_kib=${3%.*} lv_attr=$4 lv_pool=$5 lv_percent=${6:-0} lv_measured=${6:+yes} lv_group_id=$7 lv_origin=$8 lv_id=$9
	lv_metadata=${10:-0}
	case $lv_attr in ??????t*) ;; *) lv_pool= ;; esac
	case $lv_origin in \[*) lv_origin= ;; esac
	"$lv_function"
}

find_lv() { [ "$lv_name" != "$sought" ] || found=yes kib=$lv_kib attr=$lv_attr pool=$lv_pool origin=$lv_origin id=$lv_id; }

find_dependant() {
	[ "$lv_origin" = "$sought" ] || return 0
	[ -n "$lv_pool" ] && [ "$lv_pool" = "$pool" ] || dependant=/dev/$lv_group/$lv_name
}

# lvs fails alike for a missing LV and for a group that it cannot read, so this
# lists the whole group. lvremove would take a dependant along.
lvm_look() {
	vg=${1#/dev/} sought=${1##*/} found=no dependant=
	rows=$(lvm_rows "${vg%/*}") || exit 1
	each_lv find_lv "$rows"
	[ $found = yes ] || { echo absent && return; }
	each_lv find_dependant "$rows"
	case $attr in ????a???-?) state=ok ;; ????-*) state=inactive ;; *) state=invalid ;; esac
	present $((kib * 1024)) "$id" "${origin:+${1%/*}/$origin}" $state "$dependant"
}

# PATH...: whether these are marks that can be removed without a look first. LVM itself
# refuses one that is open. Each must be active, and none may have a classic snapshot,
# whose origin has a device NAME-real.
lvm_are_plain_marks() {
	for origin in /dev/mapper/*-xdrep.*-real /dev/mapper/*-xdbase.*-real; do
		[ ! -e "$origin" ] || return 1
	done
	for mark; do
		choose_driver "$mark"
		[ "$driver" = lvm ] && is_mark "$mark" && [ -e "$mark" ] || return 1
	done
}

# PATH TO: whether an active LV gets a mark's name. That is new, and lvrename itself
# refuses one that is taken.
lvm_is_new_mark() { choose_driver "$1" && [ "$driver" = lvm ] && is_mark "$2" && [ -e "$1" ] && [ ! -e "$2" ]; }

# PATH: answers as lvm_look does after its removal. There is no answer unless it is plain.
lvm_remove_mark() {
	lvm_are_plain_marks "$1" || return 0
	lvm_remove "$1" >&2 || exit 1
	if [ -e "$1" ]; then lvm_look "$1"; else echo absent; fi
}

lvm_exists() {
	answer=$(lvm_look "$1") || exit 1
	[ "$answer" != absent ]
}

# PATH [OFFSET]: new extents still hold the data of earlier guests, except in a
# thin pool that zeroes them. slow_path: the volume that is on this LV.
lvm_clear() {
	case $(lvm_attr "$1") in ??????tz*) return 0 ;; esac
	go_slowly "${slow_path:-$1}"
	blkdiscard -f -z -o "${2:-0}" "$1" 2>/dev/null || die "cannot zero $1 from byte ${2:-0} on"
}

# The old size is the group's: this host's mapping may be out of date.
lvm_grow() {
	before=$(lvm_look "$1" | cut -sf 2)
	[ "${before:-0}" -gt 0 ] || die "cannot read the size of $1"
	lvresize -qq -f -L "$2k" "$1"
	lvm_clear "$1" "$before"
}

lvm_create() {
	vg=${1#/dev/}
	if [ "$3" = - ]; then
		lvcreate -qq -y -Wn -L "$2k" -n "${1##*/}" "${vg%/*}"
	else
		lvcreate -qq -y -V "$2k" -n "${1##*/}" -T "${vg%/*}/$3"
	fi
}

lvm_cow() { lvm_unarchived "$2" lvcreate -qq -s -kn -n "${2##*/}" "$1"; }

# PATH: asks ahead, so that a paused guest does not wait for the answer.
lvm_prepare_snapshot() {
	attr=$(lvm_attr "$1") || exit 1
	case $attr in
	??????t*) thin_paths="${thin_paths:-} $1 " ;;
	*) thick_paths="${thick_paths:-} $1 " ;;
	esac
}

lvm_is_thin() {
	case ${thin_paths:-}${thick_paths:-} in *" $1 "*) ;; *) lvm_prepare_snapshot "$1" ;; esac
	case ${thin_paths:-} in *" $1 "*) ;; *) return 1 ;; esac
}

lvm_snapshot() { # PATH SNAPSHOT PERCENT [CHUNK-SIZE]
	if is_mark "$2" || lvm_is_thin "$1"; then
		lvm_cow "$1" "$2"
	else
		lvm_unarchived "$2" lvcreate -qq -s ${4:+-c "$4"} -l "$3%ORIGIN" -n "${2##*/}" "$1"
	fi
}

# A thin snapshot is taken while LVM suspends its origin. Its device can come later.
lvm_snapshot_inactive() {
	if is_mark "$2" || lvm_is_thin "$1"; then
		lvm_unarchived "$2" lvcreate -qq -s -kn -n "${2##*/}" "$1" -an
	else
		lvm_snapshot "$@"
	fi
}

lvm_activate() {
	[ -e "$1" ] || lvchange -qq -y -ay "$1"
	[ -e "$1" ] || die "LVM has not activated $1"
}

# Before another host of a shared group changes the volume. It fails while the
# volume is open here.
lvm_release() {
	case $(lvm_field lv_attr "$1" 2>/dev/null) in
	'') ! lvm_exists "$1" || die "cannot read the state of $1" ;;
	[sS]*) [ ! -e "$1" ] || lvchange -qq -y -an "$1" ;; # its origin goes too
	*) lvchange -qq -an "$1" ;;
	esac
}

# After that change. A volume with a snapshot may be active on one host only.
lvm_adopt() {
	case $(lvm_field lv_attr,vg_locktype "$1" 2>/dev/null) in
	'') ! lvm_exists "$1" || die "cannot read the state of $1" ;;
	[oOsS]*) ;;
	*sanlock | *dlm) lvchange -qq -asy "$1" ;;
	????-*) lvchange -qq -ay "$1" ;;
	*) lvchange -qq --refresh "$1" ;; # state "a", or "X" while the mapping is out of date
	esac
}

list_group() { printf 'pool\tlvm\t%s\t%s\t%s\t%s\t%s\n' "${1##* }" "${2%.*}" "${3%.*}" "$4" "$5"; }

# Sets used to the KiB that lv_percent of the LV are. The 1 keeps "08" decimal.
# lvs has no percentage for an LV that is not active.
count_used() {
	case $lv_percent in *.??) ;; *) lv_percent=$lv_percent.00 ;; esac
	used=$((lv_kib * (${lv_percent%.*} * 100 + 1${lv_percent#*.} - 100) / 10000))
}

# Of an active thin pool. The device mapper doubles the dashes in names.
list_sector_size() {
	mapped=$lv_group/$lv_name
	case $mapped in *-*) mapped=$(echo "$mapped" | sed 's/-/--/g') ;; esac
	mapped=/dev/mapper/${mapped%/*}-${mapped#*/}_tdata
	[ -e "$mapped" ] && sector=$(blockdev --getss "$mapped" 2>/dev/null) || return 0
	printf 'update\tsector\t%s\t%s\n' "$path" "$sector"
}

list_lv() {
	path=/dev/$lv_group/$lv_name
	count_used
	case $lv_attr:$lv_name in
	*:xdrbd.* | *:xdlun.*) ;;
	t*)
		case $lv_attr in ???????z*) zeroing= ;; *) zeroing=unzeroed ;; esac
		printf 'pool\tthin\t%s\t%s\t%s\t%s\t%s\t\t%s\n' "$lv_group/$lv_name" "$lv_kib" "${lv_measured:+$((lv_kib - used))}" "$lv_group_id" "$zeroing" "${lv_metadata%.*}"
		list_sector_size
		;;
	??????t*)
		printf 'volume\t%s\t%s\t%s\t\t%s\t%s\n' "$path" "$lv_kib" "$lv_pool" "$lv_id" "${lv_measured:+$used}"
		thin_lvs="$thin_lvs$path:$lv_pool "
		;;
	[sS]*)
		# Only a snapshot that has overflowed counts as full. The percentage is rounded.
		case $lv_attr in ????[IS]*) used=$lv_kib ;; *) [ "$used" -lt "$lv_kib" ] || used=$((lv_kib - 1)) ;; esac
		printf 'volume\t%s\t%s\t\t%s\t%s\t%s\n' "$path" "$lv_kib" "$lv_origin" "$lv_id" "$used"
		;;
	*) printf 'volume\t%s\t%s\t\t%s\t%s\t0\n' "$path" "$lv_kib" "$lv_origin" "$lv_id" ;;
	esac
}

list_origin() {
	case $lv_origin:$lv_name in :* | *:xdrbd.* | *:xdlun.*) return 0 ;; esac
	case $thin_lvs in *" /dev/$lv_group/$lv_origin:$lv_pool "*) kind=clone ;; *) kind=snapshot ;; esac
	printf 'depends\t%s\t%s\t%s\n' "/dev/$lv_group/$lv_name" "/dev/$lv_group/$lv_origin" $kind
}

lvm_list() {
	groups=$(vgs --noheadings --nosuffix --units k --separator '|' -o vg_name,vg_size,vg_free,vg_uuid,vg_locktype)
	volumes=$(lvm_rows)
	thin_lvs=' '
	each_row list_group '|' "$groups"
	each_lv list_lv "$volumes"
	each_lv list_origin "$volumes"
	list_walks
}

lvm_list_as() { # TYPE LOCATION VG: the group as another driver's pool
	sizes=$(vgs --noheadings --nosuffix --units k -o vg_size,vg_free "$3" 2>/dev/null) || return
	echo "$1 $2 $sizes" | awk '{ printf "pool\t%s\t%s\t%.0f\t%.0f\t%s\t\n", $1, $2, $3, $4, $1 }'
}
