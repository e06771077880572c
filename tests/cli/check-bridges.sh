#!/bin/bash
# Each command that places a VM heeds its bridges. Only alpha has br1.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

for h in alpha beta; do
	world $h
	mkdir -p "$tmp/$h/root/sys/class/net/"{lo,xenbr0/bridge}
done
mkdir -p "$tmp/alpha/root/sys/class/net/br1/bridge"
own_links
for vm in shop idle; do
	guest alpha $vm
	echo "vif = [ 'bridge=br1' ]" >>"$tmp/alpha/etc/$vm.cfg"
done
runs alpha shop
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
serve alpha beta
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha beta) ); } );" >"$tmp/c.conf"

deck 6 c outlook
says out 'shop is tied to alpha: beta has no bridge br1'
for goal in down evacuate; do
	deck 1 c plan $goal alpha
	says out 'shop.*beta has no bridge br1'
done
deck 4 c start idle --on beta --other-disk --dry-run
says err 'beta has no bridge br1'

mkdir -p "$tmp/beta/root/sys/class/net/br1/bridge"
deck 0 c outlook
deck 0 c start idle --on beta --dry-run
exit $bad
