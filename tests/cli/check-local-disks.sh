#!/bin/bash
# Migrations, moves and plans that take local disks along, on the demo.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

demo() { expect "$1" --demo "${@:2}"; }

demo 4 migrate sandbox2 --to spatz --yes
says err 'with-disks'
demo 0 migrate sandbox2 --to spatz --with-disks --dry-run
in_order 'create ' 'copy .* to pool local on spatz, about [0-9]+ (s|min)' 'migrate sandbox2 to spatz, and set its old disks aside'
demo 0 migrate sandbox2 --to spatz --with-disks --bandwidth 1M --dry-run
says out 'min at the bandwidth limit'
demo 0 migrate sandbox2 --to spatz --with-disks --yes
says out 'sandbox2 runs on spatz.*purge sandbox2-moved'
demo 0 move sandbox2 --to spatz --with-disks --dry-run
in_order 'copy .* to pool local' 'shut sandbox2 down' 'copy the last changes' 'xl create'
demo 0 move sandbox2 --to spatz --with-disks --yes
says out 'sandbox2 runs on spatz'
demo 0 move test-mail --to spatz --pool local --dry-run
says err 'xendeck purge test-mail-moved$'
says err '^The snapshots of test-mail '
demo 0 migrate web1 --to falke --with-disks --dry-run
lacks out 'copy '
demo 4 migrate sandbox2 --to spatz --with-disks --pool vgs --yes
says err 'pool vgs is shared'
demo 4 migrate sandbox2 --to spatz --with-disks --pool locl --yes
says err 'locl'
demo 2 migrate sandbox2 --with-disks --bandwidth fast
demo 2 migrate sandbox2 --with-disks --max-downtime 1h

demo 0 replicate sandbox2 --to spatz
says out 'replica of sandbox2 on spatz'
demo 4 replicate web1 --to falke
says err 'no local volume'

# spatz lacks the memory for all VMs of zeisig.
demo 1 plan evacuate zeisig
says out 'sandbox2 .* is left'
demo 1 plan evacuate zeisig --with-disks -o "$tmp/plan"
says out 'migrate sandbox2 from zeisig to spatz: copies 2\.[34]G of disks'
demo 1 apply "$tmp/plan" --with-disks --yes
says out 'sandbox2 runs on spatz'
demo 1 maintenance zeisig on --with-disks --yes
says out 'sandbox2 runs on spatz'
says out 'sandbox2 comes back from spatz'
exit $bad
