# shellcheck shell=bash disable=SC2154
# Xen's hotplug script SCRIPT-filtered: it filters a guest's NIC, and then runs SCRIPT.
# The NIC is down until SCRIPT brings it up, so any failure leaves it without a link.
# As SCRIPT-trunk, it only runs SCRIPT.
# libxl calls this for the PV device, and again for an HVM guest's tap device.
# "check" tries the filter on the loopback device, in a network namespace.
PATH=$PATH:/usr/sbin:/sbin:/usr/bin:/bin
script=${0%-*}
[[ $0 != *-trunk ]] || exec "$script" "$@"

# The filters are classic BPF, which needs no compiler: the number of instructions, then
# each as CODE JUMP-IF-TRUE JUMP-IF-FALSE VALUE. See Linux's networking/filter.rst.
load_byte=48 load_half=40 load_word=32 if_equal=21 if_bits=69 give=6
mark=$((0xfffff000 + 20)) tag=$((0xfffff000 + 44)) has_tag=$((0xfffff000 + 48))
pass=$((0xffffffff)) drop=2
# The device group and the packet mark of the rules that filtersetup.sh writes.
ours=30820

# Linux holds a frame's outer tag beside it. A tag of 0 carries only a priority.
untagged=(
	"$load_word 0 0 $has_tag"
	"$if_equal 2 0 0"
	"$load_word 0 0 $tag"
	"$if_bits 5 0 4095"
	"$load_half 0 0 12"
	"$if_equal 3 0 $((0x8100))"
	"$if_equal 2 0 $((0x88a8))"
	"$if_equal 1 0 $((0x9100))"
	"$give 0 0 $pass"
	"$give 0 0 $drop"
)

# ARP, DHCP's answers, and whatever the rules have marked. If a firewall flushes the
# rules, the guest is thus cut off, and not let loose.
marked=(
	"$load_word 0 0 $mark"
	"$if_equal 7 0 $ours"
	"$load_half 0 0 12"
	"$if_equal 5 0 $((0x0806))"
	"$if_equal 0 5 $((0x0800))"
	"$load_byte 0 0 23"
	"$if_equal 0 3 17"
	"$load_half 0 0 36"
	"$if_equal 0 1 68"
	"$give 0 0 $pass"
	"$give 0 0 $drop"
)

attach() { # DEVICE ingress|egress INSTRUCTION...
	local IFS=,
	tc filter replace dev "$1" "$2" pref 1 handle 1 bpf da bytecode "$(($# - 2)),${*:3}"
}

filter() { # DEVICE
	tc qdisc replace dev "$1" clsact && attach "$1" ingress "${untagged[@]}" || return
	case $script in
	*/vif-nat | */vif-route)
		attach "$1" egress "${marked[@]}" && ip link set dev "$1" group $ours &&
		    nft -f "${0%/*}/xendeck-filter.nft"
		;;
	*) attach "$1" egress "${untagged[@]}" ;;
	esac
}

case $1 in
check) filter lo; exit ;;
online) why=$(filter "$vif" 2>&1) ;;
add) why=$(filter "$INTERFACE" 2>&1) ;;
esac || {
	why="cannot filter the NIC: ${why%%$'\n'*}"
	echo "$why" >&2
	xenstore-write "$XENBUS_PATH/hotplug-error" "$why" "$XENBUS_PATH/hotplug-status" error
	exit 1
}
exec "$script" "$@"
