#!/bin/bash
# Guard and the watch units change to a new xendeck by themselves, whether ha
# enable or a package installs it. A broken one does not cost the running guard.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

program=/usr/local/bin/xendeck
pid_of() { on "$1" systemctl show -P MainPID "xendeck-ha-$2"; }     # HOST UNIT
is_new() { on "$1" cmp -s $program "/proc/$(pid_of "$1" "$2")/exe"; } # HOST UNIT
unpack() { on "$1" sh -c "cat >$program.new && chmod 755 $program.new && mv $program.new $program"; } # HOST, with input

boot alpha beta
vm web alpha
enable_ha
first=$(pid_of "$guard" guard)

echo new >>$R/laptop/root$program
must deck ha enable --yes
is_new "$guard" guard || fail 'the old guard runs on after ha enable'
must wait_slowly 200 is_armed

say 'half a program'
head -c 500000 $R/laptop/root$program | unpack "$guard"
wait_for 200 alarmed 'guard keeps its program' || fail 'no alarm names the broken program'

say 'a package upgrade'
echo newer >>$R/laptop/root$program
for host in alpha beta; do unpack $host <$R/laptop/root$program; done
wait_for 100 is_new "$guard" guard || fail 'the old guard runs on'
for host in alpha beta; do
	wait_for 100 is_new $host watch || fail "the old watch unit runs on $host"
done
must wait_slowly 200 is_armed
[ "$(pid_of "$guard" guard)" = "$first" ] || fail 'guard was restarted or moved'
[ "$(starts_of web)" = 1 ] || fail 'web was restarted'
nobody_fenced || unsafe 'a host was fenced'
finish
