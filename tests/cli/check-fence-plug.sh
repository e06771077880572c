#!/bin/bash
# fence_plug and fence.sh with mock plugs: what counts as off, which settings are refused, and where the password goes.
# shellcheck disable=SC2016
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/plug.sh
. tests/lib/plug.sh
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { stop_plugs; }

secret=' s3cr3t "a\b"&c=%41+:;#@$(ü) '
printf '#!/bin/sh\necho "$*" >>%s\nexec %s "$@"\n' "$tmp/argv" "$(command -v curl)" | install /dev/fd/0 "$tmp/prefix/bin/curl"
# It stands for whatever must get no request.
start_plug other shelly
other=$(address_of other)
export http_proxy=http://$other no_proxy=''

# For $plug. An exit code of 0 would be a proof that the host is off.
fence() { # CODE ACTION [OPTIONS]
	local got=0
	name="$plug: $* $(cat "$tmp/$plug"/{settings,fault} 2>/dev/null || :)"
	sh core/commands/fence.sh "$2" '' '' 1 fence_plug 60 "ip=$(address_of "$plug") mac=$(mac_of "$plug") login_timeout=0 ${3:-}" \
	    "$tmp/password" '' >"$tmp/out" 2>"$tmp/err" || got=$?
	case $2:$1:$got in off:1:0 | verify:1:0) unsafe 'the host counts as off' ;; esac
	[ $got = "$1" ] || fail "exit code $got"
	! grep -q s3cr3t "$tmp"/{out,err,argv} || fail 'the password has leaked'
}
reset() { rm -f "$tmp/$plug"/{settings,fault,watts,off-*,requests,SetOption21}; }
given() { reset && echo "$2" >"$tmp/$plug/$1"; } # FILE TEXT
is_on() { ! compgen -G "$tmp/$plug/off-*" >/dev/null; }

accepts() { # SETTINGS [OPTIONS]
	given settings "$1"
	fence 0 test "${2:-}"
	says out '^power is on($|, but fence_plug took)' # as it may on a busy machine
}

# A plug that is off already proves nothing either.
refuses() { # SETTINGS REGEX [OPTIONS]
	given settings "$1"
	touch "$tmp/$plug"/off-{0,1,2}
	fence 1 verify "${3:-}"
	says out "$2"
}

echo "$secret" >"$tmp/password"
for plug in shelly tasmota; do
	start_plug $plug $plug
	cp "$tmp/password" "$tmp/$plug"
	accepts '{}'
	fence 1 verify
	fence 0 off
	! is_on || unsafe 'the outlet is on'
	fence 0 on
	is_on || fail 'the outlet is off'

	# Another plug has the address, or none is pinned.
	for pin in 'AABBCCDDEEFF another plug.*--option mac=' 'auto not pinned.*fence add'; do
		reset
		for action in off on; do fence 1 $action "mac=${pin%% *}"; done
		lacks $plug/requests 'Switch.Set|cmnd=Power'
		fence 0 tell "mac=${pin%% *}"
		says out "power:cannot.*${pin#* }"
		refuses '{}' "${pin#* }" "mac=${pin%% *}"
	done
	accepts '{}' mac=auto
	says out "mac=$(mac_of $plug)"
	accepts '{}' "mac=$(mac_of $plug | sed 's/../\L&:/g; s/:$//')"

	given fault stuck
	fence 1 off
	says out 'has taken the order, but is still on'
	round='a welded relay'
	given watts '[85.2]'
	fence 1 off
	says out 'switched off, but measures 85.2 W'
	fence 1 verify
	fence 0 tell
	says out power:yes
	round='a load that shows only later, and may be that of a BMC'
	given watts '[0.4]'
	fence 0 off
	echo '[-6]' >"$tmp/$plug/watts"
	fence 1 verify
	fence 0 tell
	says out 'power:maybe.*6.0 W' # which ends guard's proof
	fence 1 status
	echo '["?"]' >"$tmp/$plug/watts"
	fence 1 verify
	round='each outlet has its meter'
	given settings '{"outlets": 2}'
	echo '[85, 0]' >"$tmp/$plug/watts"
	[ $plug = shelly ] && first=0 || first=1
	fence 0 off plug=$((first + 1))
	fence 1 off plug=$first
	round=''

	given fault last-order
	fence 1 off
	says out 'does not answer'
	fence 1 verify
	given fault garbled
	fence 1 verify
	says out 'neither a Shelly nor a Tasmota'
	lacks $plug/requests 'password=|Digest'

	refuses '{"outlets": 2}' 'has the outlets . to .; choose one'
	reset
	echo other >"$tmp/$plug/password"
	fence 1 off
	says out 'has another password; store it'
	cp "$tmp/password" "$tmp/$plug"
done

plug=shelly
job() { echo "{\"outlets\": 2, \"jobs\": [{\"id\": 4, \"enable\": $1, \"calls\": [{\"method\": \"$2\", \"params\": {\"id\": $3}}]}]}"; } # ENABLE METHOD ID
hook() { echo "{\"hooks\": [{\"id\": 2, \"enable\": $1, \"event\": \"switch.off\", \"urls\": [\"$2\"]}]}"; } # ENABLE URL
refuses '{"switch": {"initial_state": "on"}}' 'initial_state .*restore_last'
refuses '{"switch": {"initial_state": "match_input"}}' initial_state
refuses '{"switch": {"auto_off": true}}' auto_off
refuses '{"switch": {"autorecover_voltage_errors": true}}' autorecover_voltage_errors
refuses '{"status": {"timer_started_at": 1707326925.1, "timer_duration": 60}}' 'running timer'
refuses '{"status": {"output": null}}' 'not understood'
refuses '{"scripts": [{"id": 3, "enable": true, "running": false}]}' 'script 3'
refuses '{"scripts": [{"id": 3, "enable": false, "running": true}]}' 'script 3'
refuses "$(job true switch.set 0)" 'schedule 4' plug=0
refuses "$(job true Script.Start 1)" 'schedule 4' plug=0
refuses "$(hook true 'http://127.0.0.1/rpc/Switch.Set?id=0&on=true')" 'webhook. 2'
refuses '{"lacks": ["Schedule.List"]}' 'fails Schedule.List'
refuses '{"gen": 1}' 'generation 1'
refuses '{"switch": {"auto_on": true}}' 'auto_on .*disable that timer'
round='an unsafe plug is switched on, but not off'
fence 0 on
fence 1 off
[ ! -e "$tmp/shelly/off-0" ] || fail 'it was cut'
fence 0 tell
says out 'power:cannot.*auto_on'
round=''
accepts "$(job false Switch.Set 0)" plug=0
accepts "$(job true Switch.Set 1)" plug=0
accepts "$(job true Shelly.Update 0)" plug=0
accepts "$(hook true http://monitor.example/ping)"
accepts '{"gen": 4, "scripts": [{"id": 3, "enable": false, "running": false}]}'

round='a meter that lags'
given watts '[85]'
(until ! is_on; do sleep 0.1; done; sleep 0.5; rm "$tmp/$plug/watts") &
fence 0 off login_timeout=1
round='the BMC of a host that is off draws from a welded relay'
printf '#!/bin/sh\necho "Status: OFF"; exit 2\n' | install /dev/fd/0 "$tmp/bmc"
behind_bmc() { # WATTS
	echo "[$1]" >"$tmp/$plug/watts"
	sh core/commands/fence.sh verify '' '' 1 "$tmp/bmc" 60 '' '' '' \
	    2 fence_plug 60 "ip=$(address_of $plug) mac=$(mac_of $plug)" "$tmp/password" '' >"$tmp/out"
}
behind_bmc 12 || fail 'the host cannot be fenced'
! behind_bmc 85 || unsafe 'the host counts as off'

plug=tasmota
round='one meter for all outlets'
given settings '{"outlets": 2}'
echo 85 >"$tmp/$plug/watts"
fence 0 off plug=1
fence 1 off plug=2
round='no meter'
given settings '{"lacks": ["ENERGY"]}'
fence 0 off
round=''
for state in 1 2 4 5; do refuses "{\"PowerOnState\": $state}" 'enter PowerOnState 3'; done
refuses '{"SaveData": 0}' 'enter SaveData 1'
refuses '{"outlets": 2, "PowerLock": "10"}' 'enter PowerLock2 0' plug=2
refuses '{"PulseTime": {"1": 160}}' 'enter PulseTime1 0'
refuses '{"TimedPower": [{"Remaining": 900, "Command": "Power1 1"}]}' TimedPower
refuses '{"Timer": {"16": {"Enable": 1, "Action": 1}}}' 'enter Timer16 0'
refuses '{"old": true, "Timer": {"5": {"Arm": 1, "Action": 2}}}' 'enter Timer5 0'
refuses '{"Rule": {"3": [1, "ON Power1#State=0 DO Power1 1 ENDON"]}}' 'enter Rule3 0'
refuses '{"old": true, "Rule": {"1": [1, "ON System#Boot DO Power 1 ENDON"]}}' 'enter Rule1 0'
refuses '{"lacks": ["Rule"], "Script": 1}' 'enter Script 0'
refuses '{"SetOption85": 1}' 'enter SetOption85 0'
refuses '{"MaxPower": 900}' 'enter MaxPower1 0'
refuses '{"esp32": true, "MaxEnergy": 900}' 'enter MaxEnergy1 0'
refuses '{"esp32": true, "outlets": 2, "MaxPower": 900}' 'enter MaxPower1 0' plug=2
refuses '{"texts": ["ON", "OFF"], "Rule": {"2": [1, "ON x DO y ENDON"]}}' 'enter Rule2 0'
accepts '{"SetOption3": 0, "texts": ["0", "1"], "Rule": {"1": [0, "ON x DO y ENDON"]}}'
fence 0 off
given settings '{"SetOption3": 0, "texts": ["ON", "OFF"]}'
fence 1 verify
accepts '{"texts": ["ON", "OFF"], "esp32": true, "SetOption128": 1}'
accepts '{"old": true, "lacks": ["Script", "TimedPower", "MaxPower", "MaxEnergy"]}'
accepts '{"Timers": 0, "Timer": {"1": {"Enable": 1, "Action": 1}}, "Rule": {"1": [0, "ON x DO y ENDON"], "2": [1, ""]}}'
accepts '{"outlets": 2, "PowerLock": "01", "PulseTime": {"1": 9}, "Timer": {"1": {"Enable": 1, "Action": 1}}}' plug=2
fence 0 off plug=2
[ "$(cd "$tmp/tasmota" && echo off-*)" = off-2 ] || unsafe 'another outlet was cut'

round='a plug that stays off after a power cut'
given settings '{"PowerOnState": 0}'
fence 0 test
says out '^power is on, but the plug .* stays off after a power cut.*PowerOnState 3'
plug=shelly
given settings '{"switch": {"initial_state": "off"}}'
fence 10 quick
says out 'stays off after a power cut.*restore_last'

round='two power supplies, in a configuration without levels'
plug_entry() { echo "{ agent = \"fence_plug\"; options = [ \"ip=$(address_of "$1")\", \"mac=$(mac_of "$1")\", \"login_timeout=0\" ]; password_file = \"$tmp/password\"; }"; } # NAME
chmod 600 "$tmp/password"
echo "clusters = ( { name = \"c\"; hosts = ( { name = \"h\"; transport = \"openssh\"; address = \"127.0.0.1\"; port = ${other#*:};
    fence = ( $(plug_entry shelly), $(plug_entry tasmota) ); } ); } );" >"$tmp/c.conf"
reset
plug=tasmota
given fault silent
! "$build/xendeck" -c "$tmp/c.conf" fence h off --unverified --yes >"$tmp/out" 2>"$tmp/err" || unsafe 'one plug has proved the host off'
grep -q 'does not answer' "$tmp"/{out,err} || fail 'the cause is not named'
reset
"$build/xendeck" -c "$tmp/c.conf" fence h off --unverified --yes >"$tmp/out" 2>"$tmp/err" || fail 'the fence has failed'
[[ -e $tmp/shelly/off-0 && -e $tmp/tasmota/off-1 ]] || unsafe 'a plug is still on'
! grep -rq s3cr3t "$tmp"/{state,out,err,argv} || fail 'the password has leaked'
[ ! -e "$tmp/other/requests" ] || fail 'the proxy was used'

agent() { # CODE LINE...
	local got=0
	name="fence_plug ${*:2}"
	printf '%s\n' "${@:2}" | fence_plug >"$tmp/out" 2>"$tmp/err" || got=$?
	[ $got = "$1" ] || fail "exit code $got"
}

round='bad input'
for ip in '' "http://$other" "$other/x?" "$other\"" "a@$other" "$(printf %0300d 0)@$other"; do
	agent 1 action=off "ip=$ip"
	says err "expected the plug's name or IP address"
done
agent 1 action=off "ip=$other" plug=-1
says err 'plug: expected a number'
agent 1 action=off "ip=$other" ssl=1
says err 'no option ssl$'
agent 1 action=reboot "ip=$other"
says err 'action: expected'
[ ! -e "$tmp/other/requests" ] || fail 'it has sent a request'
agent 1 "$(printf %020000d 0)"
says err 'at most'
exhaustive || exit $bad

round='a busy Shelly, and one that hangs'
plug=shelly
given fault busy
fence 0 test login_timeout=8
lacks shelly/requests Basic
given fault hang
fence 1 verify
says out 'does not answer.*timed out'

round='without a password'
reset
agent 1 action=status "ip=$(address_of shelly)"
says err 'needs a password'
rm "$tmp/shelly/password"
agent 1 action=off "ip=$(address_of shelly)"
says err 'not pinned'
agent 0 action=status ipaddr=127.0.0.1 "ipport=$(<"$tmp/shelly/port")" "mac=$(mac_of shelly)"
says out '^Status: ON$'

round='as Pacemaker calls it'
agent 0 action=metadata
python3 -c 'import sys, xml.dom.minidom; xml.dom.minidom.parse(sys.argv[1])' "$tmp/out" || fail 'invalid XML'
agent 0 action=monitor nodename=h pcmk_host_list=h "ip=$(address_of tasmota)" "mac=$(mac_of tasmota)" "password_script=head -n1 $tmp/password"
agent 2 action=status "ip=$(address_of tasmota)" "mac=$(mac_of tasmota)" "password=$secret"
says out '^Status: OFF$'
exit $bad
