#!/bin/bash
# The rules for all VMs skip an isolated copy, until somebody protects it by name.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

configure 'backups = ( { match = "*"; every = "1 d"; } );
    replicas = ( { match = "*"; to = [ "alpha", "beta" ]; } );'
deck 0 c backup create db
deck 0 c rewind db --to "$(backup_id)" --as check --isolated --yes
deck 0 c backup run
[ ! -e "$tmp/store/c/check" ] || fail 'the schedule has backed up the copy'
deck 6 c status
says out 'xendeck replicate db'
lacks out 'replicate check'

round='by name'
deck 0 c protect check --backup daily --replica beta --yes
[ -e "$tmp/store/c/check" ] || fail 'the copy has no backup'
same /dev/alpha/check-xvda /dev/beta/replica.check..check-xvda
deck 0 c protection check
lacks out isolated
exit $bad
