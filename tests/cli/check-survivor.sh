#!/bin/bash
# While a fenced host stays off, its fence device is the proof for a start.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

power_is() { printf '#!/bin/sh\ngrep -q action=status || exit 0\necho Status: %s\nexit %s\n' "$@" | install /dev/fd/0 "$tmp/fence"; }
answers_pings() { ln -sf "/bin/$1" "$tmp/alpha/bin/ping"; }
beta_has() { [ "$(domains beta)" = "$1" ] || fail "beta runs $(domains beta)"; }

without alpha
sed "s#name = \"alpha\";#& fence = ( { agent = \"$tmp/fence\"; } );#" "$tmp/no-alpha.conf" >"$tmp/fenced.conf"
power_is OFF 2
scribble /dev/alpha/root 0 16
deck 0 c replicate db --to beta
stop_all alpha
answers_pings false
for command in 'fence alpha off' 'failover alpha'; do
	# shellcheck disable=SC2086 # several words
	deck 4 fenced $command --yes
	says err 'add --unverified'
done
deck 0 fenced config set cluster.c.fence_verified_only false --yes
deck 0 fenced fence alpha off --yes
deck 4 fenced start db --yes # only a failover uses the replica
deck 0 fenced failover alpha --yes
deck 0 fenced backup create db
scribble /dev/beta/root 0 16

deck 4 no-alpha backup restore db --stop --yes
says err 'xendeck start db --confirm-down db'
power_is ON 0
deck 1 fenced backup restore db --stop --yes
beta_has 'db -b----,'
power_is OFF 2
deck 0 fenced backup restore db --stop --yes
same /dev/{alpha,beta}/root
beta_has 'db -b----,'

deck 0 fenced shutdown db --yes
deck 4 no-alpha start db
power_is ON 0
deck 1 fenced start db
beta_has ''
power_is OFF 2
answers_pings true
deck 1 fenced start db
beta_has ''
answers_pings false
deck 0 fenced start db
beta_has 'db -b----,'
exhaustive || exit 0

ln -s /bin/true "$tmp/alpha/bin/ovs-vsctl" # it has every bridge
power_is ON 0
deck 1 fenced create early --image /dev/alpha/data --setup none --type hvm --on beta --keep-identity --yes
says err 'alpha'
beta_has 'db -b----,'
power_is OFF 2
deck 0 fenced create web --image /dev/alpha/data --setup none --type hvm --on beta --keep-identity --yes
beta_has 'db -b----,web -b----,'
exit $bad
