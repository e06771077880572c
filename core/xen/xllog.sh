# shellcheck shell=sh
# The one reader of xl's logs. It prints when each guest last ran here, and whether it
# crashed or has yet to return from a reboot, as facts for core/model/crash.h. Both
# observers run it, and so does guard's probe. Tests set HEALTH_ROOT.
#
# Each `xl create` begins a new xl-NAME.log, or xl-NAME--incoming.log after a migration,
# and writes to it as a domain begins and ends (tools/xl/xl_vmcontrol.c). The lines have
# no time, so the file's counts. Reason 1 is a reboot, 3 a crash, 4 the watchdog and 5 a
# soft reset. A reboot that fails leaves no second "Waiting for domain":
#
#   Waiting for domain web (domid 7) to die [pid 2301]
#   Domain 7 has shut down, reason code 1 0x1
#   Action for shutdown reason code 1 is restart
#   Domain 7 needs to be cleaned up: destroying the domain
#   Done. Rebooting now
#   xc: error: panic: xg_dom_core.c:689: xc_dom_find_loader: no loader found: Invalid kernel

xl_logs() { xl_read_logs '' "${HEALTH_ROOT:-}"/var/log/xen/xl-*.log; }

# DOMID FILE...: with a DOMID, only the logs in which that domain has shut down.
xl_read_logs() {
	logged_domid=$1
	shift
	[ -e "$1" ] || [ $# -gt 1 ] || return 0
	{
		tail -v -c 8192 -- "$@"
		printf '\n== times\n'
		stat -c '%Y %n' -- "$@"
	} | awk -v domid="$logged_domid" '
	function monitor(pid,    path, program) {
		path = "/proc/" pid "/comm"
		if (pid != "") { getline program <path; close(path) }
		return program == "xl" ? "waits" : "ended"
	}
	$0 == "== times" { times = 1; next }
	times {
		name = file = substr($0, length($1) + 2)
		if (!sub(/.*\/xl-/, "", name) || !sub(/(--incoming)?\.log$/, "", name) || name ~ /\t/) next
		if (domid != "" && !(file in has_domid)) next
		printf "ran\t%s\t%s%s\n", name, $1, file ~ /--incoming\.log$/ ? " incoming" : ""
		if (reason[file] == 3) printf "crash\t%s\t%s crash\n", name, $1
		if (reason[file] == 4) printf "crash\t%s\t%s watchdog\n", name, $1
		if (reason[file] == 1 || reason[file] == 5)
			printf "rebooting\t%s\t%s %s %s\n", name, $1, monitor(pids[file] ""), substr(said[file] "", 1, 900)
		next
	}
	/^==> .* <==$/ { file = substr($0, 5, length($0) - 8); next }
	/^Waiting for domain / { reason[file] = 0; pids[file] = $NF + 0; next }
	/^Domain [0-9]+ has shut down, reason code / {
		reason[file] = $8
		said[file] = ""
		if ($2 == domid) has_domid[file] = 1
		next
	}
	/^$|^Done\. |^Action for .* is (restart|rename-restart|soft-reset)$|needs to be cleaned up/ { next }
	reason[file] { gsub(/\t/, " "); said[file] = said[file] $0 "\\n" }'
} 2>/dev/null
