# shellcheck shell=bash disable=SC2034,SC2154
# The server alpha with Debian's real network tools, on a cable to this check's own
# network namespace, which is its router. Xen, udev, systemd and SSH are stand-ins.
# SUITE chooses the release.
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
if [ -z "${UPLINK_IMAGE:-}" ]; then
	# shellcheck source=tests/lib/need.sh
	. "$here/../../lib/need.sh"
	need root netns pidns mmdebstrap
	UPLINK_IMAGE=$(PACKAGES=$here/packages "$here/../image") || exit 1
	export UPLINK_IMAGE
	# shellcheck disable=SC2016
	exec unshare --net --pid --mount-proc --kill-child bash -c '"$0"; exit' "$0"
fi
# shellcheck source=tests/lib/verbs.sh
. "$here/../../lib/verbs.sh"
patience=900 mac=52:54:00:00:00:01 root=$tmp/disks/root
umask 022
mkdir "$tmp"/{bin,disks}
mount -t tmpfs none "$tmp/disks"
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { umount --lazy "$tmp/disks"; }

install /dev/stdin "$tmp/bin/on" <<END
#!/bin/sh
exec nsenter -t "\$(cat $tmp/init)" -m -n -p -u -r -w env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin UPDATE_ROOT=/xen \\
    setpriv --bounding-set -sys_module,-sys_time,-sys_boot bash -c "\$*"
END
install /dev/stdin "$tmp/bin/ssh" <<'END'
#!/bin/sh
while [ "$1" != alpha ]; do shift; done
shift
ping -c 1 -w 10 192.0.2.1 >/dev/null || { echo 'No route to host' >&2 && exit 255; }
exec on "$@"
END
PATH=$tmp/bin:$PATH

put() { install -D -m "${2:-644}" /dev/stdin "$root$1"; } # FILE [MODE]

overlay() { # FOLDER
	local layer
	layer=$(mktemp -dp "$tmp/disks")
	mkdir -p "$layer"/{upper,work} "$1"
	mount -t overlay -o "lowerdir=$UPLINK_IMAGE,upperdir=$layer/upper,workdir=$layer/work" none "$1"
}

start_router() {
	ip link add lan up address 52:54:00:00:00:fe type bridge
	ip link add idle up master lan type veth peer name idle-peer # for a carrier
	ip link set idle-peer addrgenmode none up
	ip address add 192.0.2.254/24 dev lan
	ip address add 2001:db8::fe/64 dev lan nodad
	overlay "$tmp/disks/router"
	chroot "$tmp/disks/router" dnsmasq --port 0 --no-ping --interface lan --dhcp-authoritative \
	    --dhcp-range 192.0.2.0,static --dhcp-host "$mac,id:*,192.0.2.1" --dhcp-range 2001:db8::,ra-only --ra-param lan,4,1800
}

power_off() {
	[ -s "$tmp/init" ] || return 0
	ip link delete cable
	kill -9 "$(<"$tmp/init")"
	wait "$machine" || :
	rm "$tmp/init"
}

power_on() {
	rm -f "$root/booted"
	unshare --mount --net --uts --pid --kill-child "$here/init" "$root" 2>>"$tmp/history" &
	machine=$!
	until_true 120 test -e "$root/booted" || fail 'alpha does not boot'
	pgrep -P $machine >"$tmp/init"
}

plug_in() {
	ip link add cable up master lan type veth peer name eth0 address $mac netns "$(<"$tmp/init")"
	ip neighbour flush dev lan
}

# A fresh Xen host that lacks only its bridge. Its boot runs that command.
install_server() { # ROUND COMMAND
	round=$1 start_network=$2
	power_off
	rm -f "$tmp/c.conf"
	overlay "$root" || fail 'no overlay'
	echo xen | put /xen/sys/hypervisor/type
	ln -s /boot /etc /proc /root /run /var "$root/xen"
	ln -s /sys/class "$root/xen/sys"
	put /etc/xen/xl.conf </dev/null
	echo 0123456789abcdef0123456789abcdef | put /etc/machine-id
	printf '#!/bin/sh\necho xen_version : 4.17; echo xen_commandline : dom0_mem=1G\n' | put /usr/local/bin/xl 755
	echo '#!/bin/sh' | put /usr/local/bin/udevadm 755
	put /usr/local/bin/systemd-run 755 <<-'END'
		#!/bin/sh
		while [ "$1" != sh ]; do shift; done
		setsid "$@" </dev/null >/dev/null 2>&1 &
	END
}

boot() {
	power_off
	power_on
	plug_in
	on "$start_network" >"$tmp/history" 2>&1 || fail 'the network does not start'
	answers 192.0.2.1
}

answers() { # ADDRESS...
	local address
	for address; do
		until_true 120 ping -qc 1 -W 1 "$address" >/dev/null || fail "$address does not answer: $(on ip address)"
	done
}

# shellcheck disable=SC2317
prints() { on "$1" 2>&1 | grep -qE -- "$2"; }
shows() { pause=0.5 until_true 120 prints "$@" || fail "$1 lacks $2: $(on "$1" 2>&1)"; } # COMMAND REGEX
add() { deck "$1" c host add alpha --yes "${@:2}"; }

is_bridged() {
	shows 'ip link show eth0' 'master xenbr0'
	shows 'ip link show xenbr0' $mac
	shows 'ip route show default' 'via 192.0.2.254 dev xenbr0'
	! prints 'ip address show eth0 scope global' inet || fail 'the port has an address'
	answers 192.0.2.1 "$@"
}

start_router
