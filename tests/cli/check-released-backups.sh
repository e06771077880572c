#!/bin/bash
# A store of 5799688e keeps working, with its journal and cache. Never regenerate the
# fixture. It had three backups of was/root, of which the first is kept. A second machine
# then pruned one, which the cache still lists.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

mkdir /run/was
tar -C /run/was --no-same-owner -xzf tests/fixtures/released/5799688e/backups.tar.gz
export XDG_STATE_HOME=/run/was/state
configure 'backups = ( { match = "db"; exclude = [ "xvdb" ];
    keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );'
sed -i "s|$tmp/store|/run/was/store|" "$tmp/c.conf"

deck 0 c backup list db
[ "$(grep -c ' db ' "$tmp/out")" = 2 ] || fail 'expected two backups'
says out 'kept.*year end'
deck 0 c backup verify db
says out 'all backups of db are intact'
deck 0 c backup restore db --as copy --yes
same /dev/alpha/copy-xvda /run/was/root
deck 0 c backup create db
lacks out vanished
deck 0 c backup prune --yes
says out 'pruned 1 '
deck 0 c backup verify db
deck 0 c alarms

round='its backups are watched from now on'
borg delete --first 1 /run/was/store/c/db
deck 1 c backup missing db
says err '\(kept\)'
exit $bad
