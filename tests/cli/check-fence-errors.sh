#!/bin/bash
# What fence.sh makes of the errors of the real fence_redfish, of other agents' words, and of a slow device.
# tier: all
# shellcheck disable=SC2016
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

fence() { # CODE ACTION AGENT OPTIONS [PASSWORD]
	name=$*
	echo "${5:-right-one}" >"$tmp/password"
	sh core/commands/fence.sh "$2" '' '' 1 "$3" 120 "$4" "$tmp/password" '' >"$tmp/out" 2>"$tmp/err"
	[ $? = "$1" ] || fail 'wrong exit code'
	lacks out "${5:-right-one}"
}
mock() { printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/fd/0 "$tmp/bin/$1"; } # NAME SCRIPT
fails_with() { mock "$1" "printf '2027-01-04 04:31:28,485 ERROR: %s\n\n' ${*:2} >&2; exit 1"; } # AGENT QUOTED-LINE...
ipmi=$tmp/bin/fence_ipmilan

round='an unknown cause'
fails_with fence_apc '"Failed: You have to enter plug number"' "\"Please use '-h' for usage\""
fence 1 test "$tmp/bin/fence_apc" ip=pdu
says out 'fence_apc: Failed: You have to enter plug number$'
fails_with fence_apc '"cannot use right-one"' "\"Please use '-h' for usage\""
fence 1 test "$tmp/bin/fence_apc" ip=pdu
says out 'exit status 1'

round=IPMI
fails_with fence_ipmilan '"Connection timed out"'
fence 1 test "$ipmi" lanplus=1
says out 'enable IPMI over LAN'
fails_with fence_ipmilan '"Failed: Unable to obtain correct plug status or plug is not available"'
fence 0 tell "$ipmi" ip=bmc
says out 'power:cannot.*refuses the login.*xendeck fence add.*lanplus=1$'
fence 1 test "$ipmi" lanplus=1
says out 'refuses the login.*privlvl=operator$'
fence 1 test "$ipmi" 'lanplus=1 privlvl=operator'
says out 'xendeck fence add$'

round='a slow device'
echo 0 >"$tmp/clock"
mock date "cat $tmp/clock"
mock fence_ipmilan "echo \$((\$(date) + \$TAKES)) >$tmp/clock"
PATH=$tmp/bin:$PATH TAKES=6 fence 0 test "$ipmi" lanplus=1
says out '^power is on$'
PATH=$tmp/bin:$PATH TAKES=15 fence 0 test "$ipmi" lanplus=1
says out '^power is on, but .* took 15 s.*5 minutes.*cipher=3'
PATH=$tmp/bin:$PATH TAKES=15 fence 10 quick "$ipmi" 'lanplus=1 cipher=3'
says out '^the power is still on$'
says out 'took 15 s.*minutes$'

round=Redfish
export no_proxy=127.0.0.1
python3 tests/lib/redfish.py "$tmp/bmc" 127.0.0.1 echo power:1 2>"$tmp/bmc.log" &
bmc=$!
# shellcheck disable=SC2317 # the exit trap calls it
at_end() { [ -z "$bmc" ] || kill "$bmc"; }
until_true 120 test -s "$tmp/bmc/port" || fail "no BMC: $(<"$tmp/bmc.log")"
device="ip=127.0.0.1 ipport=$(<"$tmp/bmc/port")"
fence 1 test fence_redfish "$device username=admin"
says out 'certificate is not trusted.*ssl_insecure=1$'
device+=' ssl_insecure=1'
fence 0 test fence_redfish "$device username=admin"
fence 1 test fence_redfish "$device username=admin" wrong-one
says out 'refuses the login'
fence 1 off fence_redfish "$device username=viewer power_timeout=1"
says out 'has not switched; its account may lack the right'
kill $bmc
wait $bmc || bmc=
fence 1 test fence_redfish "$device username=admin"
says out 'Connection refused; check its address'
exit $bad
