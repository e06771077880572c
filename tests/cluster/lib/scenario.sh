# shellcheck shell=bash disable=SC2034,SC2154
# The words of a scenario: results, questions about the cluster, and set-up steps.

# shellcheck source=tests/cluster/lib/power.sh
. "$rig/lib/power.sh"
# shellcheck source=tests/cluster/lib/install.sh
. "$rig/lib/install.sh"

hosts=()

# --- Results ---

# The scenario goes on, and the supervisor fails it at the end.
fail() { say "FAIL: $*" | tee -a "$R/failures"; }
# For a broken safety rule.
unsafe() { fail "UNSAFE: $*"; }

# For a step without which the rest would mean nothing.
must() { # COMMAND...
	"$@" && return
	fail "cannot continue after: $*"
	exit 2
}

finish() {
	[ ! -s "$R/failures" ] || exit 1
	show
	exit 0
}

show() {
	local host state vms
	for host in "${hosts[@]}"; do
		state=off
		is_on "$host" && state=on
		has_guard "$host" && state+=', has guard'
		vms=$(vms_of "$host" | xargs)
		say "$host is $state, VMs: ${vms:-none}"
	done
	tail -n 4 "$R/fences"
	tail -n 6 "$R/xen/alarms"
}

# --- Questions ---

deck() { # ARG...
	say "xendeck $*"
	on laptop timeout "${patience:-600}" xendeck "$@" </dev/null
}

vms_of() { # HOST
	if has_kernel "$1"; then
		on "$1" sh -c "cat /xen/$1/doms/*" </dev/null
	else
		cat "$R/xen/$1"/doms/*
	fi 2>/dev/null | cut -d ' ' -f 1
}

# Prints the host of each running copy.
hosts_of() { # VM
	local host vm
	for host in "${hosts[@]}"; do
		for vm in $(vms_of "$host"); do
			[ "$vm" != "$1" ] || echo "$host"
		done
	done
}

runs() { hosts_of "$1" | grep -qx "${2:-.*}"; } # VM [HOST]
runs_only() { [ "$(hosts_of "$1")" = "$2" ]; }  # VM HOST

# How often the VM was started on any host, including by "vm".
starts_of() { # VM
	local host
	for host in "${hosts[@]}"; do
		grep -s " end create $1\$" "$R/xen/$host/acts"
	done | wc -l
}

# systemctl would hang on a frozen host.
has_guard() { # HOST
	! is_frozen "$1" && on "$1" systemctl -q is-active xendeck-ha-guard 2>/dev/null
}

# Sets $guard to guard's host, and $peer to another.
find_guard() {
	local host
	guard='' peer=''
	for host in "${hosts[@]}"; do
		if has_guard "$host"; then
			guard=$host
		else
			peer=$host
		fi
	done
	[ -n "$guard" ]
}

is_booted() { on "$1" systemctl -q is-active ssh; } # HOST
alarmed() { grep -qE "$1" "$R/xen/alarms"; }        # REGEX
nobody_fenced() { [ ! -s "$R/fences" ]; }

# "ha status" is expensive: poll these two with wait_slowly.
is_armed() { deck ha status; }
status_says() { deck ha status | grep -E -- "$1"; } # REGEX
wait_slowly() { pause=6 wait_for "$@"; }            # SECONDS COMMAND...

# Reads that host's copy of xendeck's journal.
count_rows() { # HOST 'TABLE [WHERE ...]'
	on "$1" sqlite3 -readonly /var/lib/xendeck/journal.db "SELECT count(*) FROM $2"
}

is_idle() { [ "$(count_rows "$1" 'job WHERE NOT ended_ms')" = 0 ]; } # HOST

knows_hold() { # HOST
	[ "$(count_rows "$1" "ready WHERE alarm GLOB 'notice?hold?*' AND until_ms")" -gt 0 ]
}

screen() { tmux -S "$R/tmux" -f /dev/null "$@"; } # for a console on the laptop
shows() { screen capture-pane -p | grep -E -- "$1"; } # REGEX

knows_all_hosts() { [ "$(count_rows "$1" heard)" = ${#hosts[@]} ]; } # HOST

wins() { # WINNER LOSER
	must wait_for 300 not is_on "$2"
	must wait_for 300 runs_only web "$1"
	must not grep "switches $1 off" "$R/fences"
}

# Sets $winner and $loser.
one_wins() {
	must wait_for 300 not nobody_fenced
	winner=alpha loser=beta
	grep -q 'switches beta off' "$R/fences" || winner=beta loser=alpha
	wins $winner $loser
}

# --- Set-up: any failure stops the scenario ---

# Everything but the hosts.
prepare_site() {
	create_layer
	create_switches
	start_bmcs "$gateway"
	install_laptop
	power_on laptop
}

boot() { # HOST...
	local - host
	set -e
	prepare_site
	for host; do
		install_host "$host"
		power_on "$host"
	done
	configure_xendeck
	for host; do
		must wait_for 200 is_booted "$host"
	done
	must wait_for 60 on laptop true
	must deck --version
}

# Starts a VM that every host can run. With "thin", only HOST has its definition
# and its disk, $R/HOST/vg0/NAME, which holds random data.
vm() { # NAME HOST [thin]
	local - host definition=$R/$2/root/etc/xen/$1.cfg draft=$R/$1.cfg
	set -e
	cat >"$draft" <<-END
		name = "$1"
		uuid = "$(</proc/sys/kernel/random/uuid)"
		memory = 128
	END
	[ -z "${vm_more:-}" ] || echo "$vm_more" >>"$draft"
	if [ "${3:-}" = thin ]; then
		head -c 1M /dev/urandom >"$R/$2/vg0/$1"
		echo "disk = [ '/dev/vg0/$1,raw,xvda,rw' ]" >>"$draft"
	fi
	# Guard must not read a definition that still lacks its disk.
	mv "$draft" "$definition"
	if [ "${3:-}" != thin ]; then
		for host in "${hosts[@]}"; do
			[ "$host" = "$2" ] || cp "$definition" "$R/$host/root/etc/xen/"
		done
	fi
	must on "$2" xl create "/etc/xen/$1.cfg"
}

# Records there that each fence device is verified, which spares a boot of each host.
pass_devices_on() { # HOST
	local other
	for other in $(on "$1" xendeck ha-node unverified </dev/null); do
		must on "$1" xendeck ha-node tested "$other" right </dev/null
	done
}

# A cluster that lets unverified devices cut, as those of earlier releases do, keeps them.
pass_devices() {
	local host
	for host in "${hosts[@]}"; do
		on "$host" grep -qs 'fence_verified_only = true' /etc/xendeck/ha/xendeck.conf </dev/null || continue
		pass_devices_on "$host"
	done
}

# The status can say "armed" before the journals know where the VMs run, so
# this waits for both.
await_armed() {
	local host
	pass_devices
	for host in "${hosts[@]}"; do
		must wait_for 300 knows_all_hosts "$host"
	done
	must wait_slowly 400 is_armed
	must find_guard
	say "armed; guard runs on $guard"
}

enable_ha() {
	must deck ha enable --yes
	await_armed
}

# Returns when xendeck promises to restart the VM from its replica.
protect() { # VM
	must deck protect "$1" --replica auto --yes
	must wait_slowly 300 status_says "fails: .*\b$1\b.*would restart"
	deck ha status
}
