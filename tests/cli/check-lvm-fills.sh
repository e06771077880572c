#!/bin/bash
# While a VM's disks are copied to another host, that host's thin pool reaches 99 %,
# because its own guests write. The move must stop and leave the VM where it was, as
# it does when the source's pool fills: a full pool stalls all of its guests.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mv "$tmp/alpha/bin/dmsetup" "$tmp/dmsetup"
cat >"$tmp/alpha/bin/dmsetup" <<X
#!/bin/sh
[ "\$1" != status ] || [ ! -e "\$FAKE/used" ] || exec echo '0 1 thin-pool 1 1/100 99/100'
exec "$tmp/dmsetup" "\$@"
X
chmod +x "$tmp/alpha/bin/dmsetup"
scribble /dev/alpha/root 0 3072
has_begun() { cmp -s -n 4096 /dev/alpha/root /dev/beta/xdtmp.*..root; }

begin -c "$tmp/c.conf" move db --to beta --with-disks --bandwidth 500K --yes
until_true 30 has_begun || fail 'the copy did not begin'
echo 99 >"$tmp/beta/used"
ends 1
says err 'beta: the thin pool of .* is nearly full'
[ -e /dev/alpha/root ] && [ "$(domains alpha)" = 'db -b----,' ] || fail "db went on into the full pool"
exit $bad
