# shellcheck shell=bash disable=SC2154
# Fencing in the lab: ipmi_sim is each host's BMC and switches the lab's power.
#
#   bmcs_ready SETTINGS   after xendeck_ready: starts the BMCs and adds them, and
#                         the cluster's SETTINGS, to $conf
#   ha_ready SETTINGS     the same, and makes xendomains harmless
#   guard_start, guard_stop, guard_says REGEX
#   ha_done               in cleanup, instead of xendeck_done

bmc_start() { # HOST
	local dir=$tmp/bmc-$1 port=$((9000 + $(host_number "$1")))
	mkdir "$dir"
	cat >"$dir/lan.conf" <<-END
	name "$1"
	set_working_mc 0x20
	startlan 1
	  addr 10.77.0.254 $port
	  priv_limit admin
	  allowed_auths_admin md5
	  guid a123456789abcdefa123456789abcdef
	endlan
	chassis_control "$dir/chassis"
	user 2 true "fence" "labonly" admin 10 md5
	END
	printf '%s\n' 'mc_setbmc 0x20' 'mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02' \
	    'mc_enable 0x20' >"$dir/bmc.emu"
	cat >"$dir/chassis" <<-END
	#!/bin/sh
	case "\$*" in
	'get power') [ "\$($lab_dir/lab power $1 status)" = on ] && echo power:1 || echo power:0 ;;
	'set power 0') $lab_dir/lab power $1 off ;;
	'set power 1') $lab_dir/lab power $1 on >/dev/null 2>&1 ;;
	esac
	END
	chmod +x "$dir/chassis"
	nsenter --net="/run/netns/$netns" ipmi_sim -c "$dir/lan.conf" -f "$dir/bmc.emu" -s "$dir" -n >/dev/null 2>&1 &
	bmcs+=($!)
}

bmc_add() { # HOST
	local port=$((9000 + $(host_number "$1")))
	bmc_start "$1"
	sed -i "s|name = \"$1\";|& fence = ( { agent = \"fence_ipmilan\"; password_file = \"password\"; options = \
	    [ \"ip=10.77.0.254\", \"ipport=$port\", \"username=fence\", \"lanplus=1\", \"cipher=3\" ]; } );|" "$conf"
}

bmcs_ready() {
	install -m 600 /dev/stdin "$tmp/password" <<<labonly
	bmc_add alpha
	bmc_add beta
	sed -i "s|name = \"lab\";|& $1|" "$conf"
}

ha_ready() {
	# Guard does not arm while xendomains would save and restore guests.
	for h in alpha beta; do on $h 'echo XENDOMAINS_SAVE= >>/etc/default/xendomains; sync'; done
	bmcs_ready "fence_verified_only = false; $1"
}

guard_start() {
	: >"$tmp/guard.log"
	XDG_STATE_HOME=$tmp/state nsenter --net="/run/netns/$netns" "$build/xendeck" -c "$conf" guard >>"$tmp/guard.log" 2>&1 &
	guard=$!
}

guard_stop() {
	[ -z "${guard:-}" ] || { kill "$guard" && wait "$guard"; }
	guard=
}

# Waits for a new line like that.
guard_says() {
	eventually 400 grep -qE -- "$1" "$tmp/guard.log" || { cat "$tmp/guard.log"; return 1; }
	: >"$tmp/guard.log"
}

armed() { eventually 200 xd guard status; }
power_is() { says "^$2$" lab power "$1" status; }

ha_done() {
	guard_stop
	kill "${bmcs[@]}"
	for h in alpha beta; do ! host_is_on $h || kill -CONT "$(host_pid $h)"; done
	lab up alpha beta
	for h in alpha beta; do on $h 'sed -i "/^XENDOMAINS_SAVE=$/d" /etc/default/xendomains; sync'; done
	xendeck_done
}
