# shellcheck shell=bash disable=SC2154
# Moves a VM's disks into the store and back.

run_hook() { # freeze|thaw
	[ -z "${arg[$1]:-}" ] || XENDECK_VM=${arg[vm]} XENDECK_HOST=${arg[host]} timeout -k 5 120 sh -c "${arg[$1]}" \
	    6<&- 7<&- 8<&- </dev/null || die "the $1 hook of ${arg[vm]} failed"
}

# A hook that keeps failing must not keep the snapshots.
try_thaw() { (run_hook thaw) || true; }

# The other hosts keep the disks active, so that a failover can start the VM at
# any moment. They write nothing while it runs here, which check_sources verifies.
take_snapshots() {
	local item path access pairs=()
	for item in "${items[@]}"; do
		fields "$item" _ path access
		[ "$access" = w ] || continue
		snapshots[$path]=$(scratch_for "$path")
		pairs+=("$path" "${snapshots[$path]}")
		undo change "${arg[host]}" remove "${snapshots[$path]}"
	done
	# A long wait for the lock must not keep the guest frozen.
	{
		flock 9
		undo try_thaw
		(run_hook freeze) 9<&-
		case ${pairs[*]} in
		*/dev/iscsi/*) snapshot_remote "${pairs[@]}" ;;
		*) on "${arg[host]}" snapshot_all "${arg[domid]}" "${arg[percent]}" "${pairs[@]}" ;;
		esac
	} 9<"${arg[state]}"
	run_hook thaw
	rm "$work/undo.$undos"
}

check_sources() {
	local item path
	if [ -n "${arg[domid]:-}" ]; then
		for path in "${snapshots[@]}"; do on "${arg[host]}" check "$path"; done
		[ "$(on "${arg[host]}" domid "${arg[vm]}")" = "${arg[domid]}" ] ||
		    die "${arg[vm]} restarted, moved or became unreachable during the backup"
	else
		for item in "${items[@]}"; do
			fields "$item" _ path _
			on "${arg[host]}" idle "$path"
		done
	fi
}

# Turns borg's progress into ours.
host_progress() { # BYTES
	local line
	while IFS= read -r line; do
		if [[ $line =~ \"original_size\":\ ([0-9]+) ]]; then
			echo "xendeck-progress: $((10#${BASH_REMATCH[1]} / 1024))/$(($1 / 1024))"
		elif [[ $line =~ \"message\":\ \"([^\"]+)\".*\"ERROR\" || $line =~ ^([^{].*) ]]; then
			echo "${BASH_REMATCH[1]}"
		fi
	done
}

store_disk() { # ARCHIVE PATH BYTES
	local options=(--checkpoint-interval 0 -C 'zstd,3' --chunker-params "fixed,$(($3 > 256 << 30 ? 1048576 : 262144))")
	if [[ -n ${arg[on_host]:-} && $BORG_REPO == /* ]] && on "${arg[host]}" has_borg "$2"; then
		[ -p "$work/serve" ] || mkfifo "$work/serve"
		# shellcheck disable=SC2094 # the pipe closes the loop
		{ { printf '%s\n' "$BORG_PASSPHRASE" && exec borg serve --append-only --restrict-to-repository "$BORG_REPO"; } <"$work/serve" |
		    on "${arg[host]}" read_into_borg "$2" "$BORG_REPO::$1" "${options[@]}" --log-json --progress |
		    pv -q ${arg[bandwidth]:+-L "${arg[bandwidth]}"} >"$work/serve"; } 2>&1 | host_progress "$3" || return
	else
		on "${arg[host]}" read_raw "$2" | meter "$3" "${arg[bandwidth]:-}" | run_borg create "${options[@]}" "::$1" - ||
		    return
	fi
	[ "$(run_borg list --format '{size}' "::$1")" = "$3" ] || die "the copy of $2 is incomplete"
	# borg would reuse a damaged chunk without noticing.
	[ ! -e "$cache/damaged" ] || run_borg extract --dry-run "::$1" || die "$BORG_REPO is damaged; run borg check --repair on it"
}

task_backup() {
	local id item vdev path bytes total=0 consistency=stopped
	local -A snapshots=()
	open_repository
	init_repository
	printf 'format\t1\nrules\t%s\n' "${arg[rules]:-}" >"$work/manifest"
	on "${arg[def_host]}" read_raw "${arg[def]}" | awk '{ print "def\t" $0 }' >>"$work/manifest"
	id=$(date -u +%Y%m%dT%H%M%SZ)
	if [ -n "${arg[domid]:-}" ]; then
		consistency=${arg[freeze]:+frozen}
		take_snapshots
	else
		check_sources
	fi
	for item in "${items[@]}"; do
		fields "$item" vdev path _
		bytes=$(on "${arg[host]}" size_of "${snapshots[$path]:-$path}")
		[[ $bytes =~ ^[1-9][0-9]*$ ]] || die "cannot tell the size of $path"
		store_disk "$id.$vdev" "${snapshots[$path]:-$path}" "$bytes" || { check_sources; exit 1; }
		printf 'disk\t%s\t%s\t%s\n' "$vdev" "$bytes" "$path" >>"$work/manifest"
		total=$((total + bytes / 1024))
	done
	check_sources
	run_borg create --comment "$total ${consistency:=crash}" "::$id.manifest" - <"$work/manifest"
	if [ -e "$cache/index" ]; then echo "$id $total $consistency" >>"$cache/index"; else refresh_index; fi
	roll_back "$work" || die "backup $id is stored, but its snapshots remain until the next storage job"
	echo "backup $id of ${arg[vm]} is stored (consistency: $consistency)"
}

extract_disk() { # VDEV BYTES
	[[ $2 =~ ^[1-9][0-9]*$ ]] || die "the backup has no disk $1"
	run_borg extract --stdout "::${arg[backup]}.$1" | meter "$2" "${arg[bandwidth]:-}"
}

send_backup() { # VDEV:BYTES PATH
	{ echo 0 "${1#*:}" && extract_disk "${1%:*}" "${1#*:}" && echo end; } | on "${arg[host]}" write_raw "$2" && return
	[ ! -s "$work/borg" ] || die "cannot read the backup: $(head -n 1 "$work/borg")"
	exit 1
}

task_extract() {
	local part=${arg[file]}.${work##*/}
	open_repository
	[ ! -e "${arg[file]}" ] || die "${arg[file]} exists already"
	undo rm -f -- "$(realpath -m -- "$part")"
	extract_disk "${arg[vdev]}" "$(bytes_of "${arg[backup]}" "${arg[vdev]}")" | write_sparse "$part"
	chmod 400 -- "$part"
	mv -nT -- "$part" "${arg[file]}"
	echo "${arg[file]} is a read-only image of ${arg[vdev]}"
}

# Nothing is committed, so the undo log removes the VM and its volumes.
task_test() {
	local result=FAILED
	open_repository
	make_volumes
	undo on "${arg[host]}" destroy "${arg[name]}"
	! on "${arg[host]}" boot_test "${arg[name]}" "${arg[seconds]}" <<<"${arg[text]}" || result=ok
	record "${arg[backup]}" tested $result
	[ $result = ok ]
	roll_back "$work"
	echo "backup ${arg[backup]} of ${arg[vm]} boots"
}
