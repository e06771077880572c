#!/bin/bash
# A guest changes more of its disk than a migration copies meanwhile. It is told so
# during the first copy, which would take over three minutes here.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

has_begun() { cmp -s -n 4096 /dev/alpha/root /dev/beta/xdtmp.*..root; }
scribble /dev/alpha/root 0 3072

begin -c "$tmp/c.conf" migrate db --to beta --with-disks --bandwidth 60K --yes
until_true 60 has_begun || fail 'the copy did not begin'
scribble /dev/alpha/root 0 3072
ends 1
says err 'db writes faster than its disks can be copied: it changed 12M while'
[ "$(domains alpha)" = 'db -b----,' ] || fail 'db has left alpha'
has_volumes alpha 'data root'
has_volumes beta '*'
exit $bad
