#!/bin/bash
# Several VMs never get what only one can have.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

while IFS='|' read -r line what; do
	read -ra words <<<"$line"
	expect 2 --demo "${words[@]}" --yes
	says err "several VMs cannot share $what"
done <<'END'
rename web* www|a name
save web1,db1 /srv/saved|a file
dump-core web1,db1 /srv/core|a file
restore web4,win-old /srv/saved|a file
disk attach web1,db1 phy:/dev/vgs/data,xvdd,w|a writable disk
nic attach web1,db1 bridge=xenbr0 mac=00:16:3e:00:00:01|an address
nic attach web1,db1 bridge=xenbr0 ip=192.0.2.9|an address
END

expect 0 --demo save web1,db1 --dry-run
expect 0 --demo disk attach web1,db1 phy:/dev/vgs/data,xvdd,r --dry-run
expect 0 --demo nic attach web1,db1 bridge=xenbr0 --dry-run
exit $bad
