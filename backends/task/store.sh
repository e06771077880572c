# shellcheck shell=bash disable=SC2154
# The backup store: one borg repository per VM. A backup is one archive per disk,
# ID.VDEV, and counts once its last archive, ID.manifest, exists. Listings and
# test results are cached on this machine, because a running backup locks borg.
export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes BORG_RELOCATED_REPO_ACCESS_IS_OK=yes

# Any name as one harmless part of a path.
encode() {
	local LC_ALL=C i c
	for ((i = 0; i < ${#1}; i++)); do
		c=${1:i:1}
		if [[ $c == [A-Za-z0-9_-] || ($c == . && $i != 0) ]]; then printf %s "$c"; else printf %%%02X "'$c"; fi
	done
}

# Reports a failure by its cause, which borg prints before its traceback.
run_borg() {
	borg "$@" 2>"$work/borg" && return
	printf 'borg %s: %s\n' "$1" "$(grep -m 1 -E 'Error|[Ss]pace' "$work/borg" || head -n 1 "$work/borg")" >&2
	return 1
}

select_repository() { # CLUSTER/VM, encoded
	need borg borgbackup
	export BORG_REPO=${arg[store]}/$1 BORG_PASSPHRASE=''
	if [ -n "${arg[passphrase_file]:-}" ]; then
		BORG_PASSPHRASE=$(head -n 1 "${arg[passphrase_file]}")
		[ -n "$BORG_PASSPHRASE" ] || die "${arg[passphrase_file]} is empty"
	fi
	cache=${arg[state]}/backup-cache/$1
}

open_repository() {
	select_repository "$(encode "${arg[cluster]}")/$(encode "${arg[vm]}")"
	mkdir -p "$cache"
	exec 6<"$cache"
	flock -n 6 || die "another backup job of ${arg[vm]} is running"
}

init_repository() {
	local encryption=${BORG_PASSPHRASE:+repokey}
	if [[ $BORG_REPO == /* && -e $BORG_REPO/config ]]; then
		[ -z "$encryption" ] || grep -q '^key = ' "$BORG_REPO/config" ||
		    die "$BORG_REPO is not encrypted; move it away to start an encrypted one"
	elif run_borg init --make-parent-dirs -e "${encryption:-none}" 2>"$work/init"; then
		# Even deleting needs free space.
		[[ $BORG_REPO != /* ]] || run_borg config :: additional_free_space 64M
	else
		grep -q 'already exists' "$work/init" || die "$(<"$work/init")"
	fi
}

# Lines of "ID KIB CONSISTENCY", the oldest first.
refresh_index() {
	run_borg list -a '*.manifest' --format '{archive} {comment}{NL}' | sed 's/\.manifest / /' >"$work/index" || return
	mkdir -p "$cache"
	mv "$work/index" "$cache/index"
}

manifest_of() { run_borg extract --stdout "::$1.manifest"; }
bytes_of() { manifest_of "$1" | awk -F '\t' -v vdev="$2" '$1 == "disk" && $2 == vdev { print $3 }' | grep .; }
record() { echo "$3 $(date -u +%F)" >"$cache/$1.$2"; } # ID verified|tested ok|FAILED
result_of() { if [ -e "$cache/$1.$2" ]; then echo "$(<"$cache/$1.$2")"; fi; }
is_damaged() { [[ $(result_of "$1" verified) == FAILED* ]]; }

last_good() {
	local id good=''
	while read -r id _; do is_damaged "$id" || good=$id; done <"$cache/index"
	echo "$good"
}

list_repository() { # CLUSTER/VM
	local id kb consistency names=${1/\//$'\t'} named=
	[ "${1#*/}" != "$(encode "${arg[vm]:-}")" ] || named=yes
	select_repository "$1"
	if [[ -n $named || ! -e $cache/index ]] && ! refresh_index 2>"$work/error"; then
		grep -q 'does not exist' "$work/error" || printf '\terror\t%s\n' "$(<"$work/error")"
		grep -q lock "$work/error" && [ -e "$cache/index" ] || return 0
	fi
	while read -r id kb consistency; do
		printf '\tbackup\t%b\t%s\t%s\t%s\t%s\t%s\n' "${names//%/\\x}" "$id" "$kb" "$consistency" \
		    "$(result_of "$id" verified)" "$(result_of "$id" tested)"
	done <"$cache/index"
	id=${arg[backup]:-$(last_good)}
	if [[ -n $named && ${arg[backups]} == manifest ]] && manifest_of "$id" >"$work/manifest" 2>/dev/null; then
		printf '\tchosen\t%b\t%s\n' "${names//%/\\x}" "$id"
		sed 's/^/\t/' "$work/manifest"
	fi
}

# A remote store cannot be browsed, so there a VM must be known or named.
list_backups() {
	local cluster dir top=${arg[store]}
	[[ $top == /* ]] || top=${arg[state]}/backup-cache
	while IFS= read -r cluster; do
		cluster=$(encode "$cluster")
		for dir in "$top/$cluster"/*; do list_repository "$cluster/${dir##*/}" </dev/null; done
		dir=$cluster/$(encode "${arg[vm]:-}")
		[[ ${arg[store]} == /* || -z ${arg[vm]:-} || -e $top/$dir ]] || list_repository "$dir" </dev/null
	done <<<"${arg[clusters]}"
}

# Reads every byte of a backup.
is_readable() {
	local vdev
	manifest_of "$1" >"$work/saved" || return
	while read -r _ vdev _; do run_borg extract --dry-run "::$1.$vdev" || return; done < <(grep '^disk' "$work/saved")
} 2>/dev/null

task_verify() {
	local id bad='' whole=yes
	open_repository
	refresh_index || grep -q IntegrityError "$work/borg"
	# A repair replaces lost chunks by zeros, which only an extract reports.
	[ ! -e "$cache/damaged" ] && run_borg check --verify-data 2>/dev/null || whole=
	while read -r id _; do
		if is_readable "$id"; then
			record "$id" verified ok
		else
			record "$id" verified FAILED
			bad+=" $id"
		fi
	done <"$cache/index"
	if [ -n "$bad" ] || { [ -z "$whole" ] && ! run_borg check 2>/dev/null; }; then
		touch "$cache/damaged"
		die "damaged backups of ${arg[vm]}:${bad:- none, but the repository needs borg check --repair}"
	fi
	rm -f "$cache/damaged"
	echo "all backups of ${arg[vm]} are intact"
}

# Deletes those manifests, and then every disk archive that has none.
delete_backups() {
	local orphans
	[ $# = 0 ] || run_borg delete :: "${@/%/.manifest}"
	refresh_index
	orphans=$(run_borg list --short | awk -F . '$2 == "manifest" { kept[$1] }
	    /^[0-9]+T[0-9]+Z\.[a-z0-9]+$/ { id[$0] = $1 } END { for (a in id) if (!(id[a] in kept)) print a }')
	# shellcheck disable=SC2086 # one archive per word
	[ -z "$orphans" ] || run_borg delete :: $orphans
	run_borg compact
}

task_prune() {
	local ids
	open_repository
	refresh_index
	# shellcheck disable=SC2086 # the --keep options
	run_borg prune --dry-run --list -a '*.manifest' ${arg[keep]}
	mapfile -t ids < <(sed -n 's/^Would prune: *\([0-9TZ]*\)\.manifest .*/\1/p' "$work/borg" | grep -vxF "$(last_good)")
	delete_backups "${ids[@]}"
	echo "pruned ${#ids[@]} of the backups of ${arg[vm]}"
}

task_forget() {
	open_repository
	delete_backups "${arg[backup]}"
	echo "backup ${arg[backup]} of ${arg[vm]} is deleted"
}

task_key() {
	open_repository
	[ ! -e "${arg[file]}" ] || die "${arg[file]} exists already"
	run_borg key export :: "$(realpath -m -- "${arg[file]}")"
	echo "the key is in ${arg[file]}; it needs the passphrase as well"
}
