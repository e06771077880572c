#!/bin/bash
# After a total loss, the hosts of the old site turn up with the only copy records.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

thin_hosts='alpha beta' configure
deck 0 c replicate db --to beta
deck 0 c backup create db --yes
stop_all alpha

lose_journal
thin_hosts=gamma configure
deck 0 c backup restore db --on gamma --yes

configure
deck 4 c start db
says err 'have both been written.*replica choose'
deck 0 c replica choose db --on gamma --overwrite --yes
deck 0 c start db
[ "$(domains gamma)" = 'db -b----,' ] && [ -z "$(domains alpha)" ] || unsafe 'db runs on its old disks'
exit $bad
