# shellcheck shell=sh disable=SC2154,SC2034
# The network's part of survey.sh and server.sh.

# DEVICE: it and all that it is built on.
layers() {
	echo "$1"
	for lower in "$root/sys/class/net/$1"/lower_*; do
		[ ! -e "$lower" ] || layers "${lower##*/lower_}"
	done
}

link_value() { cat "$root/sys/class/net/$1/$2" 2>/dev/null || :; } # DEVICE FILE
link_kind() { link_value "$1" uevent | sed -n 's/^DEVTYPE=//p'; }
default_nic() { { ip -4 route show default; ip -6 route show default; } | sed -n '1s/.* dev \([^ ]*\).*/\1/p'; }

is_wired() { # BRIDGE
	for layer in $(layers "$1"); do
		case $layer in vif*) continue ;; esac
		[ ! -e "$root/sys/class/net/$layer/device" ] || [ "$(link_value "$layer" carrier)" != 1 ] || return 0
	done
	return 1
}

# BRIDGE: see core/hosts/uplink.h.
bridge_reach() {
	if layers "$(default_nic)" | grep -qxF "$1"; then
		echo uplink
	elif ! is_wired "$1"; then
		echo isolated
	elif [ -z "$(addresses dev "$1")" ]; then
		echo guests
	else
		echo other
	fi
}

survey_bridges() {
	for link in "$root"/sys/class/net/*; do
		case ${link##*/} in
		xdbr* | docker* | virbr* | lx[cd]br* | br-????????????) ;;
		ovs-system) fact bridge ovs-system guests ;;
		*) [ ! -d "$link/bridge" ] || fact bridge "${link##*/}" "$(bridge_reach "${link##*/}")" ;;
		esac
	done
	fact setting vif.default.bridge "$(setting /etc/xen/xl.conf vif.default.bridge)"
	[ ! -d "$trial" ] || [ -e "$trial/result" ] || fact uplink trial yes
}

# Prints why the NIC cannot be a bridge's port, if so.
why_no_port() {
	link=$root/sys/class/net/$nic
	for upper in "$link"/upper_*; do
		[ ! -e "$upper" ] || [ "$(link_kind "${upper##*/upper_}")" = vlan ] || echo "is used by ${upper##*/upper_}"
	done
	if [ -d "$link/bridge" ]; then
		echo 'is a bridge already'
	elif [ -e "$link/wireless" ] || link_value "$nic" type | grep -qvx 1; then
		echo 'is not wired Ethernet'
	elif [ ! -e "$link/device" ] && [ ! -d "$link/bonding" ] && ! ip -d link show dev "$nic" | grep -qE '^ +(vlan|veth) '; then
		echo 'is not a NIC, a bond or a VLAN'
	fi
}

survey_generated() { # FILE...
	for file; do
		if [ ! -f "$file" ]; then
			continue
		elif [ "${file#*cloud-init}" != "$file" ] || grep -q '^#.*cloud-init' "$file"; then
			[ -e "$root/etc/cloud/cloud-init.disabled" ] ||
			    grep -qsE '^[^#]*config: *"?disabled' "$root"/etc/cloud/cloud.cfg.d/*.cfg ||
			    fact generated cloud-init "${file#"$root"}"
		elif grep -qiE '^#.*(generated|do not edit|ansible managed|managed by)' "$file"; then
			fact generated other "${file#"$root"}"
		fi
	done
}

# It sets $interfaces to a file with the NIC's stanzas.
survey_ifupdown() {
	fact uplink manager ifupdown
	# ifenslave deletes any bond, but creates only one with these options.
	[ "$kind" != bond ] || ifquery "$nic" | grep -qE '^(bond.mode|bond.slaves|slaves):|type bond' ||
	    fact uplink unusual 'is a bond that ifup cannot create; add bond-mode to its stanza'
	for file in "$root"/etc/network/interfaces "$root"/etc/network/interfaces.d/* "$root"/etc/network/if-*.d/* \
	    "$root"/etc/sysctl.conf "$root"/etc/sysctl.d/*.conf "$root"/etc/dhcpcd.conf "$root"/etc/dhcp/dhclient.conf; do
		if grep -qsE "^\s*((iface|mapping)\s+$nic(:|\s|\$)|auto\s(.*\s)?$nic:)" "$file"; then
			fact interfaces file "$file"
			survey_generated "$file"
			interfaces=$file
		elif grep -sv '^[[:space:]]*#' "$file" | grep -qwF "$nic"; then
			fact uplink named "${file#"$root"}"
		fi
	done
}

survey_netplan() { # ID
	fact uplink manager netplan
	fact uplink profile "$1"
	survey_generated "$root"/etc/netplan/*.yaml
}

survey_manager() {
	if ifquery --state "$nic" >/dev/null 2>&1; then
		survey_ifupdown
		return
	fi
	profile=$(setting "/run/systemd/netif/links/$(link_value "$nic" ifindex)" NETWORK_FILE)
	if [ -z "$profile" ]; then
		active=$(timeout 20 nmcli -g DEVICE,UUID,FILENAME connection show --active 2>/dev/null | sed -n "s/^$nic://p")
		profile=${active#*:}
	fi
	case $profile in
	/run/*netplan-*)
		profile=${profile#*netplan-}
		survey_netplan "${profile%.*}"
		;;
	*.network)
		fact uplink manager systemd-networkd
		fact uplink profile "$profile"
		;;
	?*)
		fact uplink manager NetworkManager
		fact uplink profile "${active%%:*}"
		survey_generated "$root$profile"
		;;
	'')
		! ifquery "$nic" >/dev/null 2>&1 ||
		    fact uplink unusual 'has a stanza that ifup did not complete; see journalctl -b -g ifup'
		;;
	esac
}

# The first rules for each interface's name or pattern, and the forward policy.
survey_firewall() {
	{ nft list ruleset || :; iptables-save || :; ip6tables-save | grep -v '^:' || :; } 2>/dev/null | awk -v nic="$nic" '
	    $1 == "table" { family = $2 }
	    /^:FORWARD DROP/ || (/hook forward.*policy drop/ && family ~ /^(ip|inet)$/) { print "forwarding\tpolicy\tdrop" }
	    {
		$1 = $1
		for (i = 1; i <= NF; i++) {
			name = $i
			gsub(/[",;]/, "", name)
			if ((name == nic || $i ~ /^".*"/ || $(i - 1) ~ /^-[io]$/) && length(name) < 16 && seen[name]++ < 5)
				print "firewall\t" name "\t" substr($0, 1, 120)
		}
	    }'
}

survey_uplink() {
	nic=$(default_nic)
	[ -n "$nic" ] || return 0
	kind=$(link_kind "$nic")
	fact uplink name "$nic"
	fact uplink kind "${kind:-ethernet}"
	fact uplink address "$(addresses dev "$nic" | sed -n 1p)"
	fact uplink mac "$(link_value "$nic" address)"
	fact uplink mtu "$(link_value "$nic" mtu)"
	fact uplink unusual "$(why_no_port | sed -n 1p)"
	survey_manager
	survey_firewall
}

survey_forwarding() {
	if [ -x "$hook" ] && grep -q ip_forward "$hook"; then
		fact forwarding on yes
	fi
	[ ! -e "$sysctl" ] || fact forwarding open yes
	nic=$(setting /etc/xen/xl.conf vif.default.gatewaydev)
	[ -z "$nic" ] || fact forwarding address "$(addresses dev "$nic" 2>/dev/null | sed -n 1p)"
}
