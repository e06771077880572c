#!/bin/bash
# A failover by hand, without guard, is an incident until it is acknowledged.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

deck 0 c replicate db --to beta
stop_all alpha
without alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes
deck 6 no-alpha alarms --incidents
in_order '^alpha failed .* operator has confirmed' '^db restarted on beta .* lost its writes after' '^Next: Repair alpha'

round='alpha is back'
deck 0 c replicate db
deck 0 c alarms --incidents
says out 'kept on alpha as db-lost'
says out '^Next: xendeck acknowledge alpha'
tr -s '\n ' ' ' <"$tmp/out" | grep -q 'begin with deleted.db-lost: see xendeck volume list db\.' || fail 'it names no list with the volumes'
deck 0 c volume list db
says out ' deleted\.db-lost\.'
deck 0 c alarms
deck 1 c acknowledge gamma
says err "'gamma' has no incident"
deck 0 c acknowledge alpha
says out '^Acknowledged: alpha failed'
deck 0 c acknowledge
says out 'nothing to acknowledge'
