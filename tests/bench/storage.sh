# shellcheck shell=bash disable=SC2154
# For the benchmarks of create and backup: a directory pool behind a real sshd on
# loopback. Sourced, with the build's path.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

# timed COMMAND...: sets $seconds, and $mib to the command's own peak memory.
timed() {
	sync
	/usr/bin/time -f '%e %M' -o "$tmp/time" "$@" >"$tmp/out" 2>&1 || { cat "$tmp/out"; exit 1; }
	read -r seconds mib <"$tmp/time"
	mib=$((mib / 1024))
}

# beside WHAT ARGUMENT...: times xendeck, and compares it with $peer seconds.
beside() {
	timed "$build/xendeck" -c "$tmp/c.conf" "${@:2}"
	awk -v what="$1" -v a="$seconds" -v b="$peer" -v mib="$mib" \
	    'BEGIN { printf "%s: %.1f s, %.2f times the peer (%.1f s), %d MiB\n", what, a, a / b, b, mib }'
}
