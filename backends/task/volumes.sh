# shellcheck shell=bash disable=SC2154
# Tasks that make, change and list volumes.

# Leaves $work/disk ready to be sent. KIB 0 keeps its size.
prepare_root() { # KIND SOURCE KIB
	local bytes
	if [ "$1" = template ]; then
		cp --reflink=auto "${arg[templates]}/$2/disk.raw" "$work/disk"
	else
		make_image "$work/disk" "$2"
	fi
	bytes=$(stat -c %s "$work/disk")
	[[ $3 = 0 || $bytes -le $(($3 * 1024)) ]] || die "the image needs a disk of at least $((bytes / 1048576 + 1))M"
	if [ "$3" != 0 ] && is_file_system "$work/disk"; then
		truncate -s "$3K" "$work/disk"
		e2fsck -fp "$work/disk" >/dev/null || [ $? = 1 ] || die "the guest's file system is damaged"
		RESIZE2FS_FORCE_LAZY_ITABLE_INIT=1 resize2fs "$work/disk" &>/dev/null || die "cannot grow the guest's file system"
	fi
	case ${arg[setup]} in debian | opensuse | import) customise "$work/disk" ;; esac
}

# SOURCE PATH: from the host ${arg[from]}, through this machine. Both ends are then
# read again and compared.
send_volume() {
	local bytes before after
	on "${arg[from]}" idle "$1"
	bytes=$(on "${arg[from]}" size_of "$1")
	[[ $bytes =~ ^[1-9][0-9]*$ ]] || die "cannot tell the size of $1"
	{ echo 0 "$bytes" && on "${arg[from]}" read_raw "$1" | meter "$bytes" && echo end; } | on "${arg[host]}" write_raw "$2"
	before=$(on "${arg[from]}" sum "$1" "$bytes")
	after=$(on "${arg[host]}" sum "$2" "$bytes")
	[ "$before" = "$after" ] || die "the copy of $1 differs from it; the original is unchanged"
}

fill() { # PATH KIB THIN-POOL KIND SOURCE
	local host=${arg[host]} kb=$2 status=3
	: >"$work/disk"
	case $4 in
	template | image) prepare_root "$4" "$5" "$2" ;;
	seed) make_seed "$work/disk" ;;
	swap) truncate -s "$2K" "$work/disk" && mkswap "$work/disk" &>/dev/null ;;
	clone)
		on "$host" idle "$5"
		change "$host" cow "$5" "$1" && return || status=$?
		[ $status = 3 ]
		;;
	esac
	[ "$kb" != 0 ] || kb=$((($(stat -c %s "$work/disk") + 1048575) >> 20 << 10))
	change "$host" create "$1" "$kb" "$3"
	case $4 in
	blank) echo end | on "$host" write_raw "$1" ;;
	clone) on "$host" copy "$5" "$1" ;;
	move) send_volume "$5" "$1" ;;
	backup) send_backup "$5" "$1" ;;
	*) send_image "$work/disk" "$host" "$1" ;;
	esac
}

# All disks are filled under scratch names first, and get their own names last.
make_volumes() {
	local item path kb thin kind source aside
	public_keys >/dev/null
	for item in "${items[@]}"; do
		fields "$item" path kb thin kind source aside
		undo change "${arg[host]}" remove "$(scratch_for "$path")"
		fill "$(scratch_for "$path")" "$kb" "$thin" "$kind" "$source"
	done
	for item in "${items[@]}"; do
		fields "$item" path kb thin kind source aside
		[ "$aside" = - ] || rename "${arg[host]}" "$path" "$aside"
		rename "${arg[host]}" "$(scratch_for "$path")" "$path"
	done
}

task_provision() {
	[ -z "${arg[backup]:-}" ] || open_repository
	make_volumes
	commit
	echo "created ${items[*]%%$'\t'*}"
}

# Renames are taken back if a later one fails.
task_change() {
	local item host op path value
	for item in "${items[@]}"; do
		fields "$item" host op path value
		case $op in
		rename) rename "$host" "$path" "$value" ;;
		*) change "$host" "$op" "$path" "$value" "${arg[percent]}" ;;
		esac
	done
	commit
	echo 'done'
}

list_host() { # ERROR-FILE HOST TYPE:LOCATION...
	local line
	{ on "$2" list "${@:3}" 2>"$1" </dev/null || printf 'error\t%s\n' "$(tail -n 1 "$1")"; } |
	    while IFS= read -r line; do printf '%s\t%s\n' "$2" "$line"; done
}

# Prints the format of core/model/inventory.h.
task_list() {
	local i words
	for i in "${!items[@]}"; do
		IFS=$'\t' read -ra words <<<"${items[i]}"
		list_host "$work/error.$i" "${words[@]}" >"$work/list.$((10000 + i))" &
		((i % 32 != 31)) || wait
	done
	wait
	cat /dev/null "$work"/list.*
	list_templates
	[ -z "${arg[backups]:-}" ] || list_backups
	printf '\tlisted\n'
}
