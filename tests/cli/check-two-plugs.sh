#!/bin/bash
# A host with two power supplies. Guard promises no failover while one of its plugs fails,
# unless a BMC can fence it alone.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
# shellcheck source=tests/lib/plug.sh
. tests/lib/plug.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() {
	stop_plugs
	unserve
}

for h in alpha beta; do world $h; done
guest alpha web
runs alpha web
cp "$tmp"/alpha/etc/* "$tmp/beta/etc"
serve_env="HEALTH_ROOT=/nonexistent XENDOM_CONFIG=$tmp/xendomains" serve alpha beta
echo '#!/bin/sh' | install /dev/fd/0 "$tmp/alpha/bin/ping"
cp "$tmp/alpha/bin/ping" "$tmp/bmc"
start_plug left shelly
start_plug right shelly
echo '{"switch": {"auto_on": true}}' >"$tmp/right/settings"

plug() { echo "{ agent = \"fence_plug\"; options = [ \"ip=$(address_of "$1")\", \"mac=$(mac_of "$1")\" ]; }"; } # NAME
configure() { # DEVICES of alpha
	echo "clusters = ( { name = \"c\"; on_host_down = \"auto\"; hosts = (
	    $(host_more="fence = ( $1 );" hosts alpha), $(hosts beta) ); } );" >"$tmp/c.conf"
}

# shellcheck disable=SC2317 # until_true calls it
has_forecast() {
	"$build/xendeck" -c "$tmp/c.conf" guard status >"$tmp/status" 2>&1 || :
	grep -qE 'if alpha fails: .*(would restart|auto_on|another plug)' "$tmp/status"
}
ask_guard() {
	rm -rf "$tmp/state"
	begin -c "$tmp/c.conf" guard
	pause=0.4 until_true 60 has_forecast || fail "no forecast: $(<"$tmp/status")"
	kill "$pid"
	ends 0
}

configure "$(plug left), $(plug right)"
ask_guard
says status 'if alpha fails: no failover: cannot fence alpha: .*auto_on'
deck 6 c doctor
says out 'fence device of alpha fails: fence_plug'
exhaustive || exit $bad

configure "{ agent = \"$tmp/bmc\"; }, $(plug left), $(plug right)"
ask_guard
says status 'if alpha fails: web would restart'
deck 6 c doctor
says out 'fence device of alpha fails: fence_plug'

round='another plug takes the address'
configure "$(plug left)"
echo 0123456789AB >"$tmp/left/mac"
ask_guard
says status 'if alpha fails: no failover: cannot fence alpha: .*another plug'
deck 6 c doctor
says out 'another plug has this address'
exit $bad
