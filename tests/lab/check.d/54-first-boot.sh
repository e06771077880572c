# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: the first boot into Xen fails on two plain servers, and then works.
# alpha has its address on a bond, and beta boots by UEFI.
cleanup() {
	unset XENDECK_LAB_BOND XENDECK_LAB_UEFI XENDECK_LAB_SSH_WAIT
	stock_done
	rm -rf "$tmp"
}

add() { xd host add root@alpha beta --pool vg0 --disk /dev/vdb --no-agent --yes; }
has_panicked() { grep -aq 'Manual reset required' "$state/hosts/$1/console.log"; }
is_stuck() { has_panicked "$1" || [ -e "$tmp/ended" ]; }

recovers() {
	eventually 2400 is_stuck "$1"
	check "$1's Xen panics" has_panicked "$1"
	lab power "$1" off
	lab power "$1" on
	host_wait "$1"
	check "a power cycle brings $1 back without Xen" eventually 120 on "$1" test ! -e /sys/hypervisor/type
	on "$1" "sed -i 's/$fatal//' /etc/default/grub /boot/grub/grub.cfg"
}

reboots() {
	local boot
	ssh_forget "$1"
	boot=$(boot_id "$1")
	on "$1" reboot
	ssh_forget "$1"
	check "$1 is reachable after a further reboot" eventually 900 has_rebooted "$1" "$boot"
	check "$1 runs Xen" says dom0_mem=512M on "$1" xl info
}

side_by_side() {
	"$1" alpha &
	"$1" beta
	wait
}

export XENDECK_LAB_BOND=alpha XENDECK_LAB_UEFI=beta XENDECK_LAB_SSH_WAIT=60
tmp=$(mktemp -d)
conf=$tmp/xendeck.conf fatal='iommu=force noreboot'
plain_ready
for h in alpha beta; do
	eventually 120 on $h "echo 'GRUB_CMDLINE_XEN=\"$fatal\"' >>/etc/default/grub
	    echo 'deb cdrom:[Debian]/ stable main' >>/etc/apt/sources.list"
done

{ add >"$tmp/out" 2>&1; touch "$tmp/ended"; } &
side_by_side recovers
check "host add reports the failure" says 'booted without Xen' cat "$tmp/out"
check "the same command finishes the work" ends 0 'Added 2 hosts' add

side_by_side reboots
check "beta has booted by UEFI" on beta test -d /sys/firmware/efi
check "alpha's bridge has the address" says 10.77.0.1/ on alpha ip address show xenbr0
check "and the bond as its port" on alpha test -e /sys/class/net/xenbr0/brif/bond0
monitor alpha 'set_link lan off' >/dev/null
check "alpha answers without its first cable" eventually 120 says enp0s5 on alpha cat /sys/class/net/bond0/bonding/active_slave
check "a third run changes nothing" ends 0 'Nothing to do' add
