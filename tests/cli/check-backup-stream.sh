#!/bin/bash
# A raw disk on its way from a host: zeros stay behind, and the backup has them
# all the same.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh
disk=$tmp/raw/db-root.img

comes_back() {
	deck 0 c backup create db
	deck 0 c backup extract db --to "$tmp/image"
	cmp "$disk" "$tmp/image" || fail 'the image differs'
	rm "$tmp/image"
}
read_packed() { PATH=$1 /bin/sh -c '. backends/pool/host_data.sh; is_drbd() { false; }; data_read "$0" packed' "$disk"; }
host_sends() { # FILE
	printf '#!/bin/sh\ncat %s >&3\nexec cat\n' "$1" >"$tmp/alpha/bin/perl"
	chmod +x "$tmp/alpha/bin/perl"
}

guest alpha db
echo "disk = [ '$disk,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
configure "storage = { backup_store = \"$tmp/store\"; backup_on_host = false; };"
for part in 3M:zero 300K:urandom 5M:zero 1K:urandom 600K:zero; do
	head -c "${part%:*}" "/dev/${part#*:}"
done >"$disk"
comes_back
read_packed "$PATH" >"$tmp/packed" 2>"$tmp/err"
[ "$(wc -c <"$tmp/packed")" -lt $((1 << 20)) ] || fail 'zeros were sent'

# A host without Perl.
mkdir "$tmp/bare"
for tool in cat tee cksum sed; do ln -s "$(command -v $tool)" "$tmp/bare"; done
read_packed "$tmp/bare" >"$tmp/sent" 2>"$tmp/err"
says err "^xendeck-sum: $(cksum <"$disk")$"
host_sends "$tmp/sent"
comes_back

for fault in 's/^z/?/:is damaged' 's/^z//:incomplete' 's/^z/zz/:longer'; do
	LC_ALL=C sed "1${fault%:*}" "$tmp/packed" >"$tmp/sent"
	deck 1 c backup create db
	says err "${fault#*:}"
done
{ printf r && head -c "$(wc -c <"$disk")" /dev/zero; } >"$tmp/sent"
deck 1 c backup create db
says err 'does not match its checksum'
