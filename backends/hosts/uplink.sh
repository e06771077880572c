# shellcheck shell=sh disable=SC2154,SC2034
# The network's part of survey.sh and server.sh.

survey_bridges() {
	for link in "$root"/sys/class/net/*; do
		case ${link##*/} in
		docker* | virbr* | lx[cd]br* | br-????????????) ;;
		ovs-system) fact bridge ovs-system yes ;;
		*) [ ! -d "$link/bridge" ] || fact bridge "${link##*/}" yes ;;
		esac
	done
	[ ! -d "$trial" ] || [ -e "$trial/result" ] || fact uplink trial yes
}

# The NIC of the default route. It sets $interfaces to a file that names it.
survey_uplink() {
	nic=$({ ip -4 route show default; ip -6 route show default; } | sed -n '1s/.* dev \([^ ]*\).*/\1/p')
	[ -n "$nic" ] || return 0
	fact uplink name "$nic"
	fact uplink address "$(addresses dev "$nic" | sed -n 1p)"
	set -- "$root/sys/class/net/$nic"/upper_*
	if [ ! -e "$root/sys/class/net/$nic/device" ] || [ -e "$root/sys/class/net/$nic/wireless" ] || [ -e "$1" ]; then
		fact uplink unusual 'is not a plain Ethernet NIC'
	elif ! ifquery --state "$nic" >/dev/null 2>&1; then
		fact uplink unusual 'is not managed by ifupdown'
	elif { nft list ruleset || :; iptables-save || :; ip6tables-save; } 2>/dev/null | grep -qwF "$nic"; then
		fact uplink unusual 'is named in firewall rules, which would no longer apply'
	fi
	for file in "$root"/etc/network/interfaces "$root"/etc/network/interfaces.d/*; do
		grep -sv '^[[:space:]]*#' "$file" | grep -qwF "$nic" || continue
		fact interfaces file "$file"
		interfaces=$file
	done
}

survey_forwarding() {
	if [ -x "$hook" ] && [ -f "$sysctl" ] && grep -qsx 1 "$root/proc/sys/net/ipv4/ip_forward"; then
		fact forwarding on yes
	fi
	nic=$(setting /etc/xen/xl.conf vif.default.gatewaydev)
	[ -z "$nic" ] || fact forwarding address "$(addresses dev "$nic" 2>/dev/null | sed -n 1p)"
}
