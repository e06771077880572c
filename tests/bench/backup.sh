#!/bin/bash
# The first backup and the restore of a stopped VM, beside hand-written pipes of ssh, dd
# and borg. GIB='1 10' and FILL='full sparse' choose the disks, and PARTS='restore change'
# what follows the first backup.
# shellcheck source=tests/bench/storage.sh
. "$(dirname "$0")/storage.sh"
export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
disk=$tmp/raw/db-root.img

stored() { du -sb "$tmp/store" | cut -f 1; }
sent() { cat /sys/class/net/lo/statistics/tx_bytes; }
store() { configure "storage = { backup_store = \"$tmp/store\"; backup_on_host = $1; };"; }

# Each run finds its input in the cache, as far as that fits.
warm() { find "$1" -type f -exec cat {} + >/dev/null; }

first_backup() {
	borg init -e none "$tmp/peer" 2>/dev/null
	store false
	warm "$disk"
	timed sh -c "$(ssh_to alpha) dd if=$disk bs=1M | borg create -C zstd,1 --chunker-params fixed,262144 $tmp/peer::a -"
	backup_s=$seconds peer=$seconds
	warm "$disk"
	beside "first backup, $gib GiB, $fill" backup create db
}

restore() {
	warm "$tmp/peer"
	timed sh -c "borg extract --stdout $tmp/peer::a | $(ssh_to alpha) dd of=$tmp/raw/peer bs=1M iflag=fullblock conv=sparse,fsync"
	peer=$seconds
	rm -r "$tmp"/{peer,raw/peer}
	warm "$tmp/store"
	beside "restore, $gib GiB, $fill" backup restore db --yes
}

change() {
	local first before
	first=$(stored)
	dd if=/dev/urandom of="$disk" bs=10M seek=3 count="$gib" conv=notrunc iflag=fullblock status=none
	store true
	warm "$disk"
	before=$(sent) peer=$backup_s
	beside "1 % changed, borg on the host" backup create db
	awk -v a=$(($(stored) - first)) -v b=$(($(sent) - before)) -v first="$first" \
	    'BEGIN { printf "  stored %.1f %% and sent %.1f %% of the first backup\n", 100 * a / first, 100 * b / first }'
}

guest alpha db
echo "disk = [ '$disk,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
for gib in ${GIB:-1 10}; do
	for fill in ${FILL:-full sparse}; do
		rm -rf "$tmp"/{peer,store,state} "$tmp"/raw/*
		fill_disk "$disk" "$gib" "$fill"
		first_backup
		for part in ${PARTS-restore change}; do "$part"; done
	done
done
