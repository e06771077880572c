#!/bin/bash
# After any two commands that set one fact, the second value is in effect, or it has failed.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

try() { "$build/xendeck" --demo=sandbox "$@" --yes >"$tmp/out" 2>"$tmp/err"; }
ways=(set 'rule set' protect)

n=0
for first in "${ways[@]}"; do
	for second in "${ways[@]}"; do
		value=$((n++ % 2 ? 5 : 1))
		round="$first, then $second with $value"
		# shellcheck disable=SC2086 # a command of two words
		try $first db1 --priority 9 && try $second db1 --priority $value || { says err 'first run'; continue; }
		expect 0 --demo=sandbox rules db1 --format json
		says out "\"priority\": *$value\\b"
	done
done

round='a description'
expect 0 --demo=sandbox config set vm.db1.description old --yes
expect 0 --demo=sandbox set db1 --description new --yes
expect 0 --demo=sandbox list desc:new
says out '^db1 '

round='protect undoes unprotect'
expect 0 --demo=sandbox unprotect db2 --yes
expect 0 --demo=sandbox protect db2 --yes
says err 'Resume the replication of db2'
expect 0 --demo=sandbox protection db2
says out '^db2 .*automatic'
exit $bad
