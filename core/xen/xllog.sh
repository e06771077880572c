# shellcheck shell=sh
# xl_logs prints when each guest last ran here, and whether it crashed, as facts for
# core/model/crash.h. Both observers run it. Tests set HEALTH_ROOT.
#
# Each `xl create` begins a new xl-NAME.log, or xl-NAME--incoming.log after a migration,
# and writes to it as a domain begins and ends (tools/xl/xl_vmcontrol.c). The lines have
# no time, so the file's counts. Reason 3 is a crash, and 4 the watchdog.
xl_logs() {
	set -- "${HEALTH_ROOT:-}"/var/log/xen/xl-*.log
	[ -e "$1" ] || return 0
	{
		tail -v -c 8192 -- "$@"
		printf '\n== times\n'
		stat -c '%Y %n' -- "$@"
	} | awk '
	$0 == "== times" { times = 1; next }
	times {
		name = file = substr($0, length($1) + 2)
		if (!sub(/.*\/xl-/, "", name) || !sub(/(--incoming)?\.log$/, "", name) || name ~ /\t/) next
		printf "ran\t%s\t%s\n", name, $1
		if (reason[file] == 3) printf "crash\t%s\t%s crash\n", name, $1
		if (reason[file] == 4) printf "crash\t%s\t%s watchdog\n", name, $1
		next
	}
	/^==> .* <==$/ { file = substr($0, 5, length($0) - 8) }
	/^Waiting for domain / { reason[file] = 0 }
	/^Domain [0-9]+ has shut down, reason code / { reason[file] = $8 }'
} 2>/dev/null
