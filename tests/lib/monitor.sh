# shellcheck shell=bash disable=SC2034,SC2154
# For the checks of monitoring: guard with simulated hosts and real plugins.
XENDECK_CLOCK+=' speed=1' # the plugins take real time
# The plugin "flag" prints $tmp/text and exits with $tmp/code.
tests/lib/receiver.py "$tmp/port" "$tmp/hooks" &
receiver=$! guard='' pause=0.3
until_true 30 test -s "$tmp/port"
port=$(<"$tmp/port")
mkdir "$tmp/bin"
PATH=$tmp/bin:$PATH
export no_proxy=127.0.0.1
tool() { printf '#!/bin/sh\n%s\n' "$2" >"$tmp/bin/$1" && chmod +x "$tmp/bin/$1"; } # NAME BODY
tool flag "cat $tmp/text; exit \$(cat $tmp/code)"
tool sendmail "cat >>$tmp/mail"
flag_is() { echo "$1" >"$tmp/new" && mv "$tmp/new" "$tmp/code"; }
touch "$tmp"/{text,hooks,mail}
flag_is 0

configure() { # SETTINGS [FAULTS]
	cat >"$tmp/c.conf" <<-END
	clusters = ( { name = "c"; hosts = ( { name = "h"; transport = "sim"; } ); } );
	simulator = { hosts = ( { name = "h"; } ); vms = ( { name = "web"; host = "h"; } ); faults = ( ${2:-} ); };
	alarms = { min_interval = "0 s"; min_duration = "0 s"; host_down = "1 s"; };
	$1
	END
}
check_of() { echo "{ name = \"$1\"; vms = [ \"w*\" ]; interval = \"1 s\"; $2 }"; }
plugin() { check_of "$1" "type = \"plugin\"; address = \"127.0.0.1\"; retries = 0; command = \"$2\"; ${3:-}"; }
webhook="type = \"webhook\"; url = \"http://127.0.0.1:$port/\";"

guard_start() {
	"$build/xendeck" -c "$tmp/c.conf" guard "$@" >"$tmp/history" 2>&1 &
	guard=$!
}
guard_stop() {
	[ -z "$guard" ] || { kill "$guard" && wait "$guard"; } || fail 'guard did not end well'
	guard=
}
monitor_done() { guard_stop; kill "$receiver"; }
at_end() { monitor_done; }
prints() { "$build/xendeck" -c "$tmp/c.conf" "${@:2}" >"$tmp/out" 2>"$tmp/err"; grep -qE -- "$1" "$tmp/out"; }
soon() { until_true 60 "$@" || { fail "never: $*"; exit 1; }; }
counts() { [ "$(grep -cE -- "$3" "$tmp/$2")" = "$1" ]; } # NUMBER FILE REGEX
