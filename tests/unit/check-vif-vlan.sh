#!/bin/bash
# The links that backends/hosts/vif_vlan.sh builds. Not every kernel has VLAN
# devices, so a veth stands in for one; lab check 55 looks at the frames.
# tier: all
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
isolate --net "$0" "$@"
set -eu
trap 'echo "FAILED in line $LINENO"' ERR
mount -t sysfs none /sys
mount -t tmpfs none /run
cp "$(dirname "$0")/../../backends/hosts/vif_vlan.sh" /run
cat >/run/vif-common.sh <<'END'
set -e
command=$1
ip() { case $* in *'type vlan'*) command ip link add "$4" type veth ;; *) command ip "$@" ;; esac }
do_or_die() { "$@"; }
fatal() { exit 1; }
xenstore_read_default() { echo xenbr0.10; }
claim_lock() { exec 9>/run/lock && flock 9; }
add_to_bridge() { ip link set "$2" master "$1"; }
for name in release_lock setup_virtual_bridge_port set_mtu handle_iptable call_hooks success; do
	eval "$name() { :; }"
done
END
cd /sys/class/net

plug() { ip link add "$1" type veth && dev=$1 bash /run/vif_vlan.sh online; } # VIF
start_network() { ip link add xenbr0 type bridge && ip link set eth0 mtu "$1" master xenbr0; } # MTU

# Without its bridge, a guest gets no link.
plug vif1.0 && false
[ ! -e vif1.0/master ]

ip link add eth0 type veth
start_network 1500
plug vif2.0 &
plug vif3.0
wait $!
[[ $(echo xdbr*/brif/*) = */vif2.0*/vif3.0*/xdvl*.10 ]]
[[ $(ls -m xenbr0/brif) = 'eth0, xdup'??????.10 ]]

ip link delete xenbr0
start_network 9000
plug vif4.0
[[ $(ls -m xenbr0/brif) = 'eth0, xdup'??????.10 ]]
[ "$(sort -u xenbr0/mtu xd{up,in,vl}*/mtu)" = 9000 ]

# Xen 4.22 has another name for that function.
sed -i s/setup_virtual_bridge_port/setup_bridge_port/ /run/vif-common.sh
plug vif5.0
[ -e vif5.0/master ]
