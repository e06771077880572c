# shellcheck shell=bash disable=SC2034
# The frame of every task: its arguments, the hosts, and the undo log.
# share/doc/internals/tasks.md describes them. The last line of output is the result.
# Descriptors 6 to 9 hold locks: a repository, a dead task, this task, metadata.
set -euo pipefail
shopt -s nullglob inherit_errexit
umask 077
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C.UTF-8
declare -A arg peers layers
items=() undos=1000

die() {
	printf '%s\n' "$1" >&2
	exit 1
}
need() { command -v "$1" >/dev/null || die "$1 is missing on this machine; install the package $2"; }
fields() { IFS=$'\t' read -r "${@:2}" <<<"$1"; } # TEXT NAME...
on() { # HOST OPERATION...
	if [[ ${3:-} == /dev/iscsi/* ]]; then
		on_server "$@"
	else
		"${arg[program]}" -c "${arg[conf]}" task-host "$work" "$@" 6<&- 7<&- 8<&- 9<&-
	fi
}
write_sparse() { cp --sparse=always -- /dev/stdin "$1"; }

read_arguments() {
	local line value
	while IFS= read -r line; do
		printf -v value %b "${line#*=}"
		case $line in
		item=*) items+=("$value") ;;
		peers=*) peers[${value%$'\t'*}]=${value##*$'\t'} ;;
		layer=*) layers[${value%%$'\t'*}]=${value#*$'\t'} ;;
		?*=*) arg[${line%%=*}]=$value ;;
		esac
	done < <(printf '%s\n' "$@")
}

# meter BYTES [LIMIT]: copies its input and reports the progress.
meter() {
	local count
	{ pv -nb ${2:+-L "$2"} 2>&1 >&3 | while read -r count; do
		[[ $count == *[!0-9]* ]] || echo "xendeck-progress: $((count / 1024))/$(($1 / 1024))" >&2
	done; } 3>&1
}

# change HOST OPERATION PATH [ARGUMENT...]: one change of metadata at a time, with
# the other hosts of a shared pool kept in step.
change() {
	local host=$1 op=$2 path=$3 peer others=${peers[${3%/*}]:-} status=0 moved=("$3")
	case $op:${path##*/} in
	rename:* | unrename:*) moved+=("$4") ;;
	remove:*..*) moved=("${path%/*}/${path##*..}") ;; # perhaps a snapshot's origin
	create:* | cow:*) others= ;;
	esac
	{
		flock 9
		case ${layers[${path%/*}]:+$path} in
		/dev/drbd/*) change_drbd "$@" || return; return 0 ;;
		/dev/iscsi/*) change_iscsi "$@" || return; return 0 ;;
		esac
		for peer in $others; do
			[ "$op" = grow ] || on "$peer" release "$path" || status=$?
		done
		[ $status != 0 ] || on "$@" || status=$?
		for peer in ${others:+$host $others}; do on "$peer" adopt "${moved[@]}" || status=$?; done
	} 9<"${arg[state]}" </dev/null
	return $status
}

# undo COMMAND...: runs if the task ends before commit. After kill -9, or while a
# host is unreachable, it is left to the next task.
undo() {
	undos=$((undos + 1))
	printf '%q ' "$@" >"$work/undo.$undos"
	sync "$work/undo.$undos"
}
commit() { rm -f "$work"/undo.*; }

rename() { # HOST PATH NEW
	undo change "$1" unrename "$3" "$2"
	change "$1" rename "$2" "$3"
}

# A name that only this task uses, beside that path.
scratch_for() { echo "${1%/*}/xdtmp.${work##*/}..${1##*/}"; }

# shellcheck source=/dev/null
roll_back() { # DIRECTORY
	local log=("$1"/undo.*) i
	for ((i = ${#log[@]} - 1; i >= 0; i--)); do
		(. "$1/arguments" && { . "${log[i]}" || { sleep 2 && . "${log[i]}"; }; }) || return
		rm "${log[i]}"
	done
}

# chmod fails if a file vanishes: ssh removes its socket after it was told to exit.
remove_work() {
	chmod -R u+rwX "$1" || true
	rm -rf --one-file-system "$1"
}

sweep() {
	local old
	for old in "${work%/*}"/*/arguments; do
		old=${old%/*}
		[ "$old" = "$work" ] || { flock -n 7 && roll_back "$old" && remove_work "$old"; } 7<"$old" || true
	done
} >/dev/null 2>&1

finish() {
	local socket undone=yes
	trap '' TERM
	exec 9<&-
	roll_back "$work" || undone=
	for socket in "$work"/ssh.*; do ssh -F none -S "$socket" -O exit master || true; done
	[ -z "$undone" ] || remove_work "$work" || true # the task's result stands
} >/dev/null 2>&1

main() {
	local home
	read_arguments "${@:2}"
	home=${arg[state]}/tasks-$EUID
	mkdir -p "$home"
	[[ -O $home && ! -L $home ]] || die "$home belongs to another user"
	work=$(mktemp -d "$home/XXXXXX")
	exec 8<"$work"
	flock 8
	declare -p arg peers layers >"$work/arguments"
	trap finish EXIT
	trap 'exit 1' TERM INT HUP
	[ "$1" = list ] || { need pv pv && sweep; }
	"task_$1"
}
