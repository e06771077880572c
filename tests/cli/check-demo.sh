#!/bin/bash
# What the demo starts with, and that the planner respects its kinds of storage.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

expect 0 --demo backup list web1 --json
says out 20990616T023000Z
expect 0 --demo history web1
in_order 'migrate web1 to adler' 'back up 4 VMs'
lacks out win-print
expect 0 --demo history -n 1 --json
says out '"vm": "db1"'
lacks out migrate

expect 0 --demo health
says out '^habicht +raid md0 +warning'
says out '^spatz +drbd ci +ok +Primary'
says out '^zeisig +drbd ci +ok +Secondary'

expect 0 --demo migrate ci --to zeisig --yes
expect 0 --demo move test-db --to spatz --yes
expect 4 --demo migrate sandbox2 --to spatz --yes
expect 0 --demo start test-mail
says out zeisig
for pool in vgs mirror local; do
	expect 0 --demo create -t debian12 --cluster lab --pool $pool -r 512M new
done
for vm in web4 test-mail; do
	expect 0 --demo clone $vm copy --yes
	expect 0 --demo delete $vm --yes
done
expect 0 --demo backup create ci sandbox2
expect 0 --demo backup restore web4 --yes
expect 0 --demo backup restore db1 --as copy --yes
expect 1 --demo update adler --yes
says err 'dns1 cannot migrate live, so the job would stop at adler'
expect 0 --demo update --cluster berlin --cold --yes
says out '^Updated 4 hosts'
expect 1 --demo migrate adler
says err 'adler is a host; expected a VM'
expect 4 --demo --read-only maintenance adler on --dry-run --json
says out '"host": "adler"'
exit $bad
