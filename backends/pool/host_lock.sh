# shellcheck shell=sh
# A host's locks. A pool's is held while its metadata changes. A change that goes
# on to zero, merge or copy data gives it up, and holds its volume's instead.
# Pools or volumes of the same name share a lock. Tests set LOCKS_DIR.
#
# A request takes all its locks before it changes anything. If one is busy, it ends,
# and hostcall.c asks again. So none is left waiting when its job has ended.

lock_folder=${LOCKS_DIR:-/run/xendeck-locks}

make_lock_folder() {
	[ -w "${lock_folder%/*}" ] || lock_folder=${TMPDIR:-/tmp}/xendeck-locks.$(id -u)
	[ -d "$lock_folder" ] || mkdir -p "$lock_folder"
}

# LINE for hostshell.c. A change goes on when the connection is lost.
notify() { printf '%s\n' "$1" >&2 || true; }

take_lock() { # DESCRIPTOR SECONDS WHAT
	flock -E 75 -w "$2" "$1" || case $? in
	75) die "xendeck-busy: $3" ;;
	*) die "cannot lock $3" ;;
	esac
}

take_pool() { # PATH
	make_lock_folder
	pool_folder=${1%/*}
	exec 9>>"$lock_folder/pool.${pool_folder##*/}"
	take_lock 9 2 "$pool_folder"
}

# PATH...: no slow change may have any of them. Their pools are locked.
check_volumes() {
	for volume; do
		busy=$lock_folder/volume.${volume##*/}
		[ -e "$busy" ] || continue
		take_lock 7 0 "$volume" 7>>"$busy"
		rm -f -- "$busy"
	done
}

lock_pool() { # PATH... in one pool
	take_pool "$1"
	check_volumes "$@"
	may_unlock=yes
}

# COMMAND PATH...: runs it with those paths, and holds the locks of all their pools
# to its end. The shell keeps a descriptor open while a redirection hides it.
with_pools() {
	pools_command=$1
	shift
	for path; do
		pool_folder=${path%/*}
		case ${held_pools:=/} in *"/${pool_folder##*/}/"*) continue ;; esac
		held_pools=$held_pools${pool_folder##*/}/
		{
			take_pool "$path"
			with_pools "$pools_command" "$@"
		} 9</dev/null
		return
	done
	check_volumes "$@"
	"$pools_command" "$@"
}

# The rest of the change takes as long as the volume is large. The next operation
# on the volume removes the file.
go_slowly() { # PATH
	[ -n "${may_unlock:-}" ] || return 0
	exec 7>>"$lock_folder/volume.${1##*/}"
	flock 7
	exec 9>&-
	may_unlock=
	notify xendeck-slow
}

# NAME: held while an operation may still pause or create that domain. The last
# holder has removed its file.
# shellcheck disable=SC3013 # dash and busybox have -ef
lock_domain() {
	make_lock_folder
	domain_lock=$lock_folder/domain.$1
	exec 6>>"$domain_lock"
	take_lock 6 2 "domain $1"
	[ "$domain_lock" -ef /proc/self/fd/6 ] || lock_domain "$1"
}

unlock_domain() {
	rm -f -- "$domain_lock"
	exec 6>&-
}

await_domain() { lock_domain "$1" && unlock_domain; }
