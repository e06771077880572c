#!/bin/bash
# Named networks: their addresses, their hosts, and what those need.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

mkdir -p "$tmp"/tree/{etc/network,boot} "$tmp"/{alpha,beta}/root/proc/sys/net/ipv4
echo '/dev/xvda / ext4 defaults' | tee "$tmp/tree/boot/vmlinuz-1" >"$tmp/tree/etc/fstab"
install -D /dev/null "$tmp/tree/sbin/ifup"
PATH=$PATH:/usr/sbin:/sbin
mke2fs -qF -t ext4 -d "$tmp/tree" "$tmp/root.img" 4M >/dev/null
deck 0 c template add base "$tmp/root.img" --setup debian --type hvm
create() { deck "$1" c create -t base "${@:2}"; }
address_of() { grep -ho 'ip=[0-9.]*' "$tmp"/*/etc/"$1.cfg" | sort -u; }

for wrong in '--subnet 10.0.0.0' '--subnet 10.0.0.0/24 --range 10.0.1.1-10.0.1.9' '--bridge a,script=b' '--dns x' \
    '--subnet 10.0.0.0/24 --range 10.0.0.255' '--type nat --subnet 10.0.0.0/24 --range 10.0.0.150-10.0.0.200' \
    '--type nat' '--type routed --subnet 10.0.0.0/24' '--type nat --subnet 10.0.0.0/24 --only-on nobody'; do
	# shellcheck disable=SC2086
	deck 3 c network add wrong $wrong
done
deck 0 c network add office --bridge br7 --subnet 192.0.2.0/24 --range 192.0.2.1-192.0.2.4 --gateway 192.0.2.1 --dns 192.0.2.2,192.0.2.53
deck 0 c network add public --type routed --subnet 198.51.100.8/29 --gateway 192.0.2.2 --only-on beta
deck 0 c network add inner --type nat --subnet 10.8.0.0/24

round=bridge
everywhere old "vif = [ 'ip=192.0.2.3' ]"
create 0 one --network office --on alpha --no-start
says err 'nobody can log in'
says alpha/etc/one.cfg 'bridge=br7,ip=192.0.2.4,script=vif-bridge-filtered"'
debugfs -R 'cat /etc/network/interfaces' "$tmp/raw/one-root.img" >"$tmp/inside" 2>&1
for line in 'address 192.0.2.4/24' 'gateway 192.0.2.1' '192.0.2.2 192.0.2.53'; do says inside "$line"; done
create 4 two --network office
says err 'no free address'
create 0 two --network office -i dhcp --dry-run
deck 0 c network add lan --bridge br7 --subnet 203.0.113.0/24
create 4 two --network lan
says err 'xendeck network set lan --range'
create 0 two --network lan -i 203.0.113.9/24 --dry-run
deck 0 c network set lan --range 203.0.113.10-203.0.113.20
create 0 two --network lan --dry-run
deck 0 c network remove lan --yes
for wrong in '-i 10.0.0.1/24' '-i 192.0.2.1/24' '--bridge br0' '-i dhcp --network nowhere' '--network inner -i dhcp,2=10.8.0.200/24'; do
	# shellcheck disable=SC2086
	create 2 two --network office $wrong
done

exhaustive || exit 0

round=unprepared
create 4 two --network public --on alpha
create 1 two --network public
says err 'IP forwarding is off'
[ ! -e "$tmp/raw/two-root.img" ] || fail 'a disk was made'
deck 6 c doctor
says out 'host add beta --forwarding'
program alpha/bin/ifconfig true
ln -sf "$PWD/tests/fixtures/bin/dom0" "$tmp/alpha/bin/ssh"
touch "$tmp"/{alpha,beta}/root/etc/default/xen # as on every Debian that runs Xen
add 0 alpha beta --forwarding
holds beta/root/etc/xen/xl.conf '^vif.default.gatewaydev="eth0"'
holds beta/packages net-tools
add 0 beta --forwarding --dry-run
silent out

round='Xen skips a hook that is not executable'
chmod -x "$tmp"/{alpha,beta}/root/etc/xen/scripts/vif-post.d/xendeck.hook
create 1 two --network public
says err 'IP forwarding is off'
add 0 alpha beta --forwarding

round=routed
create 0 two --network public
says beta/etc/two.cfg 'ip=198.51.100.[0-9]+,script=vif-route-filtered'
deck 0 c shutdown two --yes
deck 0 c clone two twin --count 2 --no-start --yes
[ "$(for vm in two twin1 twin2; do address_of $vm; done | sort -u | grep -c =198.51.100)" = 3 ] || fail 'no three addresses'
deck 2 c clone two other --bridge br7
says err 'is in the network public'
deck 0 c backup create two
deck 0 c backup restore two --as copy --dry-run
says err 'NIC 1 loses its address'
everywhere mail "vif = [ 'script=vif-route,ip=198.51.100.8' ]"
deck 4 c start mail --on alpha
says err 'does not work on alpha'
deck 0 c start mail
says out 'runs on beta'
deck 4 c migrate mail --to alpha --yes
says err 'does not work on alpha'
deck 0 c network add public --range 198.51.100.15
create 0 last --network public --no-start
debugfs -R 'cat /etc/network/interfaces' "$tmp/raw/last-root.img" >"$tmp/inside" 2>&1
says inside 'address 198.51.100.15/32'

round=nat
deck 0 c set old --add-nic inner,ip=10.8.0.5
says err '10.8.0.5/24 in inner, gateway 10.8.0.132'
says beta/etc/old.cfg 'ip=10.8.0.5,script=vif-nat-filtered'
deck 4 c set mail --add-nic inner,ip=10.8.0.5
exit $bad
