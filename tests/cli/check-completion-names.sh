#!/bin/bash
# Completion offers what is on real hosts, and never waits for one.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# shellcheck disable=SC2317 # until_true calls it
offers_db() { "$build/xendeck" -c "$tmp/ha.conf" complete stop '' | grep -qx db; }

deck 0 c complete stop ''
silent out
deck 0 c list
deck 0 c complete stop ''
says out '^db$'
lacks out alpha
deck 0 c volume list
deck 0 c list
deck 0 c complete create new --pool ''
says out '^alpha/pool$'

round='an old name goes'
deck 0 c rename db orders --yes
deck 0 c list
deck 0 c complete stop ''
says out '^orders$'
lacks out '^db$'
deck 0 c rename orders db --yes

round='commands run on another machine'
rm -r "$XDG_STATE_HOME/xendeck/names"
sed 's/migration =/ha = "hosts"; &/' "$tmp/c.conf" >"$tmp/ha.conf"
pause=0.4 until_true 120 offers_db || fail 'Tab fetches no names'
until_true 60 compgen -G "$XDG_STATE_HOME/xendeck/names/*.volumes" >/dev/null || fail 'no volumes'

round='no host answers'
unserve
deck 5 c list
deck 0 c complete stop ''
says out '^db$'
exit $bad
