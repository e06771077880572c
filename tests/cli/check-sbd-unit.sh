#!/bin/bash
# The manual's sbd unit stops only when no guest runs. This shell stands for sbd.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

sed -n '/^       \[Unit\]/,/WantedBy/s/^       //p' share/doc/failover-other.md >"$tmp/unit"
says unit '^RefuseManualStop=true'
says unit '^TimeoutStopSec=infinity'
says unit '^After=.* xen.service'

# xl lists $tmp/doms, which loses its last line in each pause.
printf '#!/bin/sh\ncat %s/doms\n' "$tmp" >"$tmp/xl"
printf '#!/bin/sh\necho >>%s/pauses; sed -i "\\$d" %s/doms\n' "$tmp" "$tmp" >"$tmp/sleep"
chmod +x "$tmp"/{xl,sleep}

stops_after() { # PAUSES MAINPID [DOMAIN...]; xl fails without a domain
	name=$*
	: >"$tmp/pauses"
	rm -f "$tmp/doms"
	[ $# = 2 ] || printf '%s\n' Name "${@:3}" >"$tmp/doms"
	MAINPID=$2 PATH=$tmp:$PATH timeout 60 sh -c "$(sed -n 's/^ExecStop=//p' "$tmp/unit")" 2>"$tmp/err" ||
	    fail 'it fails'
	[ "$(wc -l <"$tmp/pauses")" = "$1" ] || fail 'wrong wait'
}

stops_after 2 $$ Domain-0 web db
stops_after 0 $$ Domain-0 '(null)'
stops_after 0 $$
stops_after 0 '' Domain-0 web # sbd has crashed, and must restart at once
exit $bad
