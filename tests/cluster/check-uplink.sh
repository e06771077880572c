#!/bin/bash
# host add bridges a server under the real ifupdown. The result must survive a reboot.
# shellcheck source=tests/cluster/uplink/rig.sh
. "$(dirname "$0")/uplink/rig.sh"
ifupdown='ifup --allow hotplug eth0 & ifup -a && wait $!'

has_everything() { # DEVICE
	answers 192.0.2.{1,2,3} 2001:db8::1
	shows 'ip route show table 7' "198.51.100.0/24 via 192.0.2.253 dev $1"
	shows 'ip route' "192.0.2.0/24 via 192.0.2.254 dev $1"
	shows 'ip -6 route show default' "via 2001:db8::fe dev $1"
	shows "ip -6 address show $1" fe80
	shows 'ip link show eth0' 'mtu 1400 .*qlen 77'
}

install_server 'aliases, options and hooks' "$ifupdown"
put /etc/network/interfaces <<'END'
allow-hotplug eth0
iface eth0 inet static
	address 192.0.2.1/24
	gateway 192.0.2.254
	mtu 1400
	pre-up ip link set $IFACE txqueuelen 77
	up ip address add 192.0.2.3/24 dev $IFACE
	up ip route add 198.51.100.0/24 via 192.0.2.253 dev eth0 table 7
	up route add -net 192.0.2.0 netmask 255.255.255.0 gw 192.0.2.254 dev eth0
iface eth0 inet6 static
	address 2001:db8::1/64
	gateway 2001:db8::fe
	pre-up sysctl -qw net.ipv6.conf.eth0.autoconf=0
auto eth0:1
iface eth0:1 inet static
	address 192.0.2.2/24
END
put /etc/network/if-up.d/more 755 <<'END'
#!/bin/sh
[ "$IFACE $METHOD $ADDRFAM" = 'eth0 static inet6' ] || exit 0
ip route add 203.0.113.0/24 via 192.0.2.253
ip address add 2001:db8::2/64 dev "$IFACE"
END
start_network='ifup eth0 && ifup -a' boot
answers 2001:db8::2

round='a firewall'
on "nft 'add table inet f; add chain inet f in; add rule inet f in iifname \"eth*\" tcp dport 23 drop'"
add 4
says err '^ +iifname "eth\*" tcp dport 23 drop'
on nft add rule inet f in iifname xenbr0 tcp dport 23 drop

round='a lost route and IPv6 address'
add 1
says err 'names eth0 in /etc/network/if-up.d/more'
says err 'did not get the address 2001:db8::2/64 of eth0, so the change was undone'
shows 'cat /run/xendeck-bridge/log' 'Lost: route 203.0.113.0/24'
has_everything eth0

round='the bridge'
sed -i s/eth0/xenbr0/ "$root/etc/network/if-up.d/more"
add 0
for next in boot true; do
	is_bridged 2001:db8::2
	has_everything xenbr0
	$next
done

round='a late NIC'
power_off
power_on
on ifup -a >"$tmp/history" 2>&1 &
shows 'ip link show xenbr0' $mac
plug_in
wait $!
is_bridged 2001:db8::1

round='a NIC that is plugged in again'
ip link delete cable
plug_in
on ifup --allow hotplug eth0
is_bridged 2001:db8::1

install_server 'a hook sets the MTU' 'ifup -a'
put /etc/network/interfaces <<'END'
auto eth0
iface eth0 inet static
	address 192.0.2.1/24
	gateway 192.0.2.254
	up ifconfig eth0 mtu 9000
iface eth0 inet6 static
	address 2001:db8::1/64
	up false
END
start_network='! ifup -a' boot
add 4
says err 'ifup did not complete'
sed -i /false/d "$root/etc/network/interfaces"
boot
add 0
boot
shows 'ip link show eth0' 'mtu 9000'

round='a slow link, as with LACP'
power_off
power_on
plug_in
ip link set cable down
# The link comes once bridge-utils has waited for longer than its default of 2 s.
put /usr/local/sbin/brctl 755 <<'END'
#!/bin/sh
echo "$1" >>/calls
[ "$(grep -c showstp /calls)" != 30 ] || until ip link show eth0 | grep -q LOWER_UP; do touch /waited && sleep 0.1; done
exec /usr/sbin/brctl "$@"
END
on ifup -a >"$tmp/history" 2>&1 &
until_true 120 test -e "$root/waited" || fail 'the bridge does not wait'
ip link set cable up
wait $!
is_bridged 2001:db8::1

round='a port that is created again, as ifup does with a bond'
on ifdown eth0
ip link delete cable
plug_in
on ifup eth0
is_bridged 2001:db8::1

install_server "the installer's DHCP and SLAAC" "$ifupdown"
printf '%s\n' 'allow-hotplug eth0' 'iface eth0 inet dhcp' 'iface eth0 inet6 auto' | put /etc/network/interfaces
eui64=2001:db8::5054:ff:fe00:1
boot
answers $eui64
sed -i '/dhcp/a mtu 1400' "$root/etc/network/interfaces" # with DHCP, only a bridge obeys it
add 1
says err 'did not get the mtu 1500'
shows 'ip link show eth0' 'mtu 1500'
sed -i /mtu/d "$root/etc/network/interfaces"
add 0
is_bridged $eui64
boot
is_bridged $eui64
exit $bad
