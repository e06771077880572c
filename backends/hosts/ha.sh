# shellcheck shell=sh disable=SC2154
# The operations of server.sh on Corosync, Pacemaker and xendeck itself.

# Prints ours, foreign, or nothing. Debian starts a cluster of one node at
# installation, which is nobody's while it has no resource.
stack_owner() {
	conf=$root/etc/corosync/corosync.conf
	# shellcheck disable=SC2016
	if grep -qsx '# Written by xendeck ha enable.' "$conf"; then
		echo ours
	elif grep -qs '<primitive ' "$root/var/lib/pacemaker/cib/cib.xml"; then
		echo foreign
	elif [ -e "$conf" ] && ! dpkg-query -W -f '${Conffiles}\n' corosync | grep -qF "corosync.conf $(md5sum <"$conf" | cut -c 1-32)"; then
		echo foreign
	fi
}

ha_resolve() { { getent ahostsv4 "$1" || getent ahostsv6 "$1"; } | sed -n '1s/ .*//p'; } # NAME

survey_links() { # PEER-ADDRESS
	peer=$(ha_resolve "$1")
	own=$(ip -o route get "$peer" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')
	fact link address "$own"
	! ip -o address show dynamic | grep -qF " $own/" || fact link dynamic yes
	ip -o -4 route show proto kernel scope link | sed -n "/linkdown/d; s/^\([^ ]*\) .* src \([^ ]*\).*/network$tab\1$tab\2/p"
	gateway=$({ ip -4 route show default; ip -6 route show default; } | sed -n '1s/.* via \([^ ]*\).*/\1/p')
	[ -z "$gateway" ] || ! ping -c 1 -w 5 "$gateway" >/dev/null 2>&1 || fact link gateway "$gateway"
}

listed_nodes() { awk '$1 == "nodelist" { inside = 1 } inside && $1 == "name:" { print $2 }' "$root/etc/corosync/corosync.conf"; }

# Whether its program or its set-up is from before 0.5.0, as in share/debian/xendeck.preinst.
is_too_old() {
	case $(timeout 60 xendeck --version 2>/dev/null) in 'xendeck 0.'[0-4].*) return 0 ;; esac
	grep -qsx '[1-3]' "$root/etc/xendeck/ha/.revision" || grep -qs 'ha-node fence ' "$root/usr/sbin/fence_xendeck"
}

survey_node() {
	listed_nodes | sed "s/.*/node$tab&${tab}yes/"
	fact stack key "$(sha256sum <"$root/etc/corosync/authkey")"
	fact stack revision "$(cat "$root/etc/xendeck/ha/.revision" 2>/dev/null)"
	! is_too_old || fact stack too_old yes
	! systemctl -q is-active pacemaker || fact stack running yes
	fact stack last_id "$(timeout 60 crm_node -l 2>/dev/null | sort -n | sed -n '$s/ .*//p')"
	! timeout 60 corosync-quorumtool -s >/dev/null 2>&1 || fact stack quorate yes
}

ha_survey() { # PEER-ADDRESS
	[ -w "$root/etc" ] || die 'the login is not root, and sudo does not make it so'
	survey_machine
	survey_links "$1"
	fact stack owner "$(stack_owner)"
	[ "$(stack_owner)" != ours ] || survey_node
	survey_mirrors
	! systemctl -q is-enabled xendeck-guard 2>/dev/null || fact stack guard yes
	[ ! -e "$root/etc/xendeck/ha/.history" ] || fact stack versions "$(wc -l <"$root/etc/xendeck/ha/.history")"
	echo surveyed
	[ "$(stack_owner)" != ours ] || cat "$root/etc/corosync/corosync.conf"
}

ha_put() { # PATH MODE, with input
	mkdir -p "$root${1%/*}"
	(umask 077 && replace "$root$1" cat)
	chmod "$2" "$root$1"
}

ha_remove_programs() { rm -f "$root/usr/local/bin/xendeck" "$root/usr/local/bin/xendeck-watch"; }

ha_name() { # HOST
	echo "$1" | ha_put /etc/xendeck/ha/.host 600
	chmod 700 "$root/etc/xendeck/ha"
}

ha_uuid() { cat "$root/sys/class/dmi/id/product_uuid"; }

# The kernel's IPMI driver reaches only this machine's BMC.
ha_bmc_address() { [ ! -e "$root/dev/ipmi0" ] || timeout 30 ipmitool lan print | sed -n 's/^IP Address  *: //p'; }

ha_boot_id() { cat "$root/proc/sys/kernel/random/boot_id"; }
ha_uptime() { cut -d . -f 1 "$root/proc/uptime"; }
ha_tested() { xendeck ha-node tested "$1" "$2"; } # PEER open|right|wrong|stuck
ha_unverified() { xendeck ha-node unverified; }

pin_mark='# xendeck ha enable'
unpinned() { marked_text "$root/etc/hosts" "$pin_mark"; }

old_pins() { grep -sF " $1 $pin_mark" "$root/etc/hosts"; } # NAME

# NAME. The canonical name comes first, as reverse lookups return that one.
new_pins() {
	timeout 30 getent -s dns ahosts "$1" | awk -v name="$1" -v mark="$pin_mark" '
	    $3 != "" && $3 != name { canonical = $3 " " }
	    $2 == "STREAM" { print $1, canonical name, mark }' | grep .
}

# keep|renew NAME: its lines for /etc/hosts, unless the administrator has one.
pins_of() {
	! unpinned | sed 's/#.*//' | tr -s '[:blank:]' '\n' | grep -qixF "$2" || return 0
	{ [ "$1" = keep ] && old_pins "$2"; } || new_pins "$2" || old_pins "$2" || :
}

with_pins() { # LINES
	unpinned
	[ -z "$1" ] || printf '%s\n' "$1"
}

ha_pin() { # keep|renew NAME...
	mode=$1
	shift
	pins=$(for name; do pins_of "$mode" "$name"; done | sort -u)
	[ "$pins" = "$(grep -s " $pin_mark\$" "$root/etc/hosts")" ] || replace "$root/etc/hosts" with_pins "$pins"
}

# NAME... Prints the first one for which DNS has none of the pinned addresses.
ha_moved_name() {
	for name; do
		old=$(old_pins "$name" | cut -d ' ' -f 1)
		[ -n "$old" ] || continue
		new=$(new_pins "$name") || return 0
		printf '%s\n' "$new" | cut -d ' ' -f 1 | grep -qxF "$old" || { echo "$name" && return 0; }
	done
}

ha_key() { base64 "$root/etc/corosync/authkey"; }
ha_new_key() { head -c 256 /dev/urandom | base64; }
ha_set_nodes() { printf %s "$1" | ha_put /etc/corosync/corosync.conf 644; } # COROSYNC.CONF
ha_stop() { systemctl disable --now pacemaker corosync; }

# COROSYNC.CONF new|listed, with the key as input. It starts only Corosync. A
# listed node keeps what it has.
ha_join() {
	key=$(cat)
	case "$(stack_owner) $2" in
	'ours listed') ;;
	foreign*) die 'it belongs to another Corosync cluster' ;;
	*)
		ha_stop
		rm -f "$root"/var/lib/pacemaker/cib/* "$root/etc/xendeck/ha/.revision"
		printf '%s\n' "$key" | base64 -d | ha_put /etc/corosync/authkey 400
		ha_set_nodes "$1"
		;;
	esac
	# Debian enables sbd at installation, and Pacemaker then needs it to start.
	! systemctl -q is-enabled sbd 2>/dev/null || systemctl disable sbd
	systemctl unmask corosync pacemaker
	systemctl daemon-reload
	systemctl start corosync
}

# A plain sync would wait for a hung share.
ha_sync() { sync -f /etc /usr /var; }

ha_start() {
	systemctl enable --now xendeck-ha-reserve corosync pacemaker
	ha_sync
}

has_loaded_nodes() {
	[ "$(timeout 60 corosync-cmapctl nodelist.node. | sed -n 's/.*\.name (str) = //p' | sort)" = "$(listed_nodes | sort)" ]
}

running_ms() { timeout 60 corosync-cmapctl -g "runtime.config.totem.$1" | sed -n 's/.* = //p'; } # TIMEOUT

# Its default is longer than the token.
has_loaded_consensus() {
	listed=$(sed -n 's/^[[:blank:]]*consensus:[[:blank:]]*\([1-9][0-9]*\).*/\1/p' "$root/etc/corosync/corosync.conf" | tail -n 1)
	if [ -n "$listed" ]; then
		[ "$(running_ms consensus)" = "$listed" ]
	else
		[ "$(running_ms consensus)" -gt "$(running_ms token)" ] 2>/dev/null
	fi
}

ha_reload() {
	{ has_loaded_nodes && has_loaded_consensus; } || timeout 60 corosync-cfgtool -R >&2
	has_loaded_consensus || die 'Corosync has not taken the new consensus timeout; see journalctl -u corosync'
	has_loaded_nodes || die 'Corosync has not taken the new list of hosts; see journalctl -u corosync'
}

ha_members() { timeout 60 corosync-quorumtool -s | sed -n 's/^Nodes: *//p'; }

# HOST. See prune_nodes.sh for the list.
ha_forget_node() {
	grep -qsxF "$1" "$root/etc/xendeck/ha/.removed" || (umask 077 && echo "$1" >>"$root/etc/xendeck/ha/.removed")
	timeout 60 crm_node --force --remove "$1"
	nodes=$(timeout 60 cibadmin -Q -o nodes)
	case $nodes in *" uname=\"$1\""*) die "Pacemaker still lists $1" ;; esac
}

ha_joined() { timeout 60 cibadmin -Q -o status | grep -c '<node_state .* join="member"' || :; }
ha_configure() { cibadmin --modify --allow-create -o configuration --xml-text "$1"; }

# XPATH. Prints the ID of the first match; status 105 means that there is none.
ha_drift() {
	found=$(timeout 60 cibadmin -Q --xpath "$1" 2>/dev/null) || [ $? = 105 ] || die 'cibadmin cannot read the CIB'
	printf '%s\n' "$found" | sed -n '/ id="/ { s/.* id="\([^"]*\)".*/\1/p; q; }'
}

ha_delete_drift() { timeout 60 cibadmin --delete-all --force --xpath "$1"; } # XPATH

# NODE. What lasts until its reboot belongs to Pacemaker's daemons, and not to the CIB.
ha_wake() {
	for name in standby maintenance; do
		timeout 60 crm_attribute --node "$1" --name $name --lifetime reboot --delete
	done
	for resource in xd-.power xd-.guard; do
		timeout 120 crm_resource --cleanup --resource=$resource --node="$1"
	done
}

ha_agent_token() { timeout 60 cibadmin -Q -o resources | sed -n 's/.* name="token" value="\([0-9]*\)ms".*/\1/p'; }
ha_locate() { timeout 60 crm_resource --resource=xd-.guard --locate -Q; }

# HOST...: prints the other hosts whose keys root still accepts, one per line.
ha_former_peers() {
	[ ! -e "$keys/authorized_keys" ] || known=" $* " awk 'sub(/.* xendeck-peer=/, "") && !/ / &&
	    !index(ENVIRON["known"], " " $0 " ") && !seen[$0]++' "$keys/authorized_keys"
}

# Prints the gateway that the fence agent pings, if the host has only others now.
ha_old_gateway() {
	old=$(timeout 20 cibadmin -Q -o resources | sed -n 's/.* name="gateway" value="\([0-9a-f.:]*\)".*/\1/p')
	case $(ip -4 route show default && ip -6 route show default) in
	*" via $old "*) ;;
	*' via '*) echo "$old" ;;
	esac
}

# The operations of backends/ha/mixed_versions.c, down to ha_unpause.
cib_folder=/var/lib/pacemaker/cib

ha_feature_set() { timeout 60 cibadmin -Q --no-children | sed -n 's/.*<cib.* crm_feature_set="\([0-9.]*\)".*/\1/p'; }

# FEATURE-SET. Prints "yes" if this host's is lower, and it could lead the others.
# A Pacemaker that is turned away restarts, and takes Corosync with it.
ha_is_kept_out() {
	own=$(pacemakerd --features | sed -n 's/.*Supporting v\([0-9.]*\):.*/\1/p')
	[ -n "$own" ] && dpkg --compare-versions "$own" lt "$1" && grep -qsF '"xd-.guard"' "$root$cib_folder/cib.xml" || return 0
	for _ in $(seq 60); do
		if systemctl -q is-active pacemaker && [ "$(ha_members)" -gt 1 ] 2>/dev/null; then
			echo yes
			return
		fi
		sleep 0.5
	done
}

# The timer starts it again if the caller is killed.
ha_pause() {
	systemd-run --quiet --collect --unit=xendeck-ha-unpause --on-active=5min systemctl start pacemaker
	systemctl stop pacemaker
}

ha_joined_cib() {
	[ "$(ha_joined)" -gt 0 ] || die 'its Pacemaker has not taken the lead'
	timeout 60 cibadmin -Q
}

# With input. Pacemaker takes a file without a signature.
ha_put_cib() {
	cib=$(cat)
	case $cib in '<cib '*'"xd-.guard"'*'</cib>') ;; *) die 'the CIB of the peer is incomplete' ;; esac
	printf '%s\n' "$cib" | install -o hacluster -g haclient -m 600 /dev/stdin "$root$cib_folder/cib.new"
	sync "$root$cib_folder/cib.new"
	rm -f "$root$cib_folder/cib.xml.sig"
	mv "$root$cib_folder/cib.new" "$root$cib_folder/cib.xml"
}

ha_unpause() {
	systemctl start pacemaker
	systemctl stop xendeck-ha-unpause.timer
}

# The operations of backends/ha/stalled_fence.c, down to ha_end_fencer.
ha_awaits_fence() { # NODE
	timeout 60 stonith_admin --history '*' --verbose --output-as=xml | grep -F " origin=\"$1\"" | grep -qF ' status="pending"' || return 0
	echo yes
}

# Its only children are fence agents.
ha_fencer() {
	fencer=$(pidof -s pacemaker-fenced) || die "Pacemaker's fencer does not run"
	if grep -qsx "PPid:.$fencer" /proc/[0-9]*/status; then echo busy; else echo idle; fi
}

# pacemakerd starts it again, but with PCMK_fail_fast it would reboot the host.
ha_end_fencer() {
	fencer=$(pidof -s pacemaker-fenced) || die "Pacemaker's fencer does not run"
	! grep -qziE '^(PCMK|HA)_fail_fast=(y|t|on|1)' "/proc/$fencer/environ" || die 'PCMK_fail_fast is set'
	kill "$fencer"
	echo ended
}

# Prints "old" if guard runs here, from another file than the installed one.
ha_guard_program() {
	running=/proc/$(systemctl show -P MainPID xendeck-ha-guard)/exe
	[ ! -e "$running" ] || cmp -s "$running" "$(command -v xendeck)" || echo old
}

ha_finish() { # REVISION
	systemctl enable --no-reload xendeck-ha-watch
	systemctl restart xendeck-ha-watch xendeck-ha-reserve
	ha_put /etc/xendeck/ha/.preferred 600 </dev/null
	echo "$1" | ha_put /etc/xendeck/ha/.revision 600
	ha_sync
}

# It leaves the settings alone, as guard would copy a change to all hosts.
ha_retire() {
	[ "$(stack_owner)" != foreign ] || die 'it belongs to another Corosync cluster'
	units=$root/etc/systemd/system
	if [ "$(stack_owner)" = ours ]; then
		systemctl disable --now xendeck-ha-watch pacemaker corosync
		systemctl stop xendeck-ha-guard
		# The rules of detour.sh.
		for family in -4 -6; do
			while ip $family rule show | grep -qw 'lookup 5405'; do ip $family rule del table 5405; done
		done
		! systemctl -q is-active pacemaker corosync xendeck-ha-guard || die 'Pacemaker, Corosync or guard did not stop'
		rm -f "$root"/var/lib/pacemaker/cib/* "$root/etc/corosync/corosync.conf" "$root/etc/corosync/authkey"
	fi
	[ ! -e "$units/xendeck-ha-reserve.service" ] || systemctl disable --now xendeck-ha-reserve
	for folder in '' /var /var/lib /var/lib/xendeck /var/log; do rm -rf "$root$folder/.xendeck-reserve"; done
	rm -f "$units"/xendeck-ha-*.service "$units"/*.service.d/xendeck-ha.conf \
	    "$root/etc/xendeck/ha/.revision" "$root/etc/xendeck/ha/.removed" "$root/run/xendeck-ready" \
	    "$root/usr/sbin/fence_xendeck" "$root/usr/lib/ocf/resource.d/xendeck/guard" "$root$handler" \
	    "$root/usr/local/sbin/xendeck-no-data"
	ha_pin renew
	systemctl daemon-reload
}

ha_leave() {
	ha_retire
	[ ! -e "$root/etc/xendeck/ha/xendeck.conf" ] || xendeck ha-node release
	ha_sync
}

# After ha_retire. The folder goes at once, so that guard copies no part of it.
ha_erase() {
	[ -e "$root/etc/xendeck/ha" ] || [ -e "$root/etc/xendeck/ha.removed" ] || return 0
	[ "$(stack_owner)" != ours ] || die 'it is still a member of an HA cluster'
	rm -rf "$root/etc/xendeck/ha.removed"
	[ ! -e "$root/etc/xendeck/ha" ] || mv "$root/etc/xendeck/ha" "$root/etc/xendeck/ha.removed"
	rm -rf "$root/etc/xendeck/ha.removed" "$root/var/lib/xendeck/journal.db-ha-rank"
}

ha_purge() {
	ha_erase
	for list in "$keys/known_hosts" "$keys/authorized_keys"; do
		[ ! -e "$list" ] || replace "$list" sed '/ xendeck-peer=[^ ]*$/d' "$list"
	done
}

# The state of what ha_take_over has begun, such as "active" or "inactive".
ha_take_over_state() { systemctl show -P ActiveState xendeck-update; }

# update|remove|verify WORD...: what this host runs once it has guard. A guest's
# processes must outlive the unit.
ha_take_over() {
	systemd-run --quiet --collect --unit=xendeck-update -p User=root -p KillMode=process env xendeck ha-node "$@"
	systemctl -q is-active xendeck-update || die 'it did not begin; see journalctl -u xendeck-update there'
}
