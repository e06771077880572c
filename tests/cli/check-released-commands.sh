#!/bin/bash
# Every command, alias and option in a release's help still runs. Each line of
# commands.txt has the exit code that the release gave on its demo. Where the demo
# lacks what a command needs, that shows only that its words are still understood.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export XENDECK_SIM_SPEED=200 XENDECK_SIM_QUIET=1

cat tests/fixtures/released/*/commands.txt >"$tmp/lines"
exhaustive || sed -i -E '/^. (shutdown|return|guard|relocate|destroy) /!d' "$tmp/lines"
[ -s "$tmp/lines" ] || fail 'no commands'
install -Dm 600 share/examples/simulator.conf "$tmp/cwd/old.conf"
upgrade=$PWD/share/doc/upgrade.md
cd "$tmp/cwd" || exit 1
expect 0 --demo record --for 5s old.jsonl
expect 0 --demo plan evacuate habicht -o old.plan
echo 'name = "old"' >old.xm
echo 'ssh-ed25519 AAAA reader' >old.pub
echo '#cloud-config' >old.yaml

while read -r released name <&3; do
	code=0
	rm -f new.*
	eval "timeout 120 \"\$build/xendeck\" --demo $name" >"$tmp/out" 2>"$tmp/err" || code=$?
	# What has become a risk runs with its option, which the upgrade guide must name.
	option=$(sed -n 's/.*To accept that risk, add //p' "$tmp/err")
	if [ "$released:$code" = 0:4 ] && [ -n "$option" ] && grep -qF -e "$option" "$upgrade"; then
		code=0
		eval "timeout 120 \"\$build/xendeck\" --demo $name ${option//$'\n'/ }" >"$tmp/out" 2>"$tmp/err" || code=$?
	fi
	lacks err 'unknown (command|option)|unrecognized option|takes no value|^usage:'
	# What was a usage error may have become possible.
	[ "$released:$code" != 2:0 ] || continue
	# Whether a report finds problems depends on the demo's story.
	[ "${code/6/0}" = "${released/6/0}" ] || fail "exit code $code, not $released"
done 3<"$tmp/lines"

round='keys that were free in the release'
echo 'simulator = { hosts = ( { name = "h"; } ); };
keys = { silence = "T"; dry-run = "F4"; word-dry-run = "F4"; };' >"$tmp/c.conf"
deck 0 c check-config

round='VMs whose names have a new meaning'
echo 'simulator = { hosts = ( { name = "h"; } ); vms = ( { name = "list"; host = "h"; },
{ name = "add"; host = "h"; }, { name = "list,add"; host = "h"; } ); };' >"$tmp/c.conf"
expect 1 --demo snapshot list nightly --yes
says err "no VM is called 'list'"
deck 0 c checks -- add
deck 0 c shutdown list,add --dry-run
says out 'shut list,add down'
exit $bad
