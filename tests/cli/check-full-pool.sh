#!/bin/bash
# A thin pool whose data or metadata is nearly full keeps no snapshot of a round or of
# a backup, even while the store is away.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

deck 0 c protect db --backup daily --replica beta --exclude xvdb --yes
echo '1 93.10' >"$tmp/beta/used"
deck 4 c replicate db
says err 'lvextend --poolmetadatasize .* /dev/beta/pool'
exhaustive || exit 0

echo '1 99.00' >"$tmp/beta/used"
deck 1 c volume create more 4M --on beta --yes
says err 'extend its metadata'
mv "$tmp"/{beta,alpha}/used
deck 1 c replicate db
says err 'lvextend --poolmetadatasize .* /dev/alpha/pool'
one_sentence # a removal that failed would add another
has_volumes alpha 'data root'

round='without a rule'
rm "$tmp/alpha/used"
deck 0 c backup create db
configure ''
"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out"
says out 'xdbase'

round='the store is away'
has_volumes alpha 'data root xdbase..root'
mv "$tmp"/{store,away}
echo 97 >"$tmp/alpha/used"
deck 1 c backup create db
has_volumes alpha 'data root'
exit $bad
