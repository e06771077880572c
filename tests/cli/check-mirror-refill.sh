#!/bin/bash
# A reinstalled host gets its side of a mirror again.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

# The volume below data survives, as in a group that the installer has kept.
reinstall_beta() {
	at beta 'drbdadm down root && drbdadm down data'
	rm -f "$tmp"/beta/{etc/db.cfg,root/etc/drbd.d/xendeck-*,root/usr/local/sbin/xendeck-fence-peer}
	at beta 'lvremove -qq -y /dev/beta/xdrbd.100 && lvremove -qq -y /dev/beta/xdrbd.100.md'
	scribble /dev/beta/xdrbd.101 0 1
	cp /dev/beta/xdrbd.101 "$tmp/unknown"
	guest_writes alpha root 3
	cp /dev/alpha/xdrbd.100 "$tmp/in-use"
}

is_filled() {
	drbd_is beta root 'Secondary/Primary UpToDate/UpToDate Connected'
	sides_equal data
	same /dev/beta/xdrbd.100 "$tmp/in-use"
	same /dev/beta/deleted.*lost..data "$tmp/unknown"
	same "$tmp"/{alpha,beta}/etc/db.cfg
	grep -q 'resource-and-stonith; rs-discard' "$tmp/beta/root/etc/drbd.d/xendeck-root.res" || fail 'it is not fenced and thin'
	[ -x "$tmp/beta/root/usr/local/sbin/xendeck-fence-peer" ] || fail 'beta has no handler'
}

mirror_db old
reinstall_beta
limit=$tmp/beta/root/sys/block/xdrbd.100/queue/discard_max_bytes
mkdir -p "${limit%/*}"
echo $((16 << 30)) >"$limit"
trust_devices
enable_ha 0
deck 0 c ha hold --force
start_guard alpha
deck 0 c ha hold
says out 'beta: confirm the hold: done'
if exhaustive; then
	install /dev/fd/0 "$bin/blockdev" <<<'case $FAKE in */beta) echo 4096 ;; *) echo 512 ;; esac'
	deck 1 c replicate db --yes
	grep -q 'sectors of 512 bytes, but that on beta of 4096' "$tmp"/{out,err} || fail 'the sectors may differ'
	rm "$bin/blockdev"
	echo '  2097152 1073741824 97.99' >"$tmp/beta/pool-figures"
	deck 1 c replicate db --yes
	grep -q 'would allocate the whole disk' "$tmp"/{out,err} || fail 'large chunks may fill the pool'
	rm "$tmp/beta/pool-figures"
	touch "$tmp/beta/fail.drbd-create-md"
	deck 1 c replicate db --yes
	rm "$tmp/beta/fail.drbd-create-md"
fi
deck 0 c replicate db --yes
is_filled
[ "$(<"$limit")" -lt $((1 << 32)) ] || fail 'the limit of discards overflows in DRBD'
exhaustive || exit 0

round='by guard'
at beta lvremove -qq -y /dev/beta/deleted.*lost..data
reinstall_beta
deck 0 c ha resume
pause=1 until_true 400 test -e "$tmp/beta/etc/db.cfg" || fail "guard does nothing: $(cat "$tmp/alpha/guard.log")"
is_filled
