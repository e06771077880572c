# shellcheck shell=sh
# Prints a host's part of a bug report, and changes nothing. It asks for no serial
# number, VM definition or DRBD option. Tests set UPDATE_ROOT.
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C LVM_SUPPRESS_FD_WARNINGS=1
root=${UPDATE_ROOT:-}

show() { # COMMAND...
	printf '\n--- %s\n' "$*"
	if ! command -v "$1" >/dev/null; then
		echo '(not installed)'
		return
	fi
	{ timeout -s KILL 20 "$@" </dev/null 2>&1 || echo "(exit code $?)"; } | tail -n 400
}

show_files() { # LINES FILE...
	lines=$1
	shift
	for file; do
		[ ! -f "$file" ] || show tail -n "$lines" "$file"
	done
}

show_log() { show journalctl --no-pager -q -o short-iso -n 200 "$@"; }

# Those of the VMs that xl has dealt with last.
# shellcheck disable=SC2012
show_xl_logs() {
	ls -t "$root"/var/log/xen/xl-*.log 2>/dev/null | head -n 10 | while IFS= read -r log; do
		show_files 40 "$log"
	done
}

# What may hang on a sick disk comes last.
report() {
	show date
	show uptime
	show uname -srvm
	show xendeck --version
	show xendeck-agent --version
	show_files 1 "$root"/etc/debian_version "$root"/sys/class/dmi/id/sys_vendor "$root"/sys/class/dmi/id/product_name \
	    "$root"/sys/class/dmi/id/bios_version "$root"/sys/class/dmi/id/bios_date
	show dpkg-query -W 'xen-hypervisor-*' '*-microcode' lvm2 thin-provisioning-tools drbd-utils pacemaker corosync 'fence-agents*' borgbackup
	show grep -m 2 -E '^(model name|microcode)' "$root/proc/cpuinfo"
	show free -m
	show xl info -n
	show xl list
	show xl dmesg
	show xen-cpuid -p
	show ip -br link
	show_files 100 "$root"/proc/net/bonding/* "$root/proc/mdstat" "$root/proc/drbd"
	show drbdsetup events2 --now --statistics all
	show_xl_logs
	show_files 40 "$root/var/log/xen/xen-hotplug.log"
	show_log -u xendeck-guard -u xendeck-ha-guard
	show_log -u pacemaker -u corosync
	show_log -k -p warning
	show lsblk -t
	show lsblk -d -o NAME,MODEL,TRAN,SIZE,ROTA
	show lvs -a -o +chunk_size
}

report
