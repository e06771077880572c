# shellcheck shell=sh disable=SC2154
# The driver for ZFS volumes. A snapshot comes with a clone, so that it has a
# device like any other volume.

dataset() { echo "${1#/dev/zvol/}"; }
zfs_origin() { zfs get -Ho value origin "$(dataset "$1")"; }
zfs_grow() { zfs set "volsize=$2K" "$(dataset "$1")"; }
zfs_shrink() { zfs_grow "$@"; }
zfs_rename() { zfs rename "$(dataset "$1")" "$(dataset "$2")" && await_device "$2"; }
zfs_snapshot() { zfs_cow "$1" "$2"; }

# It fails only if nothing has changed. Its caller notices a snapshot that stays.
zfs_rollback() {
	zfs rollback "$(zfs_origin "$2")" || exit 1
	(zfs_remove "$2") || true
}

# PATH SNAPSHOT. ZFS rolls back only to the newest one. The rollback removes marks first.
zfs_may_roll_back() {
	wanted=$(zfs_origin "$2") || exit 1
	rows=$(zfs list -H -t snapshot -S createtxg -o name,clones "$(dataset "$1")") || exit 1
	newer=$(printf '%s\n' "$rows" | wanted=$wanted awk -F '\t' '
	    $1 == ENVIRON["wanted"] { printf "%s", list; exit }
	    $2 ~ /\/(xdrep|xdbase)\./ { next }
	    ++n == 6 { list = list ", ..." }
	    n < 6 { list = list (n > 1 ? ", " : "") ($2 ~ /\/snap\..*\.\./ ? $2 : $1) }')
	[ -z "$newer" ] || die "ZFS rolls back only to its newest snapshot; first remove the newer ones, with xendeck snapshot delete or zfs destroy: $newer"
}

zfs_create() { # PATH KIB BLOCK-SIZE [FORMAT [ZVOL whose key it takes]]
	[ -z "${5:-}" ] || { zfs_create_like "$1" "$2" "$3" "$5"; return; }
	block=${3#-}
	zfs create -s ${block:+-b "$block"} -V "$2K" "$(dataset "$1")" && await_device "$1"
}

# zfs fails alike for a missing volume and for a pool that is not imported.
zfs_look() {
	rows=$(zfs list -Hp -d 1 -o name,volsize,guid,origin "$(dataset "${1%/*}")") || exit 1
	printf '%s\n' "$rows" | name=$(dataset "$1") awk -F '\t' '
	    $1 == ENVIRON["name"] { found = 1; printf "present\t%s\t%s\t%s\tok\t\n", $2, $3, sub(/@.*/, "", $4) ? "/dev/zvol/" $4 : "" }
	    END { if (!found) print "absent" }'
}

await_device() {
	tries=0
	until [ -e "$1" ]; do
		[ $((tries += 1)) -le 150 ] || die "udev has not made $1"
		sleep 0.2
	done
}

zfs_cow() { zfs_snapshot_together "$1" "$2"; }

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
	zfs_unique=
	case ${2##*/} in snap.*) zfs_unique=.$(date +%s).$$ ;; esac # a promotion fails if a name is there twice
	each_pair zfs_name_snapshot "$@" | xargs -d '\n' zfs snapshot || exit 1
	cloned=yes
	each_pair zfs_clone "$@"
	[ $cloned = yes ] || exit 1
	each_pair zfs_await_clone "$@"
}

zfs_await_clone() { await_device "$2"; }
zfs_name_snapshot() { printf '%s@%s\n' "${1#/dev/zvol/}" "${2##*/}${zfs_unique:-}"; }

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

# The newest clone inherits the snapshots that all clones depend on, and this volume's
# origin. That has other content, so an operator's snapshot is then listed without it.
zfs_remove() {
	clones=$(zfs list -H -t snapshot -S createtxg -o clones "$(dataset "$1")") || exit 1
	heir=$(printf '%s\n' "$clones" | grep -m 1 /) || heir=
	heir=${heir%%,*}
	case ${heir##*/} in *snap.*..*) zfs set xendeck:promoted=yes "$heir" || exit 1 ;; esac
	[ -z "$heir" ] || zfs promote "$heir"
	case ${1##*/} in
	xdtmp.* | xdrep.* | xdbase.*) # with any automatic snapshots
		zfs destroy -r "$(dataset "$1")" 2>/dev/null || { zfs_release_holds "$1" && zfs destroy -r "$(dataset "$1")"; }
		;;
	replica.* | snap.*..* | xdtpl.*) zfs destroy -r "$(dataset "$1")" ;;
	*) zfs destroy "$(dataset "$1")" ;;
	esac
}

# PATH IDENTITY. Input: the paths of the snapshots that the plan has named. One command
# destroys all that have no clone, or none of them.
zfs_remove_snapshots() {
	answer=$(zfs_look "$1") || exit 1
	case $answer in present"$tab"*"$tab$2$tab"*) ;; *) return 0 ;; esac # its removal reports that
	idle "$1"
	named=$newline$(cat)$newline doomed=
	rows=$(zfs list -H -t snapshot -S createtxg -o name,clones "$(dataset "$1")") || exit 1
	each_row zfs_doom "$tab" "$rows"
	[ -z "$doomed" ] || why=$(zfs destroy "$(dataset "$1")@${doomed#,}" 2>&1) ||
	    die "${why##*"$newline"}; if another tool holds that snapshot, see zfs holds and zfs release"
}

zfs_doom() { # SNAPSHOT CLONES
	case ${2:-} in */*) return 0 ;; esac
	case $named in
	*"$newline/dev/zvol/$1$newline"*) doomed=$doomed,${1#*@} ;;
	*) die "the snapshot $1 is newer than this job's plan, so nothing was destroyed; run the command again" ;;
	esac
}

# PATH: as lvm_remove_mark. ZFS itself refuses a mark that is open, held or cloned, and
# then there is no answer.
zfs_remove_mark() {
	[ -e "$1" ] && zfs destroy -r "${1#/dev/zvol/}" 2>/dev/null || return 0
	if [ -e "$1" ]; then zfs_look "$1"; else echo absent; fi
}

# A pool that this host lacks is left out. A snapshot of a volume with a reservation
# renews the part of that which is used up.
zfs_list() {
	command -v zfs >/dev/null || return 0
	fields=name,type,used,available,volsize,guid,logicalreferenced,origin,refreservation,usedbyrefreservation,volblocksize,encryption,xendeck:promoted
	if ! rows=$(zfs list -Hp -d 1 -o $fields "$1" 2>&1); then
		case $rows in *'does not exist'* | *'modules are not loaded'* | *'modules cannot be auto-loaded'*) return 0 ;; *) die "$rows" ;; esac
	fi
	printf '%s\n' "$rows" | awk -F '\t' '
	    { traits = $12 == "off" ? "" : "encrypted" }
	    NR == 1 { printf "pool\tzfs\t%s\t%.0f\t%.0f\t\t%s\n", $1, ($3 + $4) / 1024, $4 / 1024, traits }
	    $2 == "volume" { printf "volume\t/dev/zvol/%s\t%.0f\t\t\t%s\t%.0f\t%.0f\t%s\t%s%s\t%.0f\n", $1, $5 / 1024, $6, $7 / 1024,
	            ($9 - $10) / 1024, $11, traits, ($9 > 0 ? " reserved" : ""), $3 / 1024
	        if ($13 != "yes" && sub(/@.*/, "", $8)) printf "depends\t/dev/zvol/%s\t/dev/zvol/%s\tclone\n", $1, $8 }'
	zfs_list_foreign "$1" "$rows"
}

# POOL ROWS: the snapshots without a clone, which other tools have taken. They may be
# many, so only a volume that is set aside lists more than its first.
zfs_list_foreign() {
	snapshots=$(zfs list -H -d 2 -t snapshot -s name -o name "$1") || exit 1
	printf '%s\n' "$2" "$snapshots" | awk -F '\t' '
	    $2 == "volume" { is_volume[$1]; is_cloned[$8] }
	    NF > 1 || split($1, part, "@") != 2 || !(part[1] in is_volume) || $1 in is_cloned { next }
	    part[1] ~ "/(deleted|replaced)[.][^/]*$" || (part[1] !~ "[.][.][^/]*$" && !seen[part[1]]++) {
	        printf "depends\t/dev/zvol/%s\t/dev/zvol/%s\tsnapshot\n", $1, part[1] }'
}

zfs_track() { zfs_cow "$1" "$2"; }

zfs_names() {
	rows=$(zfs list -Hp -d 1 -t volume -o name,volsize "$(dataset "${1%/*}")") || exit 1
	printf '%s\n' "$rows" | awk -F '\t' 'NF && $1 !~ / [^\/]*$/ { sub(/.*\//, "", $1); printf "%s %s ", $1, $2 }'
}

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

zfs_headroom() { # PATH PERCENT
	zfs list -Hp -o used,available "$(dataset "${1%/*}")" | awk -v limit="$2" '$1 * 100 < ($1 + $2) * limit { fine = 1 } END { exit !fine }' ||
	    die "the ZFS pool of $1 is nearly full; extend it, or see what could be freed: xendeck status"
}
