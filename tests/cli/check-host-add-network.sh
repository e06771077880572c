#!/bin/bash
# What host add makes of a server's network. tests/cluster/check-uplink*.sh have the real tools.
# tier: all
export LOGINS=real # it sets them up
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/servers.sh
. tests/lib/servers.sh
servers alpha
root=$tmp/alpha/root
net=$root/sys/class/net
preview() { add "$1" alpha --dry-run "${@:2}"; }

round=firewalls
for rule in 'iifname "eth*" drop' 'iifname { "lo", "eth0" } drop' '-A INPUT -i eth+ -j DROP'; do
	echo "$rule" >"$tmp/alpha/rules"
	preview 4
	grep -qF -- "$rule" "$tmp/err" || fail 'the rule is not named'
	says err --forwarding
done
echo '-A INPUT -i xenbr0 -j DROP' >>"$tmp/alpha/rules"
preview 0
says err 'has firewall rules for eth0'
echo 'iifname "eth0.5" drop' >"$tmp/alpha/rules"
preview 0 --forwarding --bridge xenbr0
lacks err 'firewall rules|drops'
for rule in ':FORWARD DROP [0:0]' $'table inet f {\ntype filter hook forward priority filter; policy drop;'; do
	echo "$rule" >"$tmp/alpha/rules"
	preview 0 --forwarding
	says err 'drops forwarded packets'
done

round='a rented server'
mkdir -p "$root"/etc/{network/{interfaces,if-up}.d,cloud/cloud.cfg.d}
printf '\tup %s\n' 'route add -net 192.0.2.0/24 gw 192.0.2.254 dev eth0' '/opt/tune eth0' >>"$root/etc/network/interfaces"
mv "$root"/etc/network/interfaces{,.d/50-cloud-init}
echo 'ip route add 198.51.100.0/24 dev eth0' >"$root/etc/network/if-up.d/routes"
preview 0
for words in 'public address.*--forwarding' '^ +up /opt/tune eth0' 'eth0 in /etc/network/if-up.d/routes' 'cloud-init rewrites'; do
	says err "$words"
done
sed -n "/config: disabled/s|>|>$root|p" "$tmp/err" | sh
echo 10.0.0.1 >"$tmp/alpha/address"
preview 0
lacks err 'cloud-init|--forwarding'

round='a bond'
mkdir -p "$net/bond0/bonding"
echo bond0 >"$tmp/alpha/uplink"
printf 'auto bond0\niface bond0 inet dhcp\n' >"$root/etc/network/interfaces"
echo DEVTYPE=bond >"$net/bond0/uevent"
preview 4
says err 'add bond-mode'
printf '\tbond-slaves eth0\n' >>"$root/etc/network/interfaces"
preview 0
in_order bridge-utils 'bond0 to the bridge xenbr0'

round='bridges that do not reach the LAN'
mkdir -p "$net"/{br0/{bridge,lower_vif1.0},vif1.0/device,xenbr0/bridge}
echo 1 >"$net/vif1.0/carrier"
preview 0
says out 'to the bridge xenlan0'
says err 'makes xenlan0 the bridge of new VMs'
preview 0 --bridge xenbr0
says err 'xenbr0, which does not reach the LAN'
rm -r "$net/xenbr0"

round='a bridge on a second NIC'
mkdir -p "$net"/{br0/lower_eth1,eth1/device}
echo 1 >"$net/eth1/carrier"
preview 0
lacks out 'to the bridge'

round="the admin's own bridge"
echo br0 >"$tmp/alpha/uplink"
add 0 alpha
holds alpha/root/etc/xen/xl.conf '^vif.default.bridge="br0"$'
echo 'vif.default.bridge="dmz"' >"$root/etc/xen/xl.conf"
add 0 alpha
says err 'Nothing to do'
exit $bad
