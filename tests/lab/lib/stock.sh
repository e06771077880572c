# shellcheck shell=bash disable=SC2154
# The stock profile: dom0 as Debian ships it, with systemd, udev and xendomains.
#
#   stock_ready     before xendeck_ready: replaces both hosts by stock ones
#   plain_ready     in place of both, with $tmp: by Debian without Xen
#   stock_done      last in cleanup: brings the usual hosts back
#   boot_id HOST, has_rebooted HOST OLD-ID

stock_ready() {
	lab down
	export XENDECK_LAB_PROFILE=stock XENDECK_LAB_BOOT_TIMEOUT=400
	lab up --fresh alpha beta
}

# shellcheck disable=SC2034 # xd uses it
plain_ready() {
	build=$(cd "$lab_dir/../.." && cd "${B:-build}" && pwd)
	lab down
	export XENDECK_LAB_PROFILE=plain XENDECK_LAB_BOOT_TIMEOUT=400
	lab up --fresh alpha beta
	use_lab_ssh
}

# In place of the user's ~/.ssh/config, for hosts that no configuration names yet.
use_lab_ssh() {
	printf '#!/bin/sh\nexec %q -F %q "$@"\n' "$(command -v ssh)" "$state/ssh_config" | install -D /dev/stdin "$tmp/bin/ssh"
	PATH=$tmp/bin:$PATH
}

stock_done() {
	lab down
	unset XENDECK_LAB_PROFILE
	lab up --fresh alpha beta
}

boot_id() { on "$1" cat /proc/sys/kernel/random/boot_id; }

has_rebooted() {
	local id
	id=$(on "$1" 'systemctl -q is-active multi-user.target && cat /proc/sys/kernel/random/boot_id' 2>/dev/null) &&
	    [ "$id" != "$2" ]
}

# A volume group on a loop device, which is set up again at each boot.
lasting_group() { # HOST VG [SIZE]
	local_group "$@"
	on "$1" 'cat >/etc/systemd/system/group.service; systemctl -q enable group; touch /run/reboot-required' <<-END
	[Unit]
	Before=xendomains.service
	[Service]
	Type=oneshot
	ExecStart=/bin/sh -c 'losetup /dev/loop6 /var/$2.img && vgchange -ay $2'
	[Install]
	WantedBy=multi-user.target
	END
}

# Gives the host what ha enable needs: a gateway, and the units that the image masks.
# Without priority, the fence agent waits for an emulated CPU until its BMC seems dead.
stock_for_ha() { # HOST
	on "$1" 'sed -i "1s|.*|#!/usr/bin/env -S chrt --rr 1 /usr/bin/python3|" /usr/sbin/fence_ipmilan'
	on "$1" 'sed -i "s/^XENDOMAINS_SAVE=.*/XENDOMAINS_SAVE=/" /etc/default/xendomains
	    echo "  gateway 10.77.0.254" >>/etc/network/interfaces.d/xenbr0; ip route add default via 10.77.0.254
	    systemctl -q unmask corosync pacemaker; sync'
}
