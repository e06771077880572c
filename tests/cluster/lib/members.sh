# shellcheck shell=bash disable=SC2154
# Steps and questions for the scenarios that add and remove hosts.

# What host add looks for in a server that needs no installation and no reboot.
look_like_xen() { # HOST
	echo dom0_mem=1024M,max:1024M >"$R/xen/$1/commandline"
	on "$1" sh -ec 'mkdir -p /run/sys/hypervisor; echo xen >/run/sys/hypervisor/type
	    for part in class dev devices fs; do mkdir /run/sys/$part; mount --rbind /sys/$part /run/sys/$part; done
	    mount --rbind /run/sys /sys'
}

new_server() { # HOST
	must install_host "$1"
	power_on "$1"
	must wait_for 200 is_booted "$1"
	must look_like_xen "$1"
}

# Lets root on a host log in to a server, as ssh-copy-id would.
introduce() { # HOST SERVER
	on "$1" cat /root/.ssh/id_ed25519.pub | on "$2" tee -a /root/.ssh/authorized_keys
	grep "^$net.$(<"$R/$2/number") " "$R/laptop/root/root/.ssh/known_hosts" | on "$1" tee -a /root/.ssh/known_hosts
} >/dev/null

# Runs xendeck on a terminal of the laptop, and keeps its output in $R/said.
answer() { # COMMAND, with input
	say "xendeck $1"
	on laptop timeout 3600 script -qec "xendeck $1" /dev/null | tee "$R/said"
	return "${PIPESTATUS[0]}"
}

# Answers the questions about the fence device on a terminal.
add_host() { # MACHINE SERVER [AGENT]
	say "on $1: xendeck host add $2"
	printf '%s\n' "${3:-fence_rig}" "$gateway" admin "plug=$2" secret |
	    on "$1" timeout 900 script -qec "xendeck host add root@$net.$(<"$R/$2/number") --bridge none --yes" /dev/null &&
	    pass_devices
}

# Corosync and Pacemaker must both have exactly these nodes, as ID:NAME. Until it
# restarts, Pacemaker still caches a removed one as lost.
has_nodes() { # HOST NODE...
	[ "$(on "$1" corosync-quorumtool -l | awk '$1 ~ /^[0-9]+$/ { print $1 ":" $3 }' | xargs)" = "${*:2}" ] &&
	    [ "$(on "$1" crm_node -l | sort -n | awk '$3 == "member" { print $1 ":" $2 }' | xargs)" = "${*:2}" ] &&
	    [ "$(on "$1" cibadmin -Q -o nodes | grep -c '<node ')" = $(($# - 1)) ]
}

is_pair() { on "$1" corosync-quorumtool -s | grep -q '^Flags:.*2Node.*Quorate'; } # HOST
lists() { on "$1" grep -q "\"$2\"" /etc/xendeck/ha/xendeck.conf; }                # HOST HOST
guard_pid() { on "$1" systemctl show -P MainPID xendeck-ha-guard; }               # HOST
