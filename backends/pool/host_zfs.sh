# shellcheck shell=sh disable=SC2154
# The driver for ZFS volumes. A snapshot comes with a clone, so that it has a
# device like any other volume. Only the marks of a replica are bare snapshots, as no
# routine round reads them. They get their clones when they are read, or it is renamed.

dataset() { echo "${1#/dev/zvol/}"; }
zfs_origin() { zfs get -Ho value origin "$(dataset "$1")"; }
zfs_grow() { zfs set "volsize=$2K" "$(dataset "$1")"; }
zfs_shrink() { zfs_grow "$@"; }
zfs_rename() { zfs_expose_all "$1" && zfs rename "$(dataset "$1")" "$(dataset "$2")" && await_device "$2"; }
zfs_rollback() { zfs rollback "$(zfs_origin "$2")" && zfs_remove "$2"; }
zfs_snapshot() { zfs_cow "$1" "$2"; }

zfs_create() { # PATH KIB BLOCK-SIZE
	block=${3#-}
	zfs create -s ${block:+-b "$block"} -V "$2K" "$(dataset "$1")" && await_device "$1"
}

is_replica() { case ${1##*/} in replica.*..*) ;; *) return 1 ;; esac }

# FUNCTION PATH: calls it for each volume beside that one, and for each bare mark of that
# disk's replica, with the fields in the variables zv_*. zfs fails alike for a missing
# volume and for a pool that is not imported, so this lists them all.
each_zvol() {
	zv_function=$1 zv_folder=${2%/*} sought=${2##*/}
	set -- "${zv_folder#/dev/zvol/}"
	for link in "$zv_folder"/replica.*.."${sought#*..}" "$zv_folder"/replica.*.."$sought"; do
		[ ! -e "$link" ] || [ "${link#/dev/zvol/}" = "${2:-}" ] || set -- "$@" "${link#/dev/zvol/}"
	done
	if ! rows=$(zfs_rows "$@" 2>/dev/null); then # udev removes a link after its volume
		rows=$(zfs_rows "$1") || exit 1
		case $rows in *"$newline${2:-}$tab"*) die "cannot list the snapshots of $2" ;; esac
	fi
	each_row take_zvol "$tab" "$rows"
}

zfs_rows() { zfs list -Hp -d 1 -t filesystem,volume,snapshot -o name,volsize,guid,origin,defer_destroy "$@"; }

take_zvol() {
	zv_name=${1##*[/@]} zv_bytes=$2 zv_id=$3 zv_origin=$4 zv_bare=
	case $1:$5 in
	*/replica.*@xdrep.*:off)
		case $rows in *"/$zv_name$tab"*) return 0 ;; esac # its clone stands for it
		zv_origin=$1 zv_bare=$1
		;;
	*@* | "${zv_folder#/dev/zvol/}":*) return 0 ;;
	esac
	"$zv_function"
}

find_zvol() { [ "$zv_name" != "$sought" ] || found=yes bytes=$zv_bytes id=$zv_id origin=$zv_origin bare=$zv_bare; }
zfs_find() { found=no bare= && each_zvol find_zvol "$1"; }

zfs_look() {
	zfs_find "$1"
	[ $found = yes ] || { echo absent && return; }
	case $origin in *@*) origin=/dev/zvol/${origin%@*} ;; *) origin= ;; esac
	present "$bytes" "$id" "$origin" ok ''
}

await_device() {
	tries=0
	until [ -e "$1" ]; do
		[ $((tries += 1)) -le 150 ] || die "udev has not made $1"
		sleep 0.2
	done
}

# PATH: these give a device to that mark if it is bare, or to each mark of that replica.
zfs_expose() ( ! is_mark "$1" || [ -e "$1" ] || each_zvol expose_sought "$1" )
zfs_expose_all() ( ! is_replica "$1" || each_zvol expose_zvol "$1" )
expose_sought() { [ "$zv_name" != "$sought" ] || expose_zvol; }

# Unlike zfs_clone, it keeps the snapshot after a failure: that is the last complete round.
expose_zvol() {
	[ -n "$zv_bare" ] || return 0
	zfs clone -o volmode=dev "$zv_bare" "${zv_folder#/dev/zvol/}/$zv_name" || exit 1
	await_device "$zv_folder/$zv_name"
	zfs destroy -d "$zv_bare" || exit 1
}

zfs_cow() { zfs_expose "$1" && zfs_snapshot_together "$1" "$2"; }

zfs_is_one_pool() { # PATH...
	zpool=${1#/dev/zvol/}
	for path; do
		case $path in "/dev/zvol/${zpool%%/*}/"*) ;; *) return 1 ;; esac
	done
}

# (PATH SNAPSHOT)...: one command takes all snapshots at the same instant. ZFS allows
# no line break in a name.
zfs_snapshot_together() {
	need zfs zfsutils-linux
	each_pair zfs_name_snapshot "$@" | xargs -d '\n' zfs snapshot || exit 1
	cloned=yes
	each_pair zfs_clone "$@"
	[ $cloned = yes ] || exit 1
	each_pair zfs_await_clone "$@"
}

zfs_await_clone() { await_device "$2"; }
zfs_name_snapshot() { printf '%s@%s\n' "${1#/dev/zvol/}" "${2##*/}"; }

# The deferred destroy removes the snapshot together with its clone. A mark gets no
# partitions, in which dom0 might find and open the guest's own volumes.
zfs_clone() {
	snapshot=$(zfs_name_snapshot "$1" "$2") volmode=
	case ${2##*/} in xdrep.* | deleted.*) volmode=volmode=dev ;; esac
	zfs clone ${volmode:+-o "$volmode"} "$snapshot" "$(dataset "$2")" || cloned=no
	zfs destroy -d "$snapshot" || cloned=no
}

# PATH of a mark: a tool such as zrepl holds the snapshots that it takes of it.
zfs_release_holds() {
	zfs list -H -t snapshot -o name "$(dataset "$1")" | xargs -rd '\n' zfs holds -H |
	    while IFS='	' read -r held tag _; do zfs release "$tag" "$held" || exit 1; done
}

# The newest clone inherits the snapshots that all clones depend on.
zfs_remove() {
	if is_mark "$1" && [ ! -e "$1" ] && zfs_find "$1" && [ -n "$bare" ]; then
		zfs destroy -d "$bare"
		return
	fi
	clones=$(zfs list -H -t snapshot -S createtxg -o clones "$(dataset "$1")") || exit 1
	heir=$(printf '%s\n' "$clones" | grep -m 1 /) || heir=
	[ -z "$heir" ] || zfs promote "${heir%%,*}"
	case ${1##*/} in
	xdtmp.* | xdrep.* | xdbase.*) # with any automatic snapshots
		zfs destroy -r "$(dataset "$1")" 2>/dev/null || { zfs_release_holds "$1" && zfs destroy -r "$(dataset "$1")"; }
		;;
	replica.* | snap.*..* | xdtpl.*) zfs destroy -r "$(dataset "$1")" ;;
	*) zfs destroy "$(dataset "$1")" ;;
	esac
}

# PATH: as lvm_remove_mark. ZFS itself refuses a mark that is open, held or cloned, and
# then there is no answer.
zfs_remove_mark() {
	if [ -e "$1" ]; then
		zfs destroy -r "${1#/dev/zvol/}" 2>/dev/null || return 0
		[ -e "$1" ] || { echo absent && return; }
	else
		name=${1##*/}
		set -- "$1" "${1%/*}"/replica.*.."${name#*..}"
		[ -e "$2" ] && zfs destroy "${2#/dev/zvol/}@$name" 2>/dev/null || return 0
	fi
	zfs_look "$1"
}

# A pool that this host lacks is left out. A snapshot of a volume with a reservation
# renews the part of that which is used up.
zfs_list() {
	command -v zfs >/dev/null || return 0
	fields=name,type,used,available,volsize,guid,logicalreferenced,origin,refreservation,usedbyrefreservation,volblocksize,encryption
	if ! rows=$(zfs list -Hp -d 1 -o $fields "$1" 2>&1); then
		case $rows in *'does not exist'* | *'modules are not loaded'* | *'modules cannot be auto-loaded'*) return 0 ;; *) die "$rows" ;; esac
	fi
	printf '%s\n' "$rows" | awk -F '\t' '
	    { traits = $12 == "off" ? "" : "encrypted" }
	    NR == 1 { printf "pool\tzfs\t%s\t%.0f\t%.0f\t\t%s\n", $1, ($3 + $4) / 1024, $4 / 1024, traits }
	    $2 == "volume" { printf "volume\t/dev/zvol/%s\t%.0f\t\t\t%s\t%.0f\t%.0f\t%s\t%s%s\n", $1, $5 / 1024, $6, $7 / 1024,
	            ($9 - $10) / 1024, $11, traits, ($9 > 0 ? " reserved" : "")
	        if (sub(/@.*/, "", $8)) printf "depends\t/dev/zvol/%s\t/dev/zvol/%s\tclone\n", $1, $8 }'
}

zfs_track() {
	if is_replica "$1" && is_mark "$2"; then zfs snapshot "${1#/dev/zvol/}@${2##*/}"; else zfs_cow "$1" "$2"; fi
}

name_zvol() { case $zv_name:$zv_bytes in *' '* | *:-) ;; *) printf '%s %s ' "$zv_name" "$zv_bytes" ;; esac }
zfs_names() { each_zvol name_zvol "$1"; }

# COPY MARK. The property leaves out pending writes, hence the sync. It counts
# metadata, so a discard shows too. It is "-" if the copy has no such snapshot.
zfs_is_unchanged() {
	copy=${1#/dev/zvol/}
	zpool sync "${copy%%/*}" && [ "$(zfs get -Hpo value "written@${2##*/}" "$copy")" = 0 ]
}

# PATH BASE: from the records of a stream. Object 1 is the data. A length of -1
# reaches to the end. An encrypted volume is sent raw: in Debian 12's ZFS, a decrypting
# send can corrupt its snapshots (OpenZFS issue 12014). For any other, -w would
# turn some WRITE records into WRITE_EMBEDDED.
zfs_changes() (
	zfs_expose "$1" && zfs_expose "$2" || exit 1
	need zstream zfsutils-linux
	begin_changes "$1"
	base=
	[ -z "$2" ] || base=$(zfs_origin "$2") || exit 1
	case ${1##*/} in
	xdtmp.* | xdrep.* | xdbase.*) now=$(zfs_origin "$1") || exit 1 ;;
	*)
		[ "${base%@*}" = "$(dataset "$1")" ] || die "$2 is not a snapshot of $1"
		now=$base.now
		trap '' HUP PIPE TERM
		zfs destroy "$now" 2>/dev/null || true # a power cut may have left it
		zfs snapshot "$now" || exit 1
		trap 'zfs destroy "$now"' EXIT
		;;
	esac
	cipher=$(zfs get -Ho value encryption "${now%@*}") || exit 1
	case $cipher in off) raw= ;; aes-*) raw=yes ;; *) die "cannot verify whether $1 is encrypted" ;; esac
	zfs send ${raw:+-w} ${base:+-i "$base"} "$now" | zstream dump -v | awk -v size="$disk_bytes" '
	    function value(key, i) { for (i = 2; i < NF; i++) if ($i == key) return $(i + 2); exit 1 }
	    function put() { if (to > from) printf "%.0f %.0f\n", from, to - from; fflush() }
	    $1 == "WRITE" && $4 == 1 {
		at = value("offset") + 0
		if (at != to || to - from >= 2 ^ 26) { put(); from = at }
		to = at + value("logical_size") }
	    $1 == "FREE" && $4 == 1 && length(value("offset")) < 18 {
		print "free", value("offset"), (value("length") == -1 || length(value("length")) > 17 ? size : value("length")) }
	    $1 == "END" { whole = 1 }
	    END { put(); exit !whole }'
)

zfs_headroom() {
	zfs list -Hp -o used,available "$(dataset "${1%/*}")" | awk '$2 > ($1 + $2) * 0.02 { fine = 1 } END { exit !fine }' ||
	    die "the ZFS pool of $1 is nearly full; free some space"
}
