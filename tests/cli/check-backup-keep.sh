#!/bin/bash
# backup keep marks the backup in each store, although their IDs differ.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure "stores = ( { name = \"far\"; location = \"$tmp/far\"; } );
    backups = ( { match = \"db\"; exclude = [ \"xvdb\" ]; stores = [ \"main\", \"far\" ]; } );"
marks() { for store in store far; do borg list --short "$tmp/$store/c/db" | grep -c '\.keep$'; done | xargs; }

stop_all alpha
deck 0 c backup create db --store main
id=$(backup_id)
until [ "$(date -u +%Y%m%dT%H%M%SZ)" != "$id" ]; do sleep 0.1; done
deck 0 c backup create db --store far
deck 0 c backup keep db --note 'before the upgrade'
[ "$(marks)" = '1 1' ] || unsafe "the stores have these marks: $(marks)"
exhaustive || exit $bad

deck 0 c backup keep db "$id" --release --yes
[ "$(marks)" = '0 0' ] || fail "the release leaves these marks: $(marks)"
deck 0 c backup keep db "$id" --store main
[ "$(marks)" = '1 0' ] || fail "--store sets these marks: $(marks)"
exit $bad
