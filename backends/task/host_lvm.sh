# shellcheck shell=sh
# The LVM driver, thick and thin. host.sh describes the operations.

lvm_field() { lvs --noheadings -o "$1" "$2" 2>/dev/null | tr -d ' '; }
lvm_exists() {
	[ -z "$(lvm_field lv_name "$1")" ] || return 0
	group=${1#/dev/}
	vgs "${group%/*}" >/dev/null || die "cannot read the volume group of $1"
	return 1
}
lvm_remove() { lvremove -qq -y "$1"; }
lvm_rename() { lvrename -qq "$1" "$2"; }
lvm_resize() { lvresize -qq -f -L "$2k" "$1"; }
# The merge of an inactive volume would wait for its next activation.
lvm_rollback() {
	idle "$2"
	[ "$(lvm_field origin "$2")" = "${1##*/}" ] || die "$2 is no snapshot of $1"
	lvchange -qq -y -ay "$1" && lvconvert -qq -i 1 --merge "$2"
}

# A thick volume still holds the data of earlier guests.
lvm_clear() { [ -n "$(lvm_field pool_lv "$1")" ] || blkdiscard -f -z "$1" 2>/dev/null || die "cannot zero $1"; }

lvm_create() {
	vg=${1#/dev/}
	if [ "$3" = - ]; then
		lvcreate -qq -y -Wn -L "$2k" -n "${1##*/}" "${vg%/*}"
	else
		lvcreate -qq -y -V "$2k" -n "${1##*/}" -T "${vg%/*}/$3"
	fi
}

lvm_cow() {
	[ -n "$(lvm_field pool_lv "$1")" ] || return 3
	lvcreate -qq -s -kn -n "${2##*/}" "$1" || exit 1
}

lvm_snapshot() { lvm_cow "$1" "$2" || lvcreate -qq -s -l "$3%ORIGIN" -n "${2##*/}" "$1"; }

lvm_check() {
	case $(lvm_field lv_attr "$1") in
	????a???-?) ;;
	*) die "the snapshot of this disk overflowed; raise snapshot_percent, or free space in its pool" ;;
	esac
}

# Before another host of a shared group changes the volume. It fails while the
# volume is open here.
lvm_release() {
	case $(lvm_field lv_attr "$1") in
	'') ;;
	[sS]*) [ ! -e "$1" ] || lvchange -qq -y -an "$1" ;; # its origin goes too
	*) lvchange -qq -an "$1" ;;
	esac
}

# After that change. A volume with a snapshot may be active on one host only.
lvm_adopt() {
	case $(lvm_field lv_attr,vg_locktype "$1") in
	'' | [oOsS]*) ;;
	*sanlock | *dlm) lvchange -qq -asy "$1" ;;
	????-*) lvchange -qq -ay "$1" ;;
	*) lvchange -qq --refresh "$1" ;; # state "a", or "X" while the mapping is out of date
	esac
}

lvm_list() {
	set -- --noheadings --nosuffix --units k --separator '|' -o
	groups=$(vgs "$@" vg_name,vg_size,vg_free,vg_uuid,vg_locktype)
	volumes=$(lvs "$@" vg_name,lv_name,lv_size,lv_attr,pool_lv,data_percent,vg_uuid,origin)
	echo "$groups" | awk -F '|' 'NF { sub(/^ */, "")
	    printf "pool\tlvm\t%s\t%.0f\t%.0f\t%s\t%s\n", $1, $2, $3, $4, $5 }'
	echo "$volumes" | awk -F '|' '{ sub(/^ */, "") }
	    $2 ~ /^xd(rbd|lun)\./ { next }
	    $4 ~ /^t/ { printf "pool\tthin\t%s/%s\t%.0f\t%.0f\t%s\t\n", $1, $2, $3, $3 * (100 - $6) / 100, $7; next }
	    NF { printf "volume\t/dev/%s/%s\t%.0f\t%s\t%s\n", $1, $2, $3, $5, $5 == "" ? $8 : "" }'
}

lvm_list_as() { # TYPE LOCATION VG: the group as another driver's pool
	sizes=$(vgs --noheadings --nosuffix --units k -o vg_size,vg_free "$3" 2>/dev/null) || return
	echo "$1 $2 $sizes" | awk '{ printf "pool\t%s\t%s\t%.0f\t%.0f\t%s\t\n", $1, $2, $3, $4, $1 }'
}
