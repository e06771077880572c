# shellcheck shell=sh
# A host's locks. A pool's is held while its metadata changes. A change that goes
# on to zero, merge or copy data gives it up, and holds its volume's instead.
# Pools or volumes of the same name share a lock. Tests set LOCKS_DIR.

lock_folder=${LOCKS_DIR:-/run/xendeck-locks}

make_lock_folder() {
	[ -w "${lock_folder%/*}" ] || lock_folder=${TMPDIR:-/tmp}/xendeck-locks.$(id -u)
	[ -d "$lock_folder" ] || mkdir -p "$lock_folder"
}

# LINE for hostshell.c. A change goes on when the connection is lost.
notify() { printf '%s\n' "$1" >&2 || true; }

await_lock() { # DESCRIPTOR WHAT
	! flock -w 2 "$1" || return 0
	notify "xendeck-waits: $2"
	flock -w 3600 "$1" || die "another job has been changing $2 for an hour"
	notify xendeck-goes-on
}

# PATH...: locks the pool of the first, once no slow change has any of them. It
# waits for such a change without the pool's lock.
lock_pool() {
	make_lock_folder
	pool_folder=${1%/*}
	if [ "${locked_pool:-}" != "$pool_folder/" ]; then
		exec 9>>"$lock_folder/pool.${pool_folder##*/}"
		await_lock 9 "$pool_folder"
		locked_pool=$pool_folder/
	fi
	for volume; do
		busy=$lock_folder/volume.${volume##*/}
		[ -e "$busy" ] || continue
		exec 7>>"$busy"
		if flock -n 7; then
			rm -f -- "$busy"
			exec 7>&-
		else
			unlock_pool
			await_lock 7 "$volume"
			exec 7>&-
			lock_pool "$@"
			return
		fi
	done
}

unlock_pool() {
	exec 9>&-
	locked_pool=
}

# The rest of the change takes as long as the volume is large. The next operation
# on the volume removes the file.
go_slowly() { # PATH
	[ -n "${locked_pool:-}" ] || return 0
	exec 7>>"$lock_folder/volume.${1##*/}"
	flock 7
	unlock_pool
	notify xendeck-slow
}

# NAME: held while an operation may still pause or create that domain.
lock_domain() {
	make_lock_folder
	domain_lock=$lock_folder/domain.$1
	exec 6>>"$domain_lock"
	flock 6
}

unlock_domain() {
	rm -f -- "$domain_lock"
	exec 6>&-
}

await_domain() { lock_domain "$1" && unlock_domain; }
