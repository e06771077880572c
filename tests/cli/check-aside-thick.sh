#!/bin/bash
# A rollback on thick LVM keeps the present disks if they fit, and else needs --overwrite.
# shellcheck source=tests/lib/old.sh
. "$(dirname "$0")/../lib/old.sh"

group_has() { echo $(($1 << 10)) >"$tmp/alpha/free-kb"; } # MIB
disk=/dev/alpha/web-disk
tools_guest alpha web lvm
deck 0 c snapshot web old --yes
cp $disk "$tmp/old"
scribble $disk 0 1
cp $disk "$tmp/present"

round='without space'
group_has 20
deck 0 c snapshot rollback web old --stop --dry-run
says err 'ago \(snapshot old\)\. This cannot be undone: pool alpha lacks the space'
deck 4 c snapshot rollback web old --stop --yes
says err 'add --overwrite'
deck 4 c rewind web --to old --yes
ask 4 web -c "$tmp/c.conf" rewind web --to old
says out 'Type "overwrite web" to accept the risk'
cmp -s $disk "$tmp/present" || unsafe 'the present disk is destroyed'

round='with space'
group_has 900
deck 0 c snapshot rollback web old --stop --yes
same $disk "$tmp/old"

round='the undo needs none'
group_has 0
deck 0 c rewind web --undo --stop --yes
says out '^Rewound web to web-undone'
same $disk "$tmp/present"
has_guests alpha web

round='what has kept nothing is not undone by an older state'
group_has 900
deck 0 c snapshot web new --yes
group_has 20
ask 0 'overwrite web' -c "$tmp/c.conf" snapshot rollback web new --stop
deck 1 c rewind web --undo --yes
says err 'last rollback of web has left no disks.* --to web-rewound'
same $disk "$tmp/present"
exit "$bad"
