# shellcheck shell=sh
# TEXT NEEDED [STAMP ALLOWED NAMES]: installs vif_filter.sh under each name that works on this
# host, and fails if NEEDED is none of them. With NAMES, it also writes the rules for routed and
# NAT guests. Each word of NAMES is an address or a name that those must not reach, @HOST=ADDRESS,
# or @HOST for a host that was not asked. ALLOWED has the ranges whose guests may reach them.
# Tests set FILTER_ROOT.
set -eu
umask 022
PATH=$PATH:/usr/sbin:/sbin
folder=${FILTER_ROOT:-}/etc/xen/scripts
text=$1 needed=${FILTER_ROOT:-}$2 stamp=${FILTER_ROOT:-}${3:-} allowed=${4:-} names=${5:-}
script=$folder/xendeck-filter rules=$folder/xendeck-filter.nft draft=$folder/.xendeck.$$
trap 'rm -f "$draft"' EXIT

runs_xen() { [ -e "${FILTER_ROOT:-}/proc/xen/privcmd" ]; }
commit() { sync "$draft" && mv -f "$draft" "$1"; }
link() { # SUFFIX SCRIPT...
	suffix=$1
	shift
	for name; do [ -L "$folder/$name-$suffix" ] || ln -sf xendeck-filter "$folder/$name-$suffix" || [ -L "$folder/$name-$suffix" ]; done
}

resolve() { # NAME
	case $1 in
	@*) ;;
	*[!0-9.]*) timeout 10 getent ahostsv4 "$1" | cut -d ' ' -f 1 ;;
	*) echo "$1" ;;
	esac
}

# Prints "ADDRESS NAME". A name that gives no address now keeps its earlier ones.
elements() {
	for name; do
		case $name in *=*) found=${name#*=} name=${name%%=*} ;; *) found=$(resolve "$name") ;; esac
		[ -n "$found" ] || [ ! -e "$rules" ] || found=$(awk -v name="$name" '$2 == "element" && $NF == name { print $7 }' "$rules")
		for address in $found; do echo "$address $name"; done
	done | grep -E '^([0-9]{1,3}\.){3}[0-9]{1,3} ' | sort -u
}

# vif_filter.sh puts the guests' devices into the group. nft loads a file in one transaction.
# NFS and iSCSI servers admit a host by its address, which a NAT guest borrows.
print_rules() {
	cat <<END
# Written by xendeck, for the NICs with vif-nat-filtered and vif-route-filtered.
include "/run/xendeck-transit*.nft"
table inet xendeck_filter
delete table inet xendeck_filter
table inet xendeck_filter {
set kept_apart { type ipv4_addr; }
chain arriving { type filter hook prerouting priority -300;
  iifgroup != 30820 accept; meta nfproto ipv6 drop
  ip saddr 0.0.0.0 udp dport 67 accept; fib saddr . iif oif missing drop; }
chain allowed { }
chain to_host { type filter hook input priority 0; iifgroup 30820 jump restricted; }
chain to_others { type filter hook forward priority 0; iifgroup 30820 ip daddr @kept_apart jump restricted; }
chain restricted { ct state established,related accept; jump allowed; udp dport { 53, 67 } accept; tcp dport 53 accept; drop; }
chain leaving { type filter hook postrouting priority 1000; oifgroup 30820 meta mark set 30820
  iifgroup 30820 ct status snat meta l4proto { tcp, udp } th dport { 2049, 3260 } jump restricted; }
}
END
	for range in $allowed; do echo "add rule inet xendeck_filter allowed ct original ip saddr $range accept"; done
	elements "$@" | awk '{ print "add element inet xendeck_filter kept_apart { " $1 " } # " $2 }'
}

# Debian's firewall flushes all rules whenever it is started or reloaded.
follow_firewall() {
	unit=${FILTER_ROOT:-}/etc/systemd/system/nftables.service.d/xendeck.conf
	[ -d "${FILTER_ROOT:-}/run/systemd/system" ] && [ ! -e "$unit" ] || return 0
	mkdir -p "${unit%/*}"
	load="-$(command -v nft) -f $rules"
	printf '%s\n' '# Written by xendeck.' '[Service]' "ExecStartPost=$load" "ExecReload=$load" >"$draft"
	commit "$unit"
	systemctl daemon-reload
}

print_script() { printf '%s\n' '#!/bin/bash' '# Written by xendeck.' "$text"; }

if ! print_script | cmp -s - "$script"; then
	mkdir -p "$folder"
	print_script >"$draft"
	chmod 755 "$draft"
	commit "$script"
fi
link trunk vif-bridge vif-openvswitch vif-xendeck-vlan
if runs_xen && ! why=$(unshare --net "$script" check 2>&1); then
	why="it needs tc from the package iproute2, and the kernel's modules sch_ingress and cls_bpf ($why). A trunk needs no filter; see xendeck help nic trunk"
else
	link filtered vif-bridge vif-openvswitch vif-xendeck-vlan
	why='it needs the package nftables; run xendeck host add for it, with --forwarding'
	if [ -n "$names" ] && { ! runs_xen || command -v nft >/dev/null; }; then
		# shellcheck disable=SC2086 # it is words
		(set -f && print_rules $names) >"$draft"
		! runs_xen || nft -f "$draft"
		commit "$rules"
		! runs_xen || follow_firewall
		link filtered vif-nat vif-route
		rm -f "$folder"/xendeck-filter.*.stamp
		: >"$stamp"
	fi
fi
sync "$folder"
[ -x "$needed" ] || { echo "the host cannot filter NICs: $why" >&2 && exit 1; }
