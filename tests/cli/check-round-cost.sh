#!/bin/bash
# What routine work costs the hosts and the journal.
# tier: all
export LOGINS=real # it counts them
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mv "$tmp/alpha/bin/lvs" "$tmp/lvs"
printf '#!/bin/sh\necho >>%s/lvs.runs\nexec %s/lvs "$@"\n' "$tmp" "$tmp" >"$tmp/alpha/bin/lvs"
chmod +x "$tmp/alpha/bin/lvs"
logins() { grep -c 'Accepted publickey' "$tmp/sshd.log"; }
costs() { # LOGINS RUNS-OF-LVS ARGUMENT...
	local before
	before=$(logins)
	: >"$tmp/lvs.runs"
	deck 0 c "${@:3}"
	[ "$(logins)" = $((before + $1)) ] || fail "$(($(logins) - before)) logins"
	[ "$(wc -l <"$tmp/lvs.runs")" = "$2" ] || fail "$(wc -l <"$tmp/lvs.runs") runs of lvs"
}

costs 2 0 set db --description 'no disk changes' --yes
deck 0 c replicate db --to beta
scribble /dev/alpha/root 0 256
# Each host is listed for the plan, and once for each of the two disks.
costs 2 6 replicate db --to beta
same /dev/{alpha/,beta/replica.db..}root

# sudo logs each command line, so the drivers are not part of it.
rm "$tmp/alpha/bin/sudo"
printf '#!/bin/sh\necho "$*" >>%s/sudo.log\nshift\n[ "$1" = -l ] || exec "$@"\n' "$tmp" >"$tmp/alpha/bin/sudo"
chmod +x "$tmp/alpha/bin/sudo"
sed 's/sudo = "no"/sudo = "yes"/g; s/user = "root";//g' "$tmp/c.conf" >"$tmp/sudo.conf"
echo 1000 >"$tmp/alpha/uid"
deck 0 sudo backup create db --full
rm "$tmp/alpha/uid"
keep_state alpha "$(backup_id)"
backup_is_whole "$(backup_id)"
says sudo.log 'xendeck-host serve'
lacks sudo.log lvcreate

# A step outlives the command whose login it uses.
scribble /dev/alpha/root 0 256
: >"$tmp/hold"
mv "$tmp/alpha/bin/lvcreate" "$tmp/lvcreate"
printf '#!/bin/sh\n: >%s/held\nwhile [ -e %s/hold ]; do sleep 0.05; done\nexec %s/lvcreate "$@"\n' "$tmp" "$tmp" "$tmp" >"$tmp/alpha/bin/lvcreate"
chmod +x "$tmp/alpha/bin/lvcreate"
begin -c "$tmp/c.conf" replicate db --to beta
until_true 60 test -e "$tmp/held" || fail 'the round did not begin'
kill -KILL -- "-$pid"
ends 137
rm "$tmp/hold"
until_true 60 cmp -s /dev/{alpha/,beta/replica.db..}root || fail 'the round has ended with its command'
is_over() { "$build/xendeck" -c "$tmp/c.conf" history -n 1 --format csv | grep -q ,done,; }
pause=0.5 until_true 60 is_over || fail 'the round has not succeeded'

# history leaves out guard's rounds, and shows the operator's.
rounds() { "$build/xendeck" -c "$tmp/c.conf" history --format csv "$@" | grep -c ',done,replicate db'; }
has_rounds() { [ "$(rounds --rounds)" -gt 3 ]; }
configure 'replicas = ( { match = "db"; to = [ "beta" ]; every = "10 s"; } );'
begin -c "$tmp/c.conf" guard
pause=0.5 until_true 90 has_rounds || fail 'guard has made no round'
kill "$pid"
ends 0
[ "$(rounds)" = 3 ] || fail "history shows $(rounds) rounds"
exit $bad
