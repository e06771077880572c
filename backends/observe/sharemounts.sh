# shellcheck shell=sh disable=SC2030,SC2031,SC2034
# A host's shares: its network and cluster file systems, and whatever /etc/fstab or
# a mount unit expects that is not mounted. Both observers and the pool drivers use it.
# Only share_statfs touches a share. Tests set HEALTH_ROOT.
#
# Two tables have a line for each share, with tabs between the fields:
#	shares        rw, ro or unmounted; mount point; type and source; identity
#	share_states  ok, hung, stale, read-only, unmounted or unknown; mount point; detail

share_tab='	' share_newline='
'
shares='' share_states='' shares_known=''

# Prints the first table. Of several mounts on one folder, the last one counts. The
# identity is the part of the source that does not depend on the server's name.
# shellcheck disable=SC2016 # awk's fields
shares_table() {
	awk 'function plain(s) { gsub(/\\040/, " ", s); gsub(/\/+/, "/", s); sub(/\/$/, "", s); return s }
	function is_remote(type) { return type ~ /^(nfs4?|cifs|smb3|ceph|fuse\.(glusterfs|ceph-fuse|sshfs)|gfs2|ocfs2)$/ }
	function identity(    path) {
		if (!match($1, /:[^:]*$/)) return "-"
		path = plain("/" substr($1, RSTART + 1)) "/"
		if ($3 !~ /^nfs/) return path
		return match($4, /,addr=[^,]+/) ? substr($4, RSTART + 6, RLENGTH - 6) ":" path : "-"
	}
	function describe(kind,    source) {
		source = $1
		gsub(/\\040/, " ", source)
		line[point] = kind "\t" point "\t" $3 " " source "\t" identity()
	}
	function read_unit(file,    unit) {
		while ((getline <file) > 0) if (match($0, /=/)) unit[substr($0, 1, RSTART - 1)] = substr($0, RSTART + 1)
		close(file)
		point = plain(unit["Where"])
		$0 = unit["What"] " - unit"
		if (point ~ /^\// && !(point in mounted) && !(point in holds_mount)) describe("optional")
	}
	BEGIN {
		while ((got = (getline <"/proc/mounts")) > 0) {
			point = plain($2)
			mounted[point] = $3
			for (above = point; sub(/\/[^\/]*$/, "", above);) holds_mount[above] = 1
			if (is_remote($3)) describe($4 ~ /^ro(,|$)/ ? "ro" : "rw")
			else delete line[point]
		}
		if (got < 0) exit 1
		for (i = 1; i < ARGC; i++) read_unit(ARGV[i])
		while ((getline <"/etc/fstab") > 0) {
			point = plain($2)
			if ($1 ~ /^#/ || $2 !~ /^\// || $3 ~ /swap|iso9660|udf/) continue
			if (point in mounted) {
				if (mounted[point] == "autofs" && is_remote($3)) describe("rw")
			} else if (!(point in holds_mount)) {
				describe($4 ~ /(^|,)noauto(,|$)/ ? "optional" : "unmounted")
			}
		}
		for (point in line) if (point != "") print line[point]
	}' "${HEALTH_ROOT:-}"/etc/systemd/system/*.mount
}

# PATH TEST: follows the path's links step by step, and stops before the first share
# for which TEST succeeds. Sets share_path to the path so far resolved, and share_kind
# and share_mount for TEST. Fails if it met no such share.
share_walk() {
	share_path='' share_ahead=$1/ share_links=0
	while [ -n "$share_ahead" ]; do
		share_step=${share_ahead%%/*} share_ahead=${share_ahead#*/}
		case $share_step in
		'' | .) continue ;;
		..) share_path=${share_path%/*} && continue ;;
		esac
		share_mount=$share_path/$share_step
		case $shares in *"$share_tab$share_mount$share_tab"*)
			share_kind=${shares%%"$share_tab$share_mount$share_tab"*}
			share_kind=${share_kind##*"$share_newline"}
			if "$2"; then
				share_path=$share_mount/$share_ahead
				share_path=${share_path%/}
				return 0
			fi
			;;
		esac
		if [ $share_links -lt 40 ] && [ -L "$share_mount" ] && share_step=$(readlink -- "$share_mount"); then
			case $share_step in /*) share_path= ;; esac
			share_ahead=$share_step/$share_ahead share_links=$((share_links + 1))
		else
			share_path=$share_mount
		fi
	done
	return 1
}
share_is_mounted() { case $share_kind in rw | ro) ;; *) return 1 ;; esac }

# KIND FOLDER: whether that entry of fstab is missing. It may name its mount point
# through a link. A noauto folder that has files is in use as it is.
share_is_missing() {
	! share_walk "$2" share_is_mounted || return 1
	[ "$share_path" = "$2" ] || ! mountpoint -q -- "$share_path" || return 1
	[ "$1" = unmounted ] || [ -z "$(ls -A -- "$share_path" 2>/dev/null)" ]
}

# Sets shares, once.
shares_read() {
	[ -z "$shares_known" ] || return 0
	shares=$(shares_table) || return 1
	shares_known=yes
	case $shares in *"unmounted$share_tab"* | *"optional$share_tab"*) ;; *) return 0 ;; esac
	shares=$(printf '%s\n' "$shares" | while IFS=$share_tab read -r kind mount rest; do
		case $kind in
		rw | ro) printf '%s\t%s\t%s\n' "$kind" "$mount" "$rest" ;;
		*) ! share_is_missing "$kind" "$mount" || printf 'unmounted\t%s\t%s\n' "$share_path" "$rest" ;;
		esac
	done)
}

# MOUNT NOTE: asks the server in the background. If that hangs beyond SIGKILL, it keeps
# the lock, and later ones end while they wait for the lock. So they do not pile up.
# shellcheck disable=SC2016 # the inner shell expands it
share_statfs() {
	timeout -s KILL 10 flock "$2.lock" sh -c 'stat -fc "blocks %b %f %a" -- "$1" 2>&1
	    [ ! -e "$2" ] || rm -f -- "$2"' sh "$1" "$2.hung" </dev/null 2>/dev/null 3>&- 4>&- 6>&- 7>&- 9>&- &
}

# KIND MOUNT: prints its line of share_states. A share gets 8 s to answer, and only 1 s
# while it is known to hang.
share_ask() (
	set +e
	state() { printf '%s\t%s\t%s\n' "$1" "$mount" "$2" && exit; }
	kind=$1 mount=$2 notes=${HEALTH_ROOT:-}/run/xendeck-shares patience=8
	[ "$kind" != unmounted ] || state unmounted 'is not mounted'
	[ -w "${notes%/*}" ] || notes=${TMPDIR:-/tmp}/xendeck-shares.$(id -u)
	[ -d "$notes" ] || mkdir -m 700 "$notes" 2>/dev/null
	# shellcheck disable=SC3067 # dash and busybox have -O
	[ -O "$notes" ] || state unknown "cannot be checked without the folder $notes"
	note=$notes/$(printf %s "$mount" | tr / :)
	[ ! -e "$note.hung" ] || patience=1
	answer=$(share_statfs "$mount" "$note" | timeout $patience cat)
	case $?:$answer in
	*:blocks\ *) ;;
	124: | 143:)
		[ $patience = 1 ] || : >"$note.hung"
		state hung 'does not answer'
		;;
	*:) state unknown 'cannot be checked with timeout, flock and stat' ;;
	*'Permission denied') state unknown 'cannot be checked by this login' ;;
	*) state stale "fails with \"${answer##*: }\"" ;;
	esac
	[ "$kind" != ro ] || state read-only 'is mounted read-only'
	# shellcheck disable=SC2086 # a word and three numbers
	set -- $answer
	state ok "$((100 * ($2 - $3) / ($2 - $3 + $4 + ($2 - $3 + $4 == 0)))) % full"
)

# For share_walk: whether the share is hung, stale or not mounted. It asks each share
# once, and sets share_state and share_detail.
share_is_sick() {
	case $share_states in
	*"$share_tab$share_mount$share_tab"*) ;;
	*) share_states=$share_states$share_newline$(share_ask "$share_kind" "$share_mount") ;;
	esac
	share_state=${share_states%%"$share_tab$share_mount$share_tab"*}
	share_state=${share_state##*"$share_newline"}
	share_detail=${share_states#*"$share_tab$share_mount$share_tab"}
	share_detail=${share_detail%%"$share_newline"*}
	case $share_state in hung | stale | unmounted) ;; *) return 1 ;; esac
}

# PATH: whether it leads into a sick share. share_fault then says so.
share_blocks() {
	share_fault='cannot read /proc/mounts'
	shares_read || return 0
	[ -n "$shares" ] && share_walk "$1" share_is_sick || return 1
	share_fault="the share $share_mount $share_detail"
}

share_facts() { # STATE MOUNT DETAIL ORIGIN
	case $1 in
	ok) if [ "${3%% *}" -lt 90 ]; then row="ok $3"; else row="warning $3; free some space"; fi ;;
	unknown) row="unknown $3" ;;
	hung) row="critical $3; check its server and the network" ;;
	unmounted)
		case $4 in
		*' /dev/drbd'*) row='unknown is not mounted, as only a DRBD Primary can mount it' ;;
		'unit '*) row="critical $3; on that host, run: systemctl start $2" ;;
		*) row="critical $3; on that host, run: mount $2" ;;
		esac
		;;
	*) row="critical $3; check its server, and mount it again" ;;
	esac
	printf 'share-health\tshare %s\t%s\n' "$2" "$row"
	case $1 in ok | unknown) ;; *) printf 'share\t%s\t%s\n' "$2" "$1" ;; esac
}

# Renews both tables. It asks all shares side by side.
shares_survey() {
	shares_known='' share_states=''
	shares_read || shares_known=failed
	[ -n "$shares" ] || return 0
	share_states=$(printf '%s\n' "$shares" | while IFS=$share_tab read -r kind mount _; do
		share_ask "$kind" "$mount" &
	done)
} </dev/null 2>/dev/null

# Prints the last survey as the facts of core/model/hostshare.h.
shares_report() {
	[ -n "$shares_known" ] || shares_survey
	[ "$shares_known" != failed ] ||
	    printf 'health\tshares\twarning cannot read /proc/mounts with awk, so no share is checked\n'
	[ -n "$shares" ] || return 0
	printf '%s\n' "$shares" | while IFS=$share_tab read -r share_kind mount origin identity; do
		share_mount=$mount
		share_is_sick
		share_facts "$share_state" "$mount" "$share_detail" "$origin"
		share_is_mounted || continue
		type=${origin%% *} source=${origin#* }
		case $type in
		nfs | nfs4) printf 'nfs\t%s\t%s\n' "$mount" "$source" ;;
		ceph | fuse.glusterfs | gfs2 | ocfs2) printf 'clusterfs\t%s\t%s\n' "$mount" "$type" ;;
		esac
		[ "$identity" = - ] || printf 'share-id\t%s\t%s\n' "$mount" "$identity"
	done
} 2>/dev/null
