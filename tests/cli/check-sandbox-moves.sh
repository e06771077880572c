#!/bin/bash
# Simulated moves take local disks along, and can be cancelled, as real ones.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

unset XENDECK_SIM_SHARED
box() { # CODE ARGS...
	pass_demo_time 1000
	expect "$1" --demo=sandbox "${@:2}"
}
is_at_home() { # VM
	box 0 list "name=$1"
	says out "^$1 +adler +running"
	box 0 volume list "$1"
	says out "^adler +local +$1 .*disk of $1"
}

round='a cancelled migration'
begin --demo=sandbox migrate db1 falke --yes
until_true 120 grep -qs 'migrate db1.* \.\.\.' "$tmp/out" "$tmp/err" || fail 'it does not begin'
kill -INT "$pid"
ends 1
is_at_home db1

round='protect has nothing to change'
box 0 protect db1 --yes
says out '^db1 is .*protected'

round='an update'
box 0 unprotect web1 --replica --yes
box 0 replica delete web1 --yes
box 1 update adler --yes
says err 'web1 cannot move'
box 0 update adler --with-disks --yes
is_at_home db1
says out '^falke .*replica of db1'
is_at_home web1
says out '^falke +local +deleted\.web1'
box 0 migrate db1 falke --yes
exit $bad
