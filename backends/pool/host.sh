# shellcheck shell=sh disable=SC2154
# Storage operations on a host: OPERATION PATH [ARGUMENT...], or serve for many. The
# path selects the driver, and the drivers' files come before this one. Sizes are in KiB.
# Any exit code but 0 is an error, never a "no". Nothing here mounts or unpacks a
# guest's data.
set -eu
umask 077
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
tab='	'
newline='
'

die() {
	printf '%s\n' "$1" >&2
	exit 1
}
need() { command -v "$1" >/dev/null || die "$1 is missing on the host; install the package $2"; }

# FUNCTION SEPARATOR TEXT: calls it with the fields of each line. That needs no
# process, nor a system call for each byte as read does.
# shellcheck disable=SC2086 # it splits
each_row() {
	row_function=$1 row_separator=$2 IFS=$newline
	set -f
	for row in $3; do
		row=$row$row_separator IFS=$row_separator
		set -- $row
		unset IFS
		"$row_function" "$@"
	done
	unset IFS
	set +f
}

# PATH: sets driver, as pooldriver_of does. A LUN is an LV on its server.
choose_driver() {
	case $1 in
	/dev/zvol/*) need zfs zfsutils-linux && driver=zfs ;;
	/dev/drbd/by-res/*) need drbdadm drbd-utils && driver=drbd ;;
	/dev/*) need lvs lvm2 && driver=lvm ;;
	*) driver='file' ;;
	esac
}

# PATH: a sick share would hang, and an empty mount point would take the writes.
need_share() { ! share_blocks "$1" || die "$share_fault"; }

drive() { # OPERATION PATH [ARGUMENT...]
	choose_driver "$2"
	[ "$driver" != file ] || need_share "$2"
	call=${driver}_$1
	shift
	"$call" "$@"
}

# The same for an operation that only some drivers need.
drive_if_needed() {
	choose_driver "$2"
	! command -v "${driver}_$1" >/dev/null || drive "$@"
}

# The answer of a driver's "look", unless it is "absent".
present() { printf 'present\t%s\t%s\t%s\t%s\t%s\n' "$@"; } # BYTES IDENTITY ORIGIN STATE DEPENDANT

exists() {
	answer=$(drive look "$1" raw) || exit 1
	[ "$answer" != absent ]
}
vacant() { ! exists "$1" || die "$1 exists already"; }

is_drbd() { [ "${1%/*}" = /dev/drbd/by-res ]; }

# PATH: whether it is a snapshot that stays from one round or backup to the next.
is_mark() { case ${1##*/} in xdrep.* | xdbase.*) ;; *) return 1 ;; esac }

# PATH of a VM's disk: whether it is on a share that cannot have the sought one. A
# local disk needs no look at any share, and a file on one share none at a sick one.
is_elsewhere() {
	case $1 in /dev/*) return 1 ;; esac
	shares_read || die 'cannot read /proc/mounts'
	[ -n "$shares" ] || return 1
	if share_walk "$sought" share_is_mounted; then share_walk "$1" share_is_sick; else share_walk "$1" share_is_mounted; fi
}

# LINE of xenstore-ls, which escapes bytes in the notation of coreutils' printf. The
# block script notes the device, also behind a link on a share.
# shellcheck disable=SC3013 # dash and busybox have -ef
take_backend() {
	case ${1%% *} in */params | */physical-device-path) ;; *) return 0 ;; esac
	params=${1#* = \"}
	params=${params%\"*}
	backing=/${params#*/}
	case $backing in *\\*) backing=$(env printf %b "$backing") || die 'cannot resolve the attached disks' ;; esac
	if [ "$backing" = "$sought" ] || { ! is_elsewhere "$backing" && [ "$backing" -ef "$sought" ]; }; then
		attached_as="$attached_as ${params%%/*}"
	fi
}

# PATH: whether a VM has it. attached_as gets the formats that stand before the path.
is_attached() {
	sought=$1 attached_as=
	[ -e /proc/xen ] || command -v xl >/dev/null || return 1 # a storage server
	backends=$(xenstore-ls -f /local/domain/0) || die 'cannot read xenstore'
	if is_drbd "$1"; then
		case $backends in *"/params = \"${1##*/}\""* | *"/params = \"drbd:${1##*/}\""*) return 0 ;; esac
	fi
	case $1 in /dev/*) ;; *) need_share "$1" ;; esac
	each_row take_backend "$newline" "$backends"
	[ -n "$attached_as" ]
}

is_raw() { # PATH
	is_attached "$1" || return 0
	case $attached_as in *qcow:* | *qcow2:* | *vhd:* | *qed:*) die "$1 is not raw; add it to the VM's definition" ;; esac
}

# Not lvs: it cannot tell while the mapping is out of date.
is_open() { case $(dmsetup info -c --noheadings -o open "$1" 2>/dev/null) in *[1-9]*) ;; *) return 1 ;; esac }

# A cancelled copy keeps its temporary volume open until the last flush has ended.
stays_open() {
	case ${1##*/} in xdtmp.*) seconds_left=20 ;; *) seconds_left=0 ;; esac
	while is_open "$1"; do
		[ $seconds_left -gt 0 ] || return 0
		seconds_left=$((seconds_left - 1))
		sleep 1
	done
	return 1
}

idle() {
	! is_attached "$1" || die "$1 is in use by a VM"
	case $1 in /dev/*) ! stays_open "$1" || die "$1 is in use" ;; esac
}

# PATH [IDENTITY]: removes it, unless it is another volume or has a dependant. Either
# way, it answers as "look" does afterwards.
remove_alone() {
	if [ $# = 1 ] && is_mark "$1"; then
		answer=$(drive_if_needed remove_mark "$1") || exit 1
		[ -z "$answer" ] || { printf '%s\n' "$answer" && return; }
	fi
	lock_pool "$1"
	answer=$(drive look "$1" raw) || exit 1
	identity=${answer#*"$tab"*"$tab"} dependant=${answer##*"$tab"}
	identity=${identity%%"$tab"*}
	if [ "$answer" = absent ] || [ -n "$dependant" ] || [ "$identity" != "${2-$identity}" ]; then
		printf '%s\n' "$answer"
		return
	fi
	idle "$1"
	drive remove "$1"
	drive look "$1" raw
}

# MARK...: prints "absent" if it has removed them all. Most of an LVM command's cost is
# its start, so one takes them all.
remove_marks() {
	if lvm_are_plain_marks "$@"; then
		lvm_remove "$@" >&2
		for mark; do [ ! -e "$mark" ] || return 0; done
	else
		for mark; do
			left=$(remove_alone "$mark")
			[ "$left" = absent ] || return 0
		done
	fi
	echo absent
}

# PATH SNAPSHOT PERCENT: prints "marked" if the snapshot is there afterwards. A mark
# has a new name.
track() {
	is_mark "$2" || vacant "$2"
	drive track "$@" >&2
	if [ -e "$2" ] || exists "$2"; then echo marked; fi
}

size_of() { # PATH FORMAT
	if is_drbd "$1"; then drbd_size "$1"; elif [ -b "$1" ]; then blockdev --getsize64 "$1"; else file_size "$@"; fi
}

# PATH|VG: in bytes; nothing for a file, or for a group whose PVs differ. Its group
# answers for a volume without a device. A DRBD Secondary cannot be opened.
sector_size() {
	! is_drbd "$1" || set -- "$(drbd_below "$1" || echo /)"
	case $1 in /dev/*/*/*) ;; /dev/*/*) [ -e "$1" ] || set -- "$(basename "${1%/*}")" ;; esac
	# shellcheck disable=SC2046 # a list of devices
	case $1 in /*) ;; *) set -- $(vgs --noheadings -o pv_name "$1" 2>/dev/null) ;; esac
	common=
	for device; do
		if sector=$(blockdev --getss "$device" 2>/dev/null); then
			[ "$sector" = "${common:=$sector}" ] || return 0
		elif [ -b "$device" ]; then
			die "cannot read the sector size of $device"
		fi
	done
	echo "$common"
}

# COMMAND (PATH SNAPSHOT)... The command may call it too, so it stays in $1.
each_pair() {
	while [ $# -gt 1 ]; do
		"$1" "$2" "$3"
		pair_command=$1
		shift 3
		set -- "$pair_command" "$@"
	done
}
prepare_snapshot() { if is_mark "$2"; then drive_if_needed stamp "$@"; else drive_if_needed prepare_snapshot "$1"; fi; }
take_snapshot() { drive snapshot "$1" "$2" "$percent"; }
take_inactive() {
	choose_driver "$1"
	if [ "$driver" = lvm ]; then
		lvm_snapshot_inactive "$1" "$2" "$percent"
	elif is_drbd "$1" && ! is_drbd "$2"; then
		lvm_snapshot_inactive "$(drbd_below "$1")" "$2" "$percent"
	else
		take_snapshot "$@"
	fi
}
activate_snapshot() {
	drive_if_needed current "$1"
	drive_if_needed activate "$2"
}

# DOMID SECONDS|run PERCENT (PATH SNAPSHOT)...: answers as while_paused does. All
# waits and questions come before the pause, and the snapshots' devices after it.
snapshot_all() {
	domid=$1 max_pause=$2 percent=$3
	shift 3
	[ "$max_pause" = run ] || lock_domain "$domid"
	[ "$max_pause" = run ] || trap unlock_domain EXIT
	with_pools snapshot_locked "$@"
}

snapshot_locked() {
	outcome='taken 0'
	if zfs_is_one_pool "$@"; then
		zfs_snapshot_together "$@" >&2
	elif [ "$max_pause" = run ]; then
		each_pair prepare_snapshot "$@"
		each_pair take_snapshot "$@" >&2
	else
		each_pair prepare_snapshot "$@"
		outcome=$(while_paused each_pair take_inactive "$@")
		[ "$outcome" = expired ] || each_pair activate_snapshot "$@" >&2
	fi
	echo "$outcome"
}

# DOMID SECONDS: for snapshots on another machine. It prints "paused", and waits for a line.
hold_paused() {
	domid=$1 max_pause=$2
	lock_domain "$domid"
	trap unlock_domain EXIT
	while_paused await_line 3>&1
}
await_line() { echo paused >&3 && read -r _; }

# COMMAND...: prints "taken" and the milliseconds of the pause, or "expired". Another
# process ends the pause, so that neither the command nor the connection can prolong it.
while_paused() {
	{
		# xl exits with 0 even if the domain is gone, as after a reboot.
		complaint=$(xl pause "$domid" 2>&1) && [ "${complaint#*error}" = "$complaint" ] ||
		    die "cannot pause the guest: $complaint"
		echo paused 2>/dev/null || { xl unpause "$domid" >&2; exit 1; } # it came too late
		"$@" >&2
		echo taken 2>/dev/null
	} | end_pause
}

end_pause() {
	read_clock
	began=$clock_ms
	heard=$(timeout --foreground -s KILL "$max_pause" head -n 2) || heard=expired
	exec </dev/null
	xl unpause "$domid" >&2
	read_clock
	case $heard in
	*taken) echo "taken $((clock_ms - began + 10))" ;; # rounded up to the clock's tick
	expired) echo expired ;;
	*) exit 1 ;;
	esac
}

# The 1 keeps "08" decimal.
read_clock() { read -r uptime _ </proc/uptime && clock_ms=$((${uptime%.*} * 1000 + 1${uptime#*.}0 - 1000)); }

# NAME: prints its domain's ID and state, or "absent".
domain() {
	domains=$(xl list) || die 'cannot list the domains'
	printf '%s\n' "$domains" | name=$1 awk 'BEGIN { n = split(ENVIRON["name"], words) }
	    index($0, ENVIRON["name"] " ") == 1 && $(n + 4) ~ /^[r-][b-][p-][s-][c-][d-]$/ { found = $(n + 1) " " $(n + 4) }
	    END { print found == "" ? "absent" : found }'
}

# NAME DOMID: the same, while no other request has paused that domain.
domain_alone() {
	lock_domain "$2"
	trap unlock_domain EXIT
	found=$(domain "$1")
	echo "$found"
}

# NAME DOMID: the same, after it has unpaused that domain.
resume() {
	domain_alone "$@" >/dev/null
	case $found in
	"$2 "??p*) xl unpause "$2" >&2 && domain "$1" ;;
	*) echo "$found" ;;
	esac
}

# Behind a local cache, the real name servers are in the cache's own file. Tests set HEALTH_ROOT.
resolver_list() {
	for file in etc/resolv.conf run/systemd/resolve/resolv.conf run/NetworkManager/no-stub-resolv.conf \
	    run/dnsmasq/resolv.conf; do
		file=${HEALTH_ROOT:-}/$file
		[ ! -f "$file" ] || sed -n 's/^nameserver[[:space:]]\{1,\}\([^[:space:]#;]*\).*/resolver\t\1/p' "$file" || :
	done
}

# KIND FOLDER: whether list meets that folder for the first time, under any name.
is_new_folder() {
	real=$1$(cd -P -- "$2/" 2>/dev/null && pwd) || return 1
	case $met in *"$newline$real$newline"*) return 1 ;; esac
	met=$met$real$newline
}

# FOLDER: the folders that its deleted definitions name. No VM may keep them a pool.
folders_of_deleted() {
	set -- "$1"/deleted.*.disabled
	[ ! -e "$1" ] || sed 's/#.*//' -- "$@" | grep -o "/[^,'\"]*/" | sed '\,^/dev/,d; s,/*$,,'
}

# FOLDER: each line of its deleted definitions, without passwords.
list_formers() {
	for former in "$1"/deleted.*.disabled; do
		[ ! -f "$former" ] || former=$former awk '
		    /^[ \t]*(#|[a-z_]*passw[a-z]*[ \t]*=)/ { next }
		    { gsub(/passw[a-z]*=[^,"\047]*/, "passwd="); print "former\t" ENVIRON["former"] "\t" $0 }' <"$former" || :
	done
}

# FOLDER WHY: once for each folder.
unlisted() {
	case $refused in *"$newline$1$newline"*) return ;; esac
	refused=$refused$1$newline
	printf 'unlisted\t%s\t%s\n' "$1" "$2"
}

# FOLDER: whether it can be listed. Only one that does not exist is left out in silence.
can_list() {
	if share_blocks "$1"; then
		unlisted "$1" "$share_fault"
	elif [ -d "$1" ] && [ -r "$1" ] && [ -x "$1" ]; then
		return 0
	elif why=$(ls -d -- "$1/." 2>&1); then
		unlisted "$1" 'Permission denied'
	else
		case $why in *': No such file or directory' | *': Not a directory') ;; *) unlisted "$1" "${why##*: }" ;; esac
	fi
	return 1
}

# FOLDER: whether a pool that was on a share is now an empty mount point. /etc/fstab does
# not know a share that is mounted by hand, so a note remembers such pools.
has_lost_share() {
	note=${UPDATE_ROOT:-}/var/lib/xendeck-shared-pools
	if share_walk "$1" share_is_mounted; then
		grep -qsxF -- "$1" "$note" || { printf '%s\n' "$1" >>"$note"; } 2>/dev/null
		return 1
	fi
	grep -qsxF -- "$1" "$note" && [ -z "$(ls -A -- "$1")" ]
}

# Input: lines of TYPE:LOCATION, after those of image:FORMAT:PATH for the files
# whose names do not tell their format.
list() {
	raw_files=$newline # definitions call these raw, whatever their names say
	met=$newline refused=$newline orphaned=
	! command -v vgs >/dev/null || { lvm_list; drbd_list_mirrors; crypt_list_groups; }
	while IFS= read -r pool; do
		case $pool in
		dir:* | qcow2:*)
			can_list "${pool#*:}" || continue
			if has_lost_share "${pool#*:}"; then
				unlisted "${pool#*:}" 'its share is not mounted. If the pool is local now, put any file into it'
				continue
			fi
			is_new_folder disks "${pool#*:}" || :
			if lines=$(file_list "${pool%%:*}" "${pool#*:}" 2>&1); then
				printf '%s\n' "$lines"
				crypt_list_pool "${pool%%:*}" "${pool#*:}"
			else
				unlisted "${pool#*:}" "${lines##*"$newline"}"
			fi
			;;
		zfs:* | drbd:* | iscsi:*)
			"${pool%%:*}_list" "${pool#*:}"
			crypt_list_pool "${pool%%:*}" "${pool#*:}"
			;;
		definitions:*)
			can_list "${pool#*:}" || continue
			is_new_folder definitions "${pool#*:}" || continue
			orphaned=$orphaned$(folders_of_deleted "${pool#*:}")$newline
			file_volumes_if_any "${pool#*:}" 'deleted.*.disabled'
			file_volumes_if_any "${pool#*:}" '*.~[0-9]*~'
			list_formers "${pool#*:}"
			;;
		isos:*) ! can_list "${pool#*:}" || iso_list "${pool#*:}" ;;
		pci:) pci_list ;;
		resolvers:) resolver_list ;;
		image:raw:*) raw_files=$raw_files${pool#*:*:}$newline ;;
		image:*) pool=${pool#*:} && { share_blocks "${pool#*:}" || file_describe "${pool#*:}" "${pool%%:*}"; } ;;
		esac </dev/null
	done
	printf %s "$orphaned" | while IFS= read -r folder; do
		if [ -n "$folder" ] && can_list "$folder" && is_new_folder disks "$folder" && is_new_folder definitions "$folder"; then
			file_volumes_if_any "$folder" '[!.]*..*'
		fi
	done || exit 1
	update_list
	echo listed
}

# A change runs to its end, and whoever looks after a lost connection waits for it.
operate() {
	op=$1
	shift
	case $op in create | cow | snapshot | track | snapshot_all | hold_paused | rename | rename_open | remove | remove_alone | remove_marks | remove_snapshots | grow | shrink | rollback | look)
		trap '' HUP PIPE TERM
		;;
	esac
	case $op in
	mirror_* | drbd_setup | drbd_open | drbd_close) trap '' HUP PIPE TERM ;;
	drbd_create | drbd_draft | drbd_discard | drbd_cover | drbd_uncover | drbd_rewrite | drbd_facts)
		trap '' HUP PIPE TERM
		lock_pool "$1"
		;;
	create | remove | remove_snapshots | grow | shrink | look) lock_pool "$1" ;;
	cow | snapshot | track | rename | rollback) lock_pool "$1" "$2" ;;
	esac
	case $op in
	look | grow | headroom | grain | remove_snapshots) drive "$op" "$@" ;;
	create) vacant "$1" && drive create "$@" ;;
	cow | snapshot | reflinks) vacant "$2" && drive "$op" "$@" ;;
	remove) ! exists "$1" || { idle "$1" && drive remove "$1"; } ;;
	rename) # the other host of a pair may be ahead
		lvm_is_new_mark "$@" || { exists "$1" || ! exists "$2" || exit 0; vacant "$2"; }
		idle "$1" && drive rename "$@"
		;;
	clear | may_roll_back | is_unmerged) drive_if_needed "$op" "$@" ;;
	shrink) idle "$1" && drive shrink "$@" ;;
	release) idle "$1" && drive_if_needed release "$@" ;;
	rollback) idle "$1" && idle "$2" && drive rollback "$@" ;;
	adopt) for path; do drive_if_needed adopt "$path"; done ;;
	borg_version) borg_version ;;
	runs_borg) [ ! -e "/proc/$1" ] || [ "$(grep -ac borg "/proc/$1/cmdline")" = 0 ] && echo no || echo yes ;;
	xl_accepts) need_text "$1" ;;
	cat) cat -- "$1" ;;
	pause | destroy) xl "$op" "$1" ;;
	rename_open) with_pools rename_open "$@" ;;
	domain | domain_alone | hold_paused | resume) "$op" "$@" ;;
	test_boot | test_address | test_dhcp | test_state | test_run | test_console | test_close | test_remove) "$op" "$@" ;;
	read | write | copy | nbd | unused | sum | probe | range) "data_$op" "$@" ;;
	drbd_* | mirror_*) "$op" "$@" ;;
	iscsi_idle | iscsi_logout | iscsi_withdraw | iscsi_describe | iscsi_store) "$op" "$@" ;;
	idle | is_raw | remove_alone | remove_marks | track | size_of | sector_size | snapshot_all | read_into_borg | list) "$op" "$@" ;;
	changes | sums | names | migrate_send | migrate_outcome | end_copy | release_loops | remove_link) "$op" "$@" ;;
	iso_begin | iso_publish | iso_remove | retire | define) need_share "$1" && "$op" "$@" ;;
	pci_list | pci_reserve | pci_release | pci_attach | pci_detach | pci_keep | pci_forget) "$op" "$@" ;;
	forget_runs | record_get | record_clock | record_put | record_remove | unchanged | survey_replica | promote) "$op" "$@" ;;
	volume_space | folder_space) "$op" "$@" ;;
	boot_id | update | update_mark | update_note | apt_holder | restart | shut_down | require_empty) "$op" "$@" ;;
	*) die "unknown operation $op" ;;
	esac
}

# MARK: takes the requests of hostshell.c. Each is a line with the number of words,
# one with the input, and one for each word, in the notation of printf's %b. One
# that is cut short does not run.
serve() {
	end_mark=$1
	while read -r count && IFS= read -r input; do
		set --
		while [ $# -lt "$count" ]; do
			IFS= read -r word || exit 1
			case $word in *\\*) word=$(printf %b. "$word") && word=${word%.} ;; esac
			set -- "$@" "$word"
		done
		set +e
		printf %b "$input" 2>/dev/null | (set -e; operate "$@")
		status=$?
		set -e
		[ $status = 0 ] || printf '\n%s\n' "$end_mark" >&2
		echo "$end_mark $status"
	done
}

if [ "$1" = serve ]; then serve "$2"; else operate "$@"; fi
