#!/bin/bash
# The admin machine loses power during a move with disks. repair is the first
# command after that, so no console has taken the job over.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

power_cut() {
	mapfile -t ours < <(pgrep -f -- "-c $tmp/c.conf")
	kill -KILL "${ours[@]}"
	ends 137
}

scribble /dev/alpha/root 0 1024
begin -c "$tmp/c.conf" move db --to beta --with-disks --bandwidth 16K --yes
until_true 60 sh -c 'ls /dev/alpha/xdtmp.*data.0' >/dev/null 2>&1 || fail 'no copy'
power_cut

deck 0 c repair db --yes
has_volumes alpha 'data root'
has_volumes beta '*'
[ "$(domains alpha)/$(domains beta)" = 'db -b----,/' ] || fail 'db does not run on alpha alone'
deck 4 c repair db --yes
says err 'no failed migration'

round='in the handover, and the journal is lost too'
keep_state alpha before
mv "$tmp"/{alpha/bin/,}lvrename
install /dev/fd/0 "$tmp/alpha/bin/lvrename" <<END
#!/bin/sh
[ "\$FAKE" = $tmp/beta ] && mkdir $tmp/held 2>/dev/null || exec $tmp/lvrename "\$@"
while [ -d $tmp/held ] && [ ! -e $tmp/held/over ]; do sleep 0.1; done
exit 1
END
begin -c "$tmp/c.conf" move db --to beta --with-disks --yes
until_true 60 test -d "$tmp/held" || fail 'no handover'
power_cut
touch "$tmp/held/over"
lose_journal
expire_debts
deck 0 c repair db --yes
has_volumes beta 'data root'
same /dev/beta/root "$tmp/was/before/root"
# The repair may be paying the debt in the background, which refuses this start.
runs_on_beta() { [ "$(domains alpha)/$(domains beta)" = '/db -b----,' ]; }
runs_on_beta || "$build/xendeck" -c "$tmp/c.conf" start db >"$tmp/out" 2>"$tmp/err" || says err 'locked|running|runs|on beta, which is paused'
until_true 60 runs_on_beta || fail 'db does not run on beta alone'
exit $bad
