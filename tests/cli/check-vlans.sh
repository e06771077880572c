#!/bin/bash
# A NIC in a VLAN gets a script that tags its frames, and runs only where that
# works. Lab check 55 looks at the frames.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

script=root/etc/xen/scripts/vif-xendeck-vlan
mkdir -p "$tmp"/{alpha,beta}/root/{etc/xen/scripts,proc/net/vlan,sys/class/net/xenbr0/{bridge,brif/eth0}}
# shellcheck disable=SC2016
program alpha/bin/sh 'LINKS_ROOT=$FAKE/root HEALTH_ROOT=$FAKE/root exec /bin/sh "$@"'
ln -sf "$PWD/tests/fixtures/bin/dom0" "$tmp/alpha/bin/ssh"
tagged() { # VM BRIDGE.TAG
	says "alpha/etc/$1.cfg" "bridge=$2,script=vif-xendeck-vlan"
	lacks "alpha/etc/$1.cfg" vlan=
}

everywhere shop
deck 0 c network add dmz --vlan 10
deck 0 c set shop --add-nic dmz
tagged shop xenbr0.10
for h in alpha beta; do [ -x "$tmp/$h/$script" ] || fail "$h has no script"; done

exhaustive || exit 0

expect 0 --demo set web1 --add-nic vlan=10 --yes

round=create
rm "$tmp"/*/$script
genisoimage -quiet -o "$tmp/one.iso" "$tmp/c.conf"
deck 0 c create --iso "$tmp/one.iso" -f 4M --vlan 20 --on alpha web
tagged web xenbr0.20
[ -x "$tmp/beta/$script" ] || fail 'beta has no script'
deck 0 c shutdown web --yes
deck 0 c clone web twin --bridge br1 --on alpha --keep-identity --no-start --yes
tagged twin br1.20
sed -i 's/\.20,script=vif-xendeck-vlan-filtered/,vlan=30/' "$tmp"/*/etc/web.cfg
deck 0 c clone web heir --on alpha --keep-identity --no-start --yes
tagged heir xenbr0.30
sed -i 's|br1\.20,script=vif-xendeck-vlan-filtered|xenbr0,vlan=10p/20|' "$tmp"/*/etc/twin.cfg
deck 2 c clone twin trunk --on alpha --no-start --yes
says err 'a NIC can be in one VLAN'

round=settings
deck 0 c set heir --add-nic xenbr0,vlan=40
tagged heir xenbr0.40
deck 0 c set heir --add-nic xenbr0.50
tagged heir xenbr0.50
deck 0 c set heir --add-nic br7,vlan=60,script=vif-openvswitch
says alpha/etc/heir.cfg 'bridge=br7.60,script=vif-openvswitch-filtered"'
deck 0 c set heir --add-nic xenbr0.61,script=vif-bridge-own
says alpha/etc/heir.cfg 'bridge=xenbr0.61,script=vif-bridge-own"'
for wrong in vlan=0 vlan=4095 vlan=10p/20 vlan=10,script=vif-route; do
	deck 2 c set heir --add-nic $wrong
done

round=obstacles
echo 'eth0.70        | 70  | eth0' >"$tmp/alpha/root/proc/net/vlan/config"
deck 1 c set heir --add-nic vlan=70
says err 'eth0.70 keeps VLAN 70 from xenbr0'
lacks alpha/etc/heir.cfg 'xenbr0\.70'
mkdir -p "$tmp"/alpha/root/sys/class/net/br70/{bridge,brif/eth0.70}
deck 1 c set heir --add-nic br70,vlan=80
says err 'br70 is already in VLAN 70'
rm "$tmp/beta/$script"
deck 4 c start shop --on beta --dry-run
says err 'beta is not prepared for VLANs'
deck 0 c start shop --on alpha
for untagged in bridge=xenbr0,vlan=10 vlan=10,script=vif-bridge; do
	deck 2 c nic attach shop "$untagged"
	says err 'ignores vlan='
done
deck 1 c plan down alpha
says out 'shop.*beta is not prepared for VLANs'
echo 1 >"$tmp/alpha/root/sys/class/net/xenbr0/bridge/vlan_filtering"
deck 6 c doctor --json
says out 'web is not in its VLAN.*bridge=xenbr0.30,script=vif-xendeck-vlan'
says out 'xenbr0 filters VLANs'
deck 6 c status
says out 'Xen ignores vlan=.*web'
EDITOR='sed -i s/vlan=30/vlan=3/' deck 2 c edit web
says err 'Xen ignores vlan=.*--add-nic'
EDITOR='sed -i 1i#note' deck 0 c edit web --dry-run

round=repair
add 0 beta
deck 0 c plan down alpha
add 0 beta --dry-run
lacks out VLAN

round='the script of 0.2.0 fails on Xen 4.22'
outdate() { sed -i /setup_bridge_port/s/setup_/setup_virtual_/ "$tmp/beta/$script"; }
is_current() { grep -q setup_bridge_port "$tmp/beta/$script" || fail 'beta keeps its old script'; }
outdate
echo 'setup_virtual_bridge_port() { :; }' >"$tmp/beta/${script%/*}/xen-network-common.sh"
deck 0 c plan down alpha
deck 0 c update beta --dry-run
in_order 'install the hotplug script for VLANs' 'reboot it'
echo 'setup_bridge_port() { :; }' >"$tmp/beta/${script%/*}/xen-network-common.sh"
deck 1 c plan down alpha
says out 'shop.*on beta, the hotplug script for VLANs is too old'
add 0 beta
is_current
deck 0 c plan down alpha
deck 0 c update beta --dry-run
lacks out VLAN

round='a failover does not count on a host that cannot apply the tag'
echo 'eth0.11        | 11  | eth0' >"$tmp/beta/root/proc/net/vlan/config"
deck 0 c plan down alpha
echo 'eth0.10        | 10  | eth0' >"$tmp/beta/root/proc/net/vlan/config"
deck 1 c plan down alpha
says out 'shop.*on beta, eth0.10 keeps VLAN 10'
rm "$tmp/beta/root/proc/net/vlan/config"
echo 1 >"$tmp/beta/root/sys/class/net/xenbr0/bridge/vlan_filtering"
deck 1 c plan down alpha
says out 'shop.*on beta, xenbr0 filters VLANs'
deck 0 c protection shop
says out 'xenbr0 filters VLANs'

round='only a replica tells of the VLAN'
rm "$tmp"/*/$script
deck 0 c network remove dmz --yes
add 0 beta --dry-run
lacks out VLAN
mkdir -p "$tmp/beta/copies"
sed 's/^/copy\tdef\t/' "$tmp/alpha/etc/shop.cfg" >"$tmp/beta/copies/shop.public"
add 0 beta
[ -x "$tmp/beta/$script" ] || fail 'beta has no script'
exit $bad
