#!/bin/bash
# Advice fits the state of a pair: with a small peer, and after the return of a failed one.
# tier: all
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

rules='backups = ( { match = "*"; every = "daily"; } );'
without alpha

round='a backup without a schedule'
configure "$rules"
deck 0 c backup create db
configure
deck 6 c doctor --json
says out 'is a snapshot that grows until the next backup'
deck 0 c replicate db --to beta --yes

round='a small survivor'
install /dev/fd/0 "$tmp/beta/xl.info" <<-END
	#!/bin/sh
	echo '$(at beta xl info -n | sed 's/^\(free_memory *:\).*/\1 16/')'
END
deck 6 c outlook
says out '^alpha .*db'
lacks out 'db would start'
rm "$tmp/beta/xl.info"

round='a deleted VM returns with its host'
store_reports
stop_all alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes
deck 0 no-alpha stop db --yes
deck 0 no-alpha delete db --yes
configure "$rules"
for report in status doctor; do
	deck 6 c $report --json
	says out 'xendeck delete db'
	lacks out 'backup create'
done
deck 0 c delete db --yes
deck 0 c list
lacks out '^db '
exit $bad
