#!/bin/bash
# Guard keeps its settings when the file gets a typo, and so do the steps of its failover.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

sed -i 's/name = "c";/& on_host_down = "auto";/' "$tmp/c.conf"
for h in alpha beta; do
	printf '#!/bin/sh\nFAKE=%s exec %s\n' "$tmp/$h" "$bin/fence_mock" >"$tmp/fence"
	echo "secret-$h" >"$tmp/$h.password"
	sed -i "s#name = \"$h\";#& fence = ( { agent = \"$tmp/fence\"; options = [ \"ip=$h\" ]; password_file = \"$h.password\"; } );#" "$tmp/c.conf"
done
chmod +x "$tmp/fence"
rm "$tmp/health/proc/net/unix" && rmdir "$tmp/health/var/lib/pacemaker"
echo 'replicas = ( { match = "db"; to = [ "beta" ]; every = "1 h"; max_loss = "5 h"; } );' >>"$tmp/c.conf"
setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/history" 2>&1 &
pid=$!
status_says 'alpha fails: db .*would restart'
echo 'mosue = false;' >>"$tmp/c.conf"
until_true 120 grep -q 'keeping the old' "$tmp/history" || fail 'guard has not seen the edit'
power_off alpha
hang_up
# shellcheck disable=SC2317 # until_true calls it
is_decided() { [ "$(domains beta)" = 'db -b----,' ] || grep -q 'could not give db' "$tmp/history"; }
pause=0.5 until_true 240 is_decided || fail 'no failover'
[ "$(domains beta)" = 'db -b----,' ] || fail 'db does not run on beta'
exit $bad
