#!/bin/bash
# fence.sh with a BMC and an outlet behind it.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

# Its state is in NAME.state. It fails once for each line of NAME.fails.
cat >"$tmp/bmc" <<'END'
#!/bin/sh
action=$(sed -n 's/^action=//p')
[ ! -s "$0.fails" ] || { sed -i 1d "$0.fails"; echo no answer; exit 1; }
[ "$action" = status ] || { echo "$action" >"$0.state"; exit; }
grep -q on "$0.state" || { echo Status: OFF; exit 2; }
END
chmod +x "$tmp/bmc"
cp "$tmp/bmc" "$tmp/pdu"

fence() { # CODE ACTION BMC-STATE PDU-STATE [SECONDS]
	name=$*
	echo "$3" >"$tmp/bmc.state"
	echo "$4" >"$tmp/pdu.state"
	sh core/commands/fence.sh "$2" '' '' 1 "$tmp/bmc" "${5:-60}" '' '' '' \
	    2 "$tmp/pdu" 60 '' '' '' >"$tmp/out" 2>"$tmp/err"
	[ $? = "$1" ] || fail 'wrong exit code'
}

fence 0 tell on on
says out power:yes
fence 0 tell on off
says out power:yes
fence 0 tell off off
says out power:no
fence 0 tell off on
says out power:maybe
fence 1 verify off on
says out confirm-down
fence 0 off off on
says pdu.state off

# A quick status does not wait for a dead BMC, and any "on" still counts.
fence 10 quick on off
says out 'still on'
fence 0 quick off off
says out '^power is off'
echo >"$tmp/bmc.fails"
fence 10 quick off on
says out 'still on$'
echo >"$tmp/pdu.fails"
fence 1 quick off off

# The BMC boots when the outlet goes on.
echo >"$tmp/bmc.fails"
fence 0 on off off
says bmc.state on
seq 99 >"$tmp/bmc.fails"
fence 1 on off off 5 # also the limit of each attempt, which a busy machine must keep
says out '^[^;]*bmc: no answer$'
# Without power it is tried once.
echo | tee "$tmp/pdu.fails" >"$tmp/bmc.fails"
fence 1 on off off
says bmc.state off
exit $bad
