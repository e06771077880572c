#!/bin/bash
# tier: all
# The snapshots that f95c8ac8 made keep working. Never regenerate the fixture.
# snapshots.tar.gz has the thin pool after the snapshot "one", a rollback to another,
# which cost it its origin, and the snapshot "two". A disk begins with "LABEL NAME".
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

tar -C "$tmp" --no-same-owner -xzf tests/fixtures/released/f95c8ac8/snapshots.tar.gz
cp "$tmp"/volumes/* /dev/alpha
while read -r snapshot origin; do
	stat -c %i "/dev/alpha/$origin" >"$tmp/alpha/origin.$(stat -c %i "/dev/alpha/$snapshot")"
done <"$tmp/origins"

roll_back() {
	deck 0 c snapshot rollback db "$1" --stop --yes
	[ "$(head -qn 1 /dev/alpha/{root,data} | xargs)" = "$1 root $1 data" ] || fail "db is not at $1"
}

deck 0 c snapshot list db
says out '^db +one .* alpha +ready'
says out '^db +two .* alpha +ready'
roll_back two
deck 0 c move db --to beta --with-disks --yes
deck 0 c snapshot delete db two --yes
deck 0 c move db --to alpha --with-disks --yes
roll_back one
deck 0 c purge --all --yes
has_volumes alpha 'data root snap.one..data snap.one..root'
exit $bad
