#!/bin/bash
# A VM has moved to beta, and was put back on alpha by hand. Beta's record
# refuses the next move, before anything is copied.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

deck 0 c move db --to beta --with-disks --yes
cp -a "$tmp/beta/copies" "$tmp/records"
deck 0 c move db --to alpha --with-disks --yes
rm "$tmp"/alpha/copies/*
cp -a "$tmp"/records/* "$tmp/beta/copies"

deck 4 c move db --to beta --with-disks --yes
says err 'beta records disks of its own.*replica choose db --on alpha'
exhaustive || exit 0

deck 0 c replica choose db --on alpha --yes
deck 0 c replicate db --to beta --yes
deck 0 c move db --to beta --with-disks --yes
[ "$(domains alpha)/$(domains beta)" = '/db -b----,' ] || fail 'db does not run on beta alone'
exit $bad
