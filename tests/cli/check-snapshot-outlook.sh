#!/bin/bash
# A snapshot of a shared volume ties its VM to one host, also in forecasts.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

for h in alpha beta; do world $h; done
own_links
guest alpha shop
echo "disk = [ '/dev/san/shop,raw,xvda,rw' ]" >>"$tmp/alpha/etc/shop.cfg"
runs alpha shop
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
serve alpha beta
echo "clusters = ( { name = \"c\"; shared_paths = [ \"/dev/san/*\" ]; hosts = ( $(hosts alpha beta) ); } );" >"$tmp/c.conf"

# A backup's snapshot leaves the volume active everywhere.
mkdir -p "$tmp/alpha/root/dev/san"
: >"$tmp/alpha/root/dev/san/xdtmp.1234abcd..shop"
deck 0 c outlook

: >"$tmp/alpha/root/dev/san/snap.v1.2..shop"
deck 6 c outlook
says out 'shop is tied to alpha: .*has a snapshot'
deck 1 c plan down alpha
says out 'shop.*has a snapshot'
deck 0 c protection shop
# These hosts have no pool, so the remedy would be refused.
says out 'a snapshot ties it to its host. Correct this first: .*no storage pool.*Then run: xendeck snapshot delete shop v1.2'
"$build/xendeck" -c "$tmp/c.conf" alarms >"$tmp/out"
says out 'shop.*its snapshot v1.2 blocks migration'

# A thin pool is never shared, so it must not be advised to say so.
expect 6 --demo outlook
says out 'sandbox2 is tied to zeisig: .* is local to zeisig.*xendeck replicate'
exit $bad
