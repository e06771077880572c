#!/bin/bash
# Without ha enable, the host that has guard's rules does not leave unnoticed.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world alpha
world beta
serve beta
export FAKE=$tmp/alpha HEALTH_ROOT=/nonexistent PATH=$PATH:$tmp/alpha/bin
cat >"$tmp/c.conf" <<END
clusters = ( { name = "c"; hosts = ( $(hosts beta),
  { name = "alpha"; transport = "local"; sudo = "no"; observer = "shell"; definitions = [ "$tmp/alpha/etc" ]; } ); } );
END
deck 0 c host remove alpha --dry-run

echo 'backups = ( { match = "*"; every = "daily"; } );' >>"$tmp/c.conf"
deck 4 c host remove alpha --dry-run
says err 'guard.* would leave with alpha.*config unset host.alpha'
deck 0 c host remove beta --dry-run

round='it is this machine, but has an SSH login'
uname -n >"$tmp/beta/host"
deck 4 c host remove beta --dry-run
says err 'guard.* would leave with beta'
deck 0 c config unset host.alpha --yes
exit $bad
