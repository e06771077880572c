#!/bin/bash
# Two hosts that differ only in CPU load, which is known from the second poll on.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

cat >"$tmp/busy.conf" <<'END'
simulator = {
	hosts = ( { name = "a"; cpus = 8; }, { name = "b"; cpus = 8; } );
	vms = ( { name = "busy1"; host = "a"; load = 90; }, { name = "busy2"; host = "a"; load = 90; },
		{ name = "idle1"; host = "b"; load = 1; }, { name = "idle2"; host = "b"; load = 1; } );
};
END
deck 0 busy plan balance
says out 'migrate busy[12] from a to b'
deck 0 busy balance --yes
says out 'busy[12] .* on b'
exit $bad
