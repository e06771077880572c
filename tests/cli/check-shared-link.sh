#!/bin/bash
# The first guest on the link of a DRBD pool is a risk, and the next ones are not.
# tests/unit/core/mirror/link.txt has the cases.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

sed -i 's/^pools = (/& { type = "drbd"; location = "vg0"; },/' "$tmp/c.conf"
mkdir -p "$tmp"/{alpha,beta}/root/sys/class/net/xenbr0/bridge
# shellcheck disable=SC2016
for h in alpha beta; do program $h/bin/sh 'LINKS_ROOT=$FAKE/root exec /bin/sh "$@"'; done
everywhere shop
everywhere web
deck 4 c nic add shop xenbr0 --yes
says err 'add --shared-link'
# shellcheck disable=SC2016
program editor 'echo "vif = [ \"bridge=xenbr0\" ]" >>"$1"'
EDITOR=$tmp/editor deck 4 c edit shop
says err 'first guest on xenbr0.*nic add with --shared-link'
lacks alpha/etc/shop.cfg xenbr0

if exhaustive; then
	genisoimage -quiet -o "$tmp/one.iso" "$tmp/c.conf"
	deck 4 c create --iso "$tmp/one.iso" -f 4M --pool raw --on alpha new --yes
	says err 'add --shared-link'
	deck 0 c start shop --on alpha
	deck 4 c nic attach shop bridge=xenbr0 --yes
	says err 'add --shared-link'
	deck 0 c stop shop --yes
fi

deck 0 c nic add shop xenbr0 --shared-link --yes
EDITOR=$tmp/editor deck 0 c edit web
deck 0 c nic add web xenbr0 --yes
exit $bad
