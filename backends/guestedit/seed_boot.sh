# shellcheck shell=sh
# Runs in a guest at each boot, from cloud-init, and does what that leaves out.
# Arguments: MACHINE-ID 'NAME-SERVER...' [NIC GATEWAY]...
id=$1 servers=$2
shift 2

# Some of cloud-init's renderers cannot reach a gateway outside the subnet.
while [ $# -ge 2 ]; do
	case $2 in *:*) family=-6 ;; *) family=-4 ;; esac
	[ -n "$(ip $family route show default)" ] || ip $family route add default via "$2" dev "$1" onlink
	shift 2
done

marker=/var/lib/cloud/instance/xendeck-done
[ ! -e $marker ] || exit 0

# For an empty file, systemd has just mounted a new id over it.
if [ -s /etc/machine-id ] && ! grep -q ' /etc/machine-id ' /proc/mounts; then
	echo "$id" >/etc/machine-id
	[ ! -f /var/lib/dbus/machine-id ] || ln -sf /etc/machine-id /var/lib/dbus/machine-id
	# The journal's directory and the DHCP client's identifier come from it.
	[ ! -d /run/systemd/system ] || systemctl --no-block try-restart systemd-journald systemd-networkd
fi

# Without resolvconf, nothing takes name servers from ifupdown to resolv.conf.
if [ -n "$servers" ] && [ ! -L /etc/resolv.conf ]; then
	rest=$(grep -sE '^(search|domain|options)' /etc/resolv.conf)
	for server in $servers; do echo "nameserver $server"; done >/etc/resolv.conf
	[ -z "$rest" ] || printf '%s\n' "$rest" >>/etc/resolv.conf
	hooks=/etc/dhcp/dhclient-enter-hooks.d
	[ ! -d $hooks ] || echo 'make_resolv_conf() { :; }' >$hooks/xendeck-dns
	[ ! -f /etc/dhcpcd.conf ] || grep -q '^nohook resolv.conf' /etc/dhcpcd.conf ||
	    printf '# xendeck\nnohook resolv.conf\n' >>/etc/dhcpcd.conf
fi
: >$marker
