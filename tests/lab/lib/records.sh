# shellcheck shell=bash disable=SC2016,SC2154
# A guest that writes numbered records with fsync, each to all its disks and to
# another 64 KiB than the one before. It serves the number of the last one that
# was acknowledged. The records stay in the first 16 MiB.
#
#   writer_start HOST NAME ADDRESS TYPE DEVICE...
#   writer_resume HOST NAME ADDRESS   after a boot: it goes on from $seen
#   records_whole ADDRESS HOST DEVICE...   it has written more since the last look, and
#                                 each device has every acknowledged record
#   fill HOST DEVICE              4 MiB of other data after them

writer_start() {
	local host=$1 name=$2 address=$3 type=$4 list='' letter=a device memory=88
	for device in "${@:5}"; do
		list+="'$device,raw,xvd$letter,rw', "
		letter=$(tr a-y b-z <<<"$letter")
	done
	[ "$type" != hvm ] || memory=160
	echo 0 >"$tmp/seen-$address"
	lab guest "$host" "$name" --type "$type" --memory $memory --tick 0 --ip "$address" --extra "disk = [ $list]" || return
	# An HVM guest boots for minutes, and each login to its console takes the host's one CPU from it.
	[ "$type" != hvm ] || eventually 600 in_lan ping -qc 1 -W 5 "$address" >/dev/null || return
	writer_resume "$host" "$name" "$address"
}

writer_resume() {
	local first
	first=$(cat "$tmp/seen-$3")
	console_says "$1" "$2" "n=$first; w='${writer_disks:-/dev/xvd?}'; "'[ -e /lib/n ] || { echo $n >/lib/n; (while sleep 2; do n=$((n + 1)); for d in $w; do echo rec $n | dd of=$d bs=4096 seek=$((n * 17 % 4096)) conv=sync,fsync 2>/dev/null || exit; done; echo $n >/lib/n; done) & }; echo writes-$((40 + 2))' writes-42
}

acknowledged() {
	in_lan timeout 20 bash -c 'exec 3<>"/dev/tcp/$0/80" && printf "GET /n HTTP/1.0\r\n\r\n" >&3 && tail -n 1 <&3' "$1" 2>/dev/null
}

has_written() {
	local now
	now=$(acknowledged "$1" | tr -cd 0-9) && [ "${now:-0}" -gt "$(cat "$tmp/seen-$1")" ] && echo "$now" >"$tmp/seen-$1"
}

records_whole() {
	local last device missing
	eventually 120 has_written "$1" || { echo "it writes no more, or has begun again"; return 1; }
	last=$(cat "$tmp/seen-$1")
	for device in "${@:3}"; do
		missing=$(on "$2" "dd if=$device iflag=direct bs=1M count=16 status=none | tr -d '\\0'" |
		    awk -v last="$last" '{ has[$2] } END { for (n = 1; n <= last; n++) if (!(n in has)) printf " %d", n }')
		[ -z "$missing" ] || { echo "$device lacks of $last records:$missing"; return 1; }
	done
}

fill() { on "$1" "dd if=/dev/urandom of=$2 bs=1M seek=20 count=4 oflag=direct status=none"; }

# --- Replicas ---

directory_of() { if [ "$1" = zfs ]; then echo /dev/zvol/tank; else echo /dev/vgl; fi; }
pool_ready() { # HOST KIND; also after a power cut
	if [ "$2" = thin ]; then
		local_group "$1" vgl
		on "$1" 'lvs vgl/pool >/dev/null 2>&1 || lvcreate -qq -T -L 400M vgl/pool; sync'
		return
	fi
	on "$1" 'tar -C / --keep-directory-symlink -x' <"$("$lab_dir/zfs")"
	udev_start "$1"
	on "$1" 'ldconfig; depmod; modprobe zfs zfs_arc_max=67108864; truncate -s 400M /var/z.img
	    zpool import -f -d /var/z.img tank 2>/dev/null || zpool create -m none tank /var/z.img; udevadm settle; sync'
}

# HOST DEVICE COUNT: it has the records from 1 to at least that.
has_records() {
	[ "$3" -gt 0 ] || return
	on "$1" "dd if=$2 iflag=direct bs=1M count=16 status=none | tr -d '\\0'" |
	    awk -v last="$3" '{ has[$2] } END { for (n = 1; n <= last; n++) if (!(n in has)) { print "it lacks " n; exit 1 } }'
}
seen() { has_written 10.77.0.141 && cat "$tmp/seen-10.77.0.141"; }
