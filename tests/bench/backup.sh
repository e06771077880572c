#!/bin/bash
# backup and restore of a stopped VM beside a hand-written `ssh dd | borg` pipe. A
# quarter of the disk is random data. GIB='1 10' sets the sizes, and FIRST=1 stops
# after the first backup.
# shellcheck source=tests/bench/storage.sh
. "$(dirname "$0")/storage.sh"
export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
ssh="ssh -F none -p $port -i $tmp/alpha/key -o UserKnownHostsFile=$tmp/known 127.0.0.1"
disk=$tmp/raw/db-root.img

stored() { du -sb "$tmp/store" | cut -f 1; }
sent() { cat /sys/class/net/lo/statistics/tx_bytes; }
store() { configure "storage = { backup_store = \"$tmp/store\"; backup_on_host = $1; };"; }

guest alpha db
echo "disk = [ '$disk,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
for gib in ${GIB:-1 10}; do
	rm -rf "$tmp"/{peer,store,state} "$tmp"/raw/*
	head -c $((gib * 256))M /dev/urandom >"$disk"
	truncate -s "${gib}G" "$disk"
	cat "$disk" >/dev/null # or the peer alone would pay for filling the cache
	borg init -e none "$tmp/peer" 2>/dev/null
	store false
	timed sh -c "$ssh dd if=$disk bs=1M | borg create -C zstd,3 --chunker-params fixed,262144 $tmp/peer::a -"
	peer=$seconds
	beside "backup $gib GiB" backup create db
	[ -z "${FIRST:-}" ] || continue
	first=$(stored)
	dd if=/dev/urandom of="$disk" bs=10M seek=3 count="$gib" conv=notrunc iflag=fullblock status=none
	store true
	before=$(sent)
	beside "1 % changed, borg on the host" backup create db
	awk -v a=$(($(stored) - first)) -v b=$(($(sent) - before)) -v first="$first" \
	    'BEGIN { printf "  stored %.1f %% and sent %.1f %% of the first backup\n", 100 * a / first, 100 * b / first }'
	timed sh -c "borg extract --stdout $tmp/peer::a | $ssh dd of=$tmp/raw/peer bs=1M iflag=fullblock conv=sparse,fsync"
	peer=$seconds
	beside "restore $gib GiB" backup restore db --yes
done
