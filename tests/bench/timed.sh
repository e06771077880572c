# shellcheck shell=bash disable=SC2154,SC2034
# Times whole commands on mock hosts. Sourced, once their sshd runs.

# HOST: the peers' login.
ssh_to() { echo "ssh -F none -c aes128-gcm@openssh.com -p $port -i $tmp/$1/key -o UserKnownHostsFile=$tmp/known 127.0.0.1"; }

# FILE GIB full|sparse: a quarter of a sparse disk is data. None of it compresses.
fill_disk() {
	local mib=$(($2 * 1024))
	[ "$3" = full ] || mib=$((mib / 4))
	dd if=/dev/urandom of="$1" bs=1M count=$mib iflag=fullblock status=none
	truncate -s "$2G" "$1"
}

# Steps are detached, so time(1) would miss their memory.
watch_memory() {
	local pid
	while sleep 1; do
		for pid in $(pidof "$build/xendeck"); do
			grep -s ^VmHWM "/proc/$pid/status" || true
		done
	done
}

# COMMAND...: sets $seconds, and $mib to the peak memory of xendeck's largest process.
timed() {
	local watcher status=0
	sync
	watch_memory >"$tmp/memory" &
	watcher=$!
	/usr/bin/time -f %e -o "$tmp/time" "$@" >"$tmp/out" 2>&1 || status=$?
	kill $watcher
	[ $status = 0 ] || { cat "$tmp/out"; exit 1; }
	seconds=$(<"$tmp/time")
	mib=$(awk '$2 > most { most = $2 } END { print int(most / 1024) }' "$tmp/memory")
}

# WHAT ARGUMENT...: times xendeck, and compares it with $peer seconds.
beside() {
	timed "$build/xendeck" -c "$tmp/c.conf" "${@:2}"
	awk -v what="$1" -v a="$seconds" -v b="$peer" -v mib="$mib" \
	    'BEGIN { printf "%s: %.1f s, %.2f times the peer (%.1f s), %d MiB\n", what, a, a / b, b, mib }'
}
