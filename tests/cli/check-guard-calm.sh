#!/bin/bash
# Guard polls a host less often while it promotes a replica there.
# tier: all
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

printf '#!/bin/sh\nFAKE=%s exec %s\n' "$tmp/beta" "$bin/fence_mock" | install /dev/fd/0 "$tmp/fence"
sed -i 's/name = "c";/& on_host_down = "auto";/' "$tmp/c.conf"
for h in alpha beta; do
	echo "secret-$h" >"$tmp/$h.password"
	sed -i "s#name = \"$h\";#& fence = ( { agent = \"$tmp/fence\"; options = [ \"ip=$h\" ]; password_file = \"$h.password\"; } );#" "$tmp/c.conf"
done
rm -r "$tmp/health"
echo 'refresh = "1 s"; replicas = ( { match = "db"; to = [ "beta" ]; every = "1 h"; max_loss = "5 h"; } );' >>"$tmp/c.conf"
before() { # TOOL CODE
	mv "$bin/$1" "$tmp/$1"
	printf '#!/bin/sh\n%s\nexec %s "$@"\n' "$2" "$tmp/$1" | install /dev/fd/0 "$bin/$1"
}
before xl "[ \"\$*\" != 'list -v' ] || echo poll >>\$FAKE/polls"
before lvrename "while [ -e $tmp/hold ]; do : >$tmp/held; sleep 0.1; done"

setsid "$build/xendeck" -c "$tmp/c.conf" guard >"$tmp/history" 2>&1 &
pid=$!
status_says 'alpha fails: db .*would restart'
: >"$tmp/hold"
power_off alpha
hang_up
until_true 200 test -e "$tmp/held" || fail 'the replica is not promoted'

# Load can only make these polls take longer.
began=$SECONDS
: >"$tmp/beta/polls"
pause=0.5 until_true 200 awk 'END { exit NR < 5 }' "$tmp/beta/polls" || fail 'beta is not polled'
[ $((SECONDS - began)) -ge 9 ] || fail "5 polls in $((SECONDS - began)) s"
rm "$tmp/hold"
until_true 200 grep -q 'end unpause db' "$tmp/beta/acts" || fail 'db does not run on beta'
exit $bad
