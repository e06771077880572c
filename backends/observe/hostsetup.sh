# shellcheck shell=sh disable=SC2154
# Functions of the agentless observer that print the facts of
# core/xen/hostsetup.h. backends/agent/setupfacts.c is the agent's twin.

# Sets $text to the lines of file $1 that are not comments. The built-in read takes
# a system call for each byte, which costs a PV dom0 more than a process.
load() {
	text=
	[ -f "$1" ] && [ -r "$1" ] || return
	text=$(grep -a '^[[:space:]]*[^#[:space:]]' "$1")
	[ $? -le 1 ] || while IFS= read -r l || [ -n "$l" ]; do text=$text$l$N; done <"$1"
	return 0
}

# setting KEY: sets $v to the last KEY = "VALUE" in $text.
setting() {
	v=
	case $text in *"$1"*) ;; *) return ;; esac
	read_setting "$1" <<-E
	$text
	E
}

# The same from standard input, without a fork.
read_setting() {
	v=
	while IFS='= 	' read -r k l || [ -n "$k" ]; do
		[ "$k" = "$1" ] || continue
		case $l in
		\"*) l=${l#?} v=${l%%\"*} ;;
		\'*) l=${l#?} v=${l%%\'*} ;;
		*) v=${l%%[ 	\#\;]*} ;;
		esac
	done
}

# Sets $auto and $saved to the folders of xendomains; empty means switched off.
# $restores: whether it saves guests at shutdown and restores them at boot.
boot_folders() {
	auto=/etc/xen/auto saved=/var/lib/xen/save restores=no
	for f in "${XENDOM_CONFIG:-}" /etc/default/xendomains /etc/sysconfig/xendomains; do
		load "$f" || continue
		setting XENDOMAINS_AUTO
		auto=${v%/}
		setting XENDOMAINS_SAVE
		saved=${v%/}
		setting XENDOMAINS_RESTORE
		[ -z "$saved" ] || [ -z "$v" ] || restores=yes
		return
	done
}

fact() { [ -z "$3" ] || printf '%s\t%s\t%s\n' "$@"; }

# KIND FOLDER. An entry that leads into a sick share goes by its file's name.
boot_entries() {
	for f in "$2"/*; do
		v='' b=${f##*/}
		if ! is_out_of_reach "$f"; then
			[ -f "$f" ] || continue
			[ "$1" = saved ] || read_setting name <"$f"
		fi
		fact "$1" "${v:-${b%.cfg}}" "$f"
	done
}

# Prints "boot-link ENTRY FILE" for each link, also a disabled or dangling one. A link
# is followed only once, as FILE may be a link that is known as the definition.
boot_links() {
	[ -n "$auto" ] || return 0
	set --
	for f in "$auto"/* "$auto.disabled"/*; do
		[ ! -L "$f" ] || set -- "$@" "$f"
	done
	[ $# -eq 0 ] || readlink -- "$@" | for f; do
		IFS= read -r v || { [ ! -L "$f" ] || fact unread "$f" 'readlink fails'; break; }
		case $v in /*) ;; *) v=${f%/*}/$v ;; esac
		if is_out_of_reach "${v%/*}"; then
			fact boot-link "$f" "$share_path/${v##*/}"
		elif cd -P -- "${v%/*}/" 2>/dev/null; then
			fact boot-link "$f" "${PWD%/}/${v##*/}"
		fi
	done
}

boot_copies() {
	set --
	for f in "$auto"/*; do
		[ -L "$f" ] || [ ! -f "$f" ] || set -- "$@" "$f"
	done
	[ $# -eq 0 ] || cksum -- "$@" | while read -r sum size f; do
		fact boot-copy "$f" "$sum $size"
	done
}

# PATH WHY: adds a fact of core/model/unread.h to $unread.
note_unread() {
	set -- "unread	$1	$2$N"
	case $unread in *"$1"*) ;; *) unread=$unread$1 ;; esac
}

# PATH: whether no hung or stale share is in the way.
may_touch() {
	is_out_of_reach "$1" || return 0
	note_unread "$share_path" "$share_fault"
	return 1
}

# FOLDER: the same. It also notes a folder that is closed, unless the login has only
# named rights, and one that is empty for lack of its mount.
may_enter() {
	may_touch "$1" || return
	if [ -z "$S" ] && [ -d "$1" ] && ! { [ -r "$1" ] && [ -x "$1" ]; }; then
		note_unread "$1" 'Permission denied'
	elif share_blocks "$1" && [ -z "$(ls -A -- "$1" 2>/dev/null)" ]; then
		# Only a DRBD Primary can mount it.
		case ${shares#*"	$share_mount	"* } in /dev/drbd*) ;; *) note_unread "$share_path" "$share_fault" ;; esac
	fi
}

# SUM FOLDER...: calls read_defs with the folders that the links lead to as well.
defs() {
	sum=$1 unread=
	shift
	for f; do
		shift
		! may_enter "$f" || set -- "$@" "$f"
	done
	boot_folders
	may_enter "$auto" || auto=
	while IFS='	' read -r kind _ f; do
		[ "$kind" = boot-link ] || continue
		f=${f%/*}
		may_touch "$f" || continue
		for known in "$@" "$auto" "$auto.disabled"; do
			# shellcheck disable=SC3013 # dash and busybox have it
			[ ! "$f" -ef "$known" ] || f=
		done
		[ -z "$f" ] || set -- "$@" "$f"
	done <<-E
	$(boot_links)
	E
	read_defs "$sum" "$@"
}

# device_id PATH SYSFS-FOLDER
device_id() {
	v='' part=''
	read -r part <"$2/partition"
	for f in dm/uuid wwid device/wwid; do
		[ -n "$v" ] || read -r v <"$2/${part:+../}$f"
	done
	fact id "$1" "${v:+$v${part:+-part$part}}"
}

device_ids() { # PATH...
	${limit:+timeout -s KILL 5} stat -Lc '%t %T %n' -- "$@" | while read -r major minor node; do
		[ "$major" = 0 ] || device_id "$node" "/sys/dev/block/$((0x$major)):$((0x$minor))"
	done
}

# The guests' own interfaces come and go with them, and are left out. Tests
# set LINKS_ROOT.
links() {
	for f in "${LINKS_ROOT:-}"/sys/class/net/*; do
		case ${f##*/} in vif[0-9]* | tap[0-9]* | veth*) continue ;; esac
		if [ -d "$f/bridge" ]; then
			fact link "${f##*/}" bridge
		elif [ -d "$f" ]; then
			fact link "${f##*/}" other
		fi
	done
}

vlan_script() {
	f=${LINKS_ROOT:-}/etc/xen/scripts
	if [ -x "$f/vif-xendeck-vlan" ]; then
		fact script vlan yes
	elif [ -x "$f" ]; then
		fact script vlan no
	fi
}

# The records of core/model/copyrecord.h. Tests set COPIES_DIR.
copies() {
	folder=${COPIES_DIR:-/var/lib/xendeck-copies} text='' listed=yes
	[ ! -e "$folder" ] || { [ -r "$folder" ] && [ -x "$folder" ]; } || listed=''
	set -- "$folder"/*.public
	[ ! -e "$1" ] || text=$(cat -- "$@") || text='' listed=''
	if [ -n "$text$questions" ]; then look_for_needs "$text"; else needs_report; fi
	[ -z "$text" ] || printf '%s\n' "$text"
	fact copies listed "$listed"
}

# RECORDS. It answers $questions too.
look_for_needs() (
	set -f
	IFS=$N
	for line in $1; do
		case $line in
		'copy	need	/'*) look_for "/${line#*/}" ;;
		'copy	need	!'*) questions=$questions${line#*!}$N ;;
		esac
	done
	# shellcheck disable=SC2086 # lines
	set -- $questions
	set +f
	unset IFS
	needs_report "$@"
)

# PATH: whether it leads into a share that is hung or stale.
is_out_of_reach() {
	case $share_states in *"hung$share_tab"* | *"stale$share_tab"*) ;; *) return 1 ;; esac
	share_blocks "$1" && [ "$share_state" != unmounted ]
}

# PATH: no fact if it is in a closed folder, or once a file server has hung.
look_for() {
	case $sought in *"$N$1$N"*) return 0 ;; esac
	sought=$sought$1$N
	case $1 in
	/etc/xen/scripts/*-filtered | /etc/xen/scripts/*-trunk) [ -e "${FILTER_ROOT:-}$1" ] ;;
	/boot/* | /dev/* | /etc/xen/scripts/* | /usr/* | /vmlinuz | /initrd.img) [ -e "$1" ] ;;
	*)
		[ -z "$hung" ] && ! is_out_of_reach "$1" || return 0
		if [ -n "$T" ]; then timeout -s KILL 2 test -e "$1"; else [ -e "$1" ]; fi
		;;
	esac
	case $? in
	0) fact file "$1" yes ;;
	1)
		above=${1%/*}
		until [ -e "${above:-/}" ]; do above=${above%/*}; done
		[ ! -x "${above:-/}" ] || fact file "$1" no
		;;
	*) hung=yes ;;
	esac
}

# The active LVM snapshots that xendeck has made.
snapshots() {
	for f in "${LINKS_ROOT:-}"/dev/*/snap.*..*; do
		f=${f#"${LINKS_ROOT:-}"}
		case $f in *[!A-Za-z0-9+_./-]*) continue ;; esac
		fact snapshot "${f%/*}/${f#*/snap.*..}" "${f##*/}"
	done
}

# setup PATH...: as hostsetup_add_def writes them. The records come last,
# so that too many of them cost no other fact.
setup() {
	echo setup
	hung='' sought=$N questions=
	shares_report
	for path; do
		shift
		case $path in
		\?*) look_for "${path#?}" ;;
		!*) questions=$questions${path#?}$N ;;
		*) if is_out_of_reach "$path"; then fact real "$path" "$share_path"; else set -- "$@" "$path"; fi ;;
		esac
	done
	host_facts "$@"
	copies
} 2>/dev/null

host_facts() {
	health
	xl_logs
	boot_folders
	if [ -z "$auto" ]; then
		fact xendomains starts no
	elif ! is_out_of_reach "$auto"; then
		boot_entries boot "$auto"
		boot_entries boot-off "$auto.disabled"
		boot_links
		boot_copies
	fi
	[ -z "$saved" ] || is_out_of_reach "$saved" || boot_entries saved "$saved"
	fact xendomains restores $restores
	load /etc/xen/xl.conf
	for key in autoballoon vif.default.script vif.default.bridge; do
		setting $key
		fact xl.conf $key "$v"
		case $key:$v in *.script:/*) look_for "$v" ;; *.script:?*) look_for "/etc/xen/scripts/$v" ;; esac
	done
	links
	vlan_script
	snapshots
	while read -r address _ flags mac _; do
		case $flags/$mac in
		0x[26]/00:16:3e:* | 0x[26]/?[26ae]:*) fact neighbour "$mac" "$address" ;;
		esac
	done <"${LINKS_ROOT:-}/proc/net/arp"
	[ $# -gt 0 ] || return 0
	# The limit is for a file server that hangs.
	limit=
	for path; do
		case $path in /dev/*) ;; *) limit=$T ;; esac
	done
	${limit:+timeout -s KILL 5} readlink -m -- "$@" | for path; do
		IFS= read -r real || break
		case $path in
		/dev/drbd/by-res/*) [ ! -b "$path/0" ] || real=$(readlink -f "$path/0") ;;
		esac
		[ "$real" = "$path" ] || fact real "$path" "$real"
		{ [ -z "$limit" ] && [ -b "$path" ]; } || continue
		if [ -d "/sys/class/block/${real#/dev/}" ]; then
			device_id "$path" "/sys/class/block/${real#/dev/}"
		else
			device_ids "$path"
		fi
	done
	[ -z "$limit" ] || device_ids "$@"
	return 0
} 2>/dev/null

# Whether file $1 may define a guest. Core checks the name and the contents.
is_definition() {
	case $1 in *.cfg) return 0 ;; esac
	case $N$others$N in *"$N$1$N"*) return 0 ;; esac
	return 1
}

# Sets $others to the small files in folder $1 that set a name, except *.cfg.
find_others() {
	others='' folder=$1
	set --
	for f in "$folder"/*; do
		case $f in *.cfg | *~ | */x[lm]example* | */xl.conf | */oxenstored.conf) continue ;; esac
		if may_touch "$f" && [ -f "$f" ] && [ -r "$f" ]; then set -- "$@" "$f"; fi
	done
	[ $# -eq 0 ] || others=$(find -L "$@" -prune -size -129 \
	    -exec grep -lE '(^|;)[[:space:]]*name[[:space:]]*=' {} + 2>&1)
	case $N$others in *"$N"[!/]*) note_unread "$folder" 'find or grep fails' ;; esac
}

# What serverobs.c shows of a host without Xen.
server() {
	for f in sys/kernel/hostname sys/kernel/osrelease sys/kernel/random/boot_id uptime; do
		read -r v <"/proc/$f" && fact server "${f##*/}" "$v"
	done
}
