# shellcheck shell=sh disable=SC2154
# The domain of a restore test. Its NICs never join a bridge of the host: while it
# is still paused, they move into a network namespace of its name, which has no
# other link. So neither the network nor dom0 gets a packet from it.

# Names are matched as words, since ip adds "(id: 0)".
has_namespace() { ip netns list 2>/dev/null | grep -qw -- "$1"; }

take_nic() { # NAME INTERFACE
	ip link set dev "$2" netns "$1"
	ip -n "$1" link set dev "$2" master test up
	ip -n "$1" link set dev "$2" type bridge_slave isolated on
}

# NAME DOMID NICS. A hotplug script would have reported each as connected.
take_nics() {
	ip netns add "$1"
	ip -n "$1" link add name test address 02:78:64:00:00:01 up type bridge
	for nic in $(seq 0 $(($3 - 1))); do
		take_nic "$1" "vif$2.$nic"
		[ ! -e "/sys/class/net/vif$2.$nic-emu" ] || take_nic "$1" "vif$2.$nic-emu"
		xenstore-write "backend/vif/$2/$nic/hotplug-status" connected
	done
}

# NAME DOMID: the file gets the end of its console when the domain ends.
record_console() {
	tty=$(xenstore-read "/local/domain/$2/serial/0/tty" 2>/dev/null ||
	    xenstore-read "/local/domain/$2/console/tty" 2>/dev/null) || tty=/dev/null
	# shellcheck disable=SC2016 # tail alone would print nothing after the hangup
	setsid -f sh -c 'cat "$0" | tail -c 2000; echo' "$tty" </dev/null >"$lock_folder/console.$1" 2>/dev/null 6>&-
}

# NAME NICS, with the definition as input. Prints the domain's ID.
test_boot() {
	lock_domain "$1"
	file=$(mktemp)
	trap 'rm -f "$file" "$file.log"; unlock_domain' EXIT
	cat >"$file"
	connect_definition <"$file"
	if ! xl create -qp "$file" </dev/null >/dev/null 2>"$file.log" 6>&-; then
		echo refused
		cat "$file.log"
		return
	fi
	domid=$(xl domid "$1")
	[ "$2" = 0 ] || take_nics "$1" "$domid" "$2"
	record_console "$1" "$domid"
	xl unpause "$domid"
	echo "$domid"
}

test_address() { # NAME OWN-ADDRESS [GUEST'S-ADDRESS]
	case $2 in *:*) flag=nodad ;; *) flag= ;; esac
	ip -n "$1" address replace "$2" dev test $flag
	[ $# = 2 ] || ip -n "$1" route replace "$3" dev test src "${2%/*}"
}

test_dhcp() { # NAME ADDRESS
	command -v dnsmasq >/dev/null || { echo missing && return; }
	ip netns exec "$1" dnsmasq --conf-file=/dev/null --port=0 --pid-file= --leasefile-ro --no-ping \
	    --dhcp-authoritative --dhcp-range="$2,$2" </dev/null
}

# NAME DOMID. A guest that has mounted its root writes to it. QEMU's disks have no
# counters: there it must attach them.
test_state() {
	make_lock_folder
	found=$(domain "$1")
	if [ ! -e "$lock_folder/console.$1" ]; then
		echo closed
	elif [ "$found" = absent ]; then
		echo ended
	elif grep -qsvx 0 /sys/bus/xen-backend/devices/vbd-"$2"-*/statistics/wr_sect ||
	    xenstore-ls "backend/qdisk/$2" 2>/dev/null | grep -q ' state = "4"'; then
		echo writes
	else
		echo runs
	fi
}

# NAME COMMAND...: prints its exit code, then its output.
test_run() {
	code=0
	output=$(ip netns exec "$@" 2>&1 </dev/null) || code=$?
	printf '%s %.1000s\n' $code "$output"
}

test_console() { # NAME, once its domain has ended
	make_lock_folder
	for _ in 1 2 3 4 5; do [ -s "$lock_folder/console.$1" ] || sleep 1; done
	tr -d '\000' <"$lock_folder/console.$1"
}

# NAME: it waits for an xl create that is still under way.
test_close() {
	await_domain "$1"
	rm -f "$lock_folder/console.$1"
}

test_remove() { # NAME
	if has_namespace "$1"; then
		ip netns pids "$1" | xargs -r kill -KILL 2>/dev/null || :
		ip netns delete "$1" || :
	fi
	has_namespace "$1" || echo removed
}
