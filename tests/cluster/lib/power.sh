# shellcheck shell=bash disable=SC2154
# Starts, stops and enters machines. Both the scenario and the BMCs use this.

# shellcheck source=tests/cluster/lib/network.sh
. "$rig/lib/network.sh"

is_on() { [ -e "$R/$1/on" ]; }

init_of() { # MACHINE
	local parent init
	read -r parent <"$R/$1/pid" && read -r -d ' ' init <"/proc/$parent/task/$parent/children" && echo "$init"
} 2>/dev/null

# One boot. The time namespace lets the uptime start at zero.
run_container() ( # MACHINE
	IFS=. read -r uptime _ </proc/uptime
	echo 0 >"$RIG_CGROUP/$1/cgroup.procs" || exit
	echo $BASHPID >"$R/$1/pid"
	exec nsenter --net="/run/netns/$1" \
	    unshare --mount --uts --ipc --cgroup --pid --kill-child --time --boottime "-$uptime" \
	    "$rig/bin/init" "$1"
)

# Boots the machine, and again after each reboot, until it is off.
run_machine() { # MACHINE
	set +e
	while is_on "$1"; do
		: >"$R/$1/root/ended"
		[ "$1" = laptop ] || echo 0 >"$R/xen/$1/next" # domain IDs begin again
		set_nics up "$1"
		run_container "$1"
		set_nics down "$1"
		rm -f "$R/$1/pid" "$R/xen/$1"/doms/*
		find "$RIG_CGROUP/$1" -mindepth 1 -depth -type d -delete
		[ "$(<"$R/$1/root/ended")" = reboot ] || break
		wait_for "${post_s:-20}" not is_on "$1" # the firmware's self-test
	done
	rm -f "$R/$1"/{on,running}
}

# The subshell detaches the machine, so that a scenario can use "wait".
power_on() { # MACHINE
	! is_on "$1" || return 0
	flock "$R/$1" touch "$R/$1"/{on,running} # after a cut that is under way
	(run_machine "$1" </dev/null >>"$R/$1/log" 2>&1 &)
}

# Succeeds once the container is gone.
kill_container() { # MACHINE
	init_of "$1" | xargs -r kill -KILL
	thaw "$1"
	[ ! -e "$R/$1/running" ]
}

# The links go first: a host without power closes no connection. The guests go
# last, in run_machine, or a guard on that host could see them stop.
power_off() { # MACHINE
	is_on "$1" || return 0
	{
		flock --shared 9
		set_nics down "$1"
		rm -f "$R/$1/on"
		pause=0.2 wait_for 60 kill_container "$1" || exit 2
	} 9<"$R/$1"
}

is_frozen() { grep -qx 1 "$RIG_CGROUP/$1/cgroup.freeze"; }
freeze() { echo 1 >"$RIG_CGROUP/$1/cgroup.freeze"; }
thaw() { echo 0 >"$RIG_CGROUP/$1/cgroup.freeze"; }

# By default the BMCs share the gateway's address, so a host needs link 0 to reach them.
start_bmcs() ( # ADDRESS
	export links post_s
	cd "$rig/bin" || exit
	socat "TCP4-LISTEN:623,bind=$1,fork" EXEC:./bmc,nofork &
)

# SSH runs beside QEMU, so it needs no cable, and ends at a power cut.
on_kernel() { # HOST COMMAND...
	local qemu command=("${@:2}")
	qemu=$(init_of "$1") || return 255
	nsenter --net --pid --target "$qemu" \
	    ssh -F "$rig/drbd/ssh_config" -i "$R/key" -S "$R/$1/ssh" \
	    "$service_net.$(<"$R/$1/number")" "${command[*]@Q}"
}

# Runs a command there as root. Until init has changed its root, the command
# would see the real machine's files, so it is refused.
on() { # MACHINE COMMAND...
	local init
	if has_kernel "$1"; then
		on_kernel "$@"
		return
	fi
	if ! init=$(init_of "$1") || [ ! "/proc/$init/root" -ef "$R/$1/root" ]; then
		echo "$1 is not running" >&2
		return 255
	fi
	nsenter --all --target "$init" "${confined[@]}" \
	    env --chdir=/root HOME=/root TERM=xterm LANG=C.UTF-8 "${@:2}"
}
