#!/bin/bash
# The first line of ha status counts the VMs that would stay down. The exit code stays 0.
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

printf '#!/bin/sh\necho Status: ON\n' | install /dev/fd/0 "$tmp/fence"
sed -i 's/name = "c";/& on_host_down = "auto";/' "$tmp/c.conf"
for h in alpha beta; do
	sed -i "s#name = \"$h\";#& fence = ( { agent = \"$tmp/fence\"; options = [ \"plug=$h\" ]; } );#" "$tmp/c.conf"
done
rm -r "$tmp/health"

setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/history" 2>&1 &
pid=$!
status_says '^c: HA armed, but 1 VM would stay down if its host failed$'
"$build/xendeck" -c "$tmp/c.conf" ha status --json >"$tmp/out" || fail 'the exit code has changed'
grep -q '"text": "HA armed".*"stay_down": 1,' "$tmp/out" || fail 'the JSON lacks the count'
exit $bad
