#!/bin/bash
# With many VMs, the dry run of an update checks only the first hosts, and says so.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

for vms in 500 501; do
	cat >"$tmp/$vms.conf" <<END
simulator = {
	hosts = ( $(seq -s, -f '{ name = "h%g"; }' 9) );
	vms = ( $(seq -s, -f '{ name = "vm%g"; host = "h1"; dormant = true; }' $vms) );
};
END
done
deck 0 500 update --dry-run
says err '^h9: no VM has to move'
deck 0 501 update --dry-run
says err '^h8: no VM has to move'
says err 'only the first 8 of 9 hosts were checked.* beginning with h9'
deck 0 501 update h9 --dry-run
says err '^h9: no VM has to move'
exit $bad
