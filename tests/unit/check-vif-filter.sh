#!/bin/bash
# What a guest reaches through the real kernel, without and with backends/hosts/vif_filter.sh.
# The scripts that it runs are stand-ins, unless XEN_SCRIPTS names a folder with Xen's own.
# shellcheck disable=SC2016
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
need root
PATH=$PATH:/usr/sbin:/sbin
command -v nft >/dev/null || skip 'needs nftables'
isolate --net "$0" "$@"
cd "$(dirname "$0")/../.." || exit 1
set -eu
trap 'echo "FAILED in line $LINENO"' ERR
mount -t sysfs none /sys
mount -t tmpfs none /run
export FILTER_ROOT=/run PATH=/run/bin:$PATH XENBUS_PATH=backend/vif/1/0
scripts=/run/etc/xen/scripts
mkdir -p $scripts /run/{bin,proc/xen,run/systemd/system}
touch /run/proc/xen/privcmd

program() { printf '#!/bin/bash\n%s\n' "$2" | install /dev/fd/0 "$1"; } # FILE COMMANDS
program /run/bin/xenstore-write 'echo "$*" >>/run/xenstore'
program /run/bin/xenstore-read 'case $1 in */frontend-id | */handle) echo 1 ;; *) exit 1 ;; esac'
program /run/bin/systemctl :
program /run/bin/getent '[ "$2" = bmc.example ] && cat /run/dns'
program $scripts/vif-bridge '[ "$1" = online ] || vif=$INTERFACE; ip link set "$vif" master "$bridge" up'
program $scripts/vif-route 'ip link set "$vif" up && ip address add 192.0.2.1 dev "$vif" && ip route add "$ip" dev "$vif" &&
	command=$1 dev=$vif && . "${0%/*}/vif-post.d/xendeck.hook"'
program $scripts/vif-nat 'ip link set "$vif" up && ip address add "${ip%.*}.$((${ip##*.} + 127))" dev "$vif" &&
	ip route add "$ip" dev "$vif" && command=$1 dev=$vif vif_ip=$ip && . "${0%/*}/vif-post.d/xendeck.hook"'
if [ -n "${XEN_SCRIPTS:-}" ]; then
	cp "$XEN_SCRIPTS"/* $scripts
	sed -i "s|/etc/xen/scripts|$scripts|" $scripts/xen-hotplug-common.sh
	mount -t tmpfs none /var/log && mkdir /var/log/xen
fi
install -D backends/hosts/vif_hook.sh $scripts/vif-post.d/xendeck.hook
set_up() { # NAMES [ALLOWED]
	sh backends/hosts/filtersetup.sh "$(<backends/hosts/vif_filter.sh)" "/etc/xen/scripts/${needed:-vif-bridge-filtered}" \
	    /etc/xen/scripts/xendeck-filter.1.stamp "${2:-}" "$1"
}
leak() { echo "UNSAFE: $*" && exit 1; }

# --- VLAN tags ---

set_up ''
[ ! -e $scripts/vif-nat-filtered ]
ip link set lo up
ip link add xenbr0 type bridge
ip link add uplink master xenbr0 up type veth peer name switch
ip link set switch up
ip link set xenbr0 up
export bridge=xenbr0
pv() { ip link add "guest$1" up type veth peer name "vif$1.0" && vif=vif$1.0 "$scripts/$2" online type_if=vif; } # NUMBER SCRIPT
hvm() { ip tuntap add "tap$1" mode tap && INTERFACE=tap$1 vif=none "$scripts/$2" add type_if=tap; }
frames() { python3 -IS tests/lib/frames.py "$@"; }

pv 1 vif-bridge
hvm 1 vif-bridge
pv 2 vif-bridge-filtered
hvm 2 vif-bridge-filtered
pv 9 vif-bridge-trunk
[ "$(frames guest9 switch)" = "$(frames guest1 switch)" ]
for nic in guest tap; do
	[ "$(frames ${nic}1 switch)" = 'priority 802.1Q 802.1ad 9100 double behind-priority behind-two plain' ]
	[ "$(frames ${nic}2 switch)" = 'priority plain' ] || leak "a tag leaves the $nic"
	[ "$(frames switch ${nic}2)" = 'priority plain' ] || leak "the $nic reads a VLAN"
done

# A host that cannot filter gives no link, and does not get the script.
program /run/bin/tc 'echo "Error: TC classifier not found." >&2; exit 2'
PATH=/run/bin:$PATH pv 3 vif-bridge-filtered 2>/dev/null && leak 'the NIC is not filtered'
[ ! -e /sys/class/net/vif3.0/master ]
grep -q 'hotplug-error cannot filter the NIC: Error: TC' /run/xenstore
rm $scripts/vif-bridge-filtered
set_up '' 2>/dev/null && false
[ ! -e $scripts/vif-bridge-filtered ]
needed=vif-bridge-trunk set_up ''
rm /run/bin/tc

# --- Routed and NAT guests ---

# This host is 192.0.2.1. Its peer is .2, a BMC .3, and .4 is any other machine.
machine() { # NAME LINK ADDRESS GATEWAY
	ip netns add "$1"
	ip link set "$2" netns "$1" name eth0 up
	ip -n "$1" address add "$3" dev eth0
	ip -n "$1" route add default via "$4" dev eth0 onlink
	ip netns exec "$1" python3 -IS -c "$server" &
}
server='
import select, socket
ports = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(4)]
for s, port in zip(ports, (53, 67, 623, 2049)):
    s.setsockopt(socket.IPPROTO_IP, 8, 1)  # IP_PKTINFO: the answer comes from the address that was asked
    s.bind(("", port))
streams = [socket.create_server(("", port)) for port in (22, 2049, 3260)]
while True:
    for s in select.select(ports + streams, [], [])[0]:
        if s in streams:
            s.accept()[0].sendall(b"x\n")
        else:
            _, info, _, sender = s.recvmsg(9, 99)
            s.sendmsg([b"x\n"], info, 0, sender)'
trap 'kill $(jobs -p)' EXIT
ask() { # SECONDS MACHINE PROTOCOL/ADDRESS/PORT
	local enter=(ip netns exec "$2")
	[ "$2" != host ] || enter=()
	"${enter[@]}" timeout "$1" bash -c 'exec 3<>"/dev/$0" && echo >&3 && read -rn1 <&3' "$3" 2>/dev/null
}
reaches() { # MACHINE TARGET...
	for target in "${@:2}"; do
		for _ in {1..50}; do ! ask 1 "$1" "$target" || continue 2; sleep 0.1; done
		echo "$1 does not reach $target" && return 1
	done
}
misses() { # MACHINE TARGET...
	local asking=()
	for target in "${@:2}"; do
		{ ! ask 0.4 "$1" "$target" || leak "$1 reaches $target"; } &
		asking+=($!)
	done
	for pid in "${asking[@]}"; do wait "$pid"; done
}

echo 0 >/proc/sys/net/ipv4/ip_forward
ip address add 192.0.2.1/24 dev xenbr0
python3 -IS -c "$server" &
machine lan switch 192.0.2.2/24 192.0.2.1
ip link add management up type veth peer name plug
ip address add 10.9.0.1/24 dev management
machine bmc plug 10.9.0.2/24 10.9.0.1
ip link add port master xenbr0 up type veth peer name bridged
machine bridged bridged 172.16.0.2/24 172.16.0.1
ip -n lan address add 172.16.0.1/24 dev eth0
for n in 3 4; do ip -n lan address add 192.0.2.$n/24 dev eth0; done
echo '192.0.2.3 STREAM' >/run/dns
set_up 'bmc.example 192.0.2.2 @peer=192.0.2.2'
export netdev=xenbr0
apart=(tcp/192.0.2.{1,2}/22 udp/192.0.2.{1,3}/623)
storage=(tcp/192.0.2.4/{2049,3260} udp/192.0.2.4/2049)

ip=10.8.0.4 pv 4 vif-nat && machine old guest4 10.8.0.4/32 10.8.0.131
ip=10.8.0.5 pv 5 vif-nat-filtered && machine nat guest5 10.8.0.5/32 10.8.0.132
ip=198.51.100.9 pv 6 vif-route-filtered && machine routed guest6 198.51.100.9/32 192.0.2.1
reaches old "${apart[@]}" tcp/10.8.0.132/22
for guest in nat routed; do
	reaches $guest tcp/192.0.2.4/22 udp/192.0.2.{1,2}/53 udp/192.0.2.1/67 tcp/10.8.0.4/22
	misses $guest "${apart[@]}" tcp/10.8.0.13{1,2}/22
done
reaches host {tcp/10.8.0.5/22,udp/10.8.0.5/623,tcp/198.51.100.9/22}
reaches lan tcp/198.51.100.9/22

# The host routes only for its guests, and bridges as before.
reaches host tcp/10.9.0.2/22
reaches bridged tcp/192.0.2.4/22
misses lan tcp/10.9.0.2/22 tcp/10.8.0.{4,5}/22
misses bmc tcp/192.0.2.4/22

# That holds for links that appear later too, such as a VLAN's bridge.
ip link add later up type bridge
ip link add port1 master later up type veth peer name first
ip link add port2 master later up type veth peer name second
ip address add 10.7.0.1/24 dev later
machine first first 10.7.0.2/24 10.7.0.1
machine second second 10.7.0.3/24 10.7.0.1
ip link add other up type bridge
ip link add port3 master other up type veth peer name remote
ip address add 10.6.0.1/24 dev other
machine remote remote 10.6.0.2/24 10.6.0.1
reaches first tcp/10.7.0.3/22
reaches routed tcp/10.{6,7}.0.2/22
for machine in first remote; do misses $machine tcp/10.9.0.2/22; done
misses bmc tcp/10.{6,7}.0.2/22
misses remote tcp/10.7.0.2/22

# A guest may have a script of its administrator's, or another name for its link.
cp $scripts/vif-route{,-own}
ip=198.51.100.10 pv 10 vif-route-own && machine own guest10 198.51.100.10/32 192.0.2.1
ip link add guest11 up type veth peer name named
ip=198.51.100.11 vif=named $scripts/vif-route online type_if=vif && machine named guest11 198.51.100.11/32 192.0.2.1
reaches lan tcp/198.51.100.{10,11}/22

nft 'add table ip own; add chain ip own in { type nat hook prerouting priority -100; }
    add rule ip own in tcp dport 2222 dnat to 10.8.0.5:22'
reaches lan tcp/192.0.2.1/2222

# A guest that an older hook has started is in no set.
nft 'delete element ip xendeck links { vif4.0 }'
reaches old tcp/10.8.0.5/22

# Only a NAT guest has the host's address, which a storage server trusts.
for machine in old routed host; do reaches $machine "${storage[@]}"; done
reaches nat tcp/10.8.0.4/2049
misses nat "${storage[@]}"

# A network may allow it, for its own guests.
set_up 'bmc.example 192.0.2.2 @peer=192.0.2.2' 10.8.0.5-10.8.0.9
reaches nat "${apart[@]}" "${storage[@]}"
misses routed "${apart[@]}"

# A name that does not resolve and a host that was not asked keep their addresses.
: >/run/dns
set_up 'bmc.example @peer 192.0.2.4'
misses nat "${apart[@]}" tcp/192.0.2.4/22
set_up @other
reaches nat tcp/192.0.2.4/22

nft flush ruleset
misses routed "${apart[@]}"
sed -n 's/^ExecReload=-//p' /run/etc/systemd/system/nftables.service.d/xendeck.conf | sh
reaches routed tcp/192.0.2.4/22
misses lan tcp/10.9.0.2/22

# An administrator who has switched forwarding on keeps it.
nft delete table ip xendeck_transit
rm /run/xendeck-transit.nft
ip=10.8.0.8 pv 8 vif-nat-filtered && machine late guest8 10.8.0.8/32 10.8.0.135
reaches host tcp/10.8.0.8/22
reaches lan tcp/10.9.0.2/22
misses lan tcp/10.8.0.8/22

rm $scripts/xendeck-filter.nft
ip=10.8.0.7 pv 7 vif-nat-filtered 2>/dev/null && leak 'the NIC is not filtered'
[ -z "$(ip link show vif7.0 up)" ]

# --- A mirror's link ---

# A guest on the bridge can take the peer's address, and then gets what the host sends there.
# That fails on a link of their own. The host reports which one it would use.
link_to() { sh -c "$(sed -n '/^health_subnets()/,/^}/p' backends/observe/health.sh); health_subnets ''" | grep -qP "^subnet\t$1\t$2$"; }
ip address add 203.0.113.1/24 dev xenbr0
machine thief guest2 203.0.113.2/24 203.0.113.1
link_to 203.0.113.0/255.255.255.0 xenbr0
reaches host tcp/203.0.113.2/22
ip link add cable up type veth peer name far
ip link set far up
ip route add 203.0.113.2 dev cable
link_to 203.0.113.2/255.255.255.255 cable
misses host tcp/203.0.113.2/22
