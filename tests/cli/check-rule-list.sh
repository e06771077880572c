#!/bin/bash
# rules and rule set: the list, broken rules and their moves, the changed
# forecast, and changes to patterns.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

# If a fails, b has memory for only one of db1 and db2.
cat >"$tmp/c.conf" <<'END'
clusters = ( { name = "c"; hosts = ( { name = "a"; transport = "sim"; }, { name = "b"; transport = "sim"; } ); } );
vms = ( { match = "db1"; priority = 2; home = "a"; },
    { match = "*2"; start_order = 3; },
    { match = "*"; priority = 4; allowed_hosts = [ "a", "b" ]; } );
backups = ( { match = "db*"; at = "02:30"; } );
simulator = { hosts = ( { name = "a"; memory = "40 GiB"; }, { name = "b"; memory = "24 GiB"; } );
    vms = ( { name = "db1"; host = "a"; memory = "8 GiB"; }, { name = "db2"; host = "a"; memory = "8 GiB"; },
        { name = "test1"; host = "b"; memory = "8 GiB"; }, { name = "ns1"; host = "b"; memory = "256 MiB"; },
        { name = "ns2"; host = "b"; memory = "256 MiB"; } ); };
END
cp "$tmp/c.conf" "$tmp/first"
tells() { grep -qE -- "$1" "$tmp"/{out,err} || fail "it lacks: $1"; }

deck 0 c rules
says out '^db1 +2 +5 +a +db1 .*02:30'
says out '^ns1 +4 +5 +a,b +\* *$'

round='the forecast'
deck 4 c rule set test1 --priority 9
tells 'If a fails: db2 would now restart, and test1 would be stopped\.'
cmp "$tmp/c.conf" "$tmp/first"
deck 0 c set db2 --start-order 1
tells 'the same VMs restart'

round='a broken rule, and its move'
deck 0 c rule set 'ns*' --apart-from each-other
says c.conf '"ns\*"'
deck 0 c rules --broken
says out '^ns1 +apart .*xendeck migrate ns1 --to a +ns2 runs on b too'
lacks out '^db1'
deck 0 c migrate ns1 --to a --dry-run
exhaustive || exit 0

round='each kind of broken rule'
broken() { # PATTERN WORDS...
	cp "$tmp/first" "$tmp/c.conf"
	deck 0 c rule set "${@:2}" --yes
	deck 0 c rules --broken
	says out "$1"
}
broken '^ns1 +home .*migrate ns1 --to a +b is not its home, a' ns1 --home a
broken '^ns2 +allowed .*migrate ns2 --to a ' ns2 --allowed-hosts a
broken '^ns2 +allowed .*not b .*migrate ns2 --to a ' ns2 --forbidden-hosts b
broken '^db2 +together .*migrate db2 --to b ' ns1 ns2 db2 --together-with each-other
lacks out '^ns'
round='a move that would break another rule is not offered'
broken '^ns1 +apart' ns1 --apart-from ns2 --allowed-hosts b
lacks out 'migrate ns1'
says out 'migrate ns2 --to a'
deck 2 c rule set ns1 --together-with ns2
says err 'keeps ns1 and ns2 apart'
deck 0 c rule set ns1 ns2 --apart-from none --together-with each-other
deck 0 c rules --broken
lacks out '^ns'

round='a PV guest gets a cold move'
sed 's/name = "ns1";/& type = "pv";/' "$tmp/first" >"$tmp/c.conf"
deck 0 c rule set ns1 --home a --yes
deck 0 c rules --broken
says out 'migrate --cold ns1 --to a'
deck 0 c migrate --cold ns1 --to a --dry-run

round='none with names replaces the list, and keeps the groups that it names'
cp "$tmp/first" "$tmp/c.conf"
deck 0 c rule set ns1 --apart-from ns2,db1 --yes
deck 0 c config set group.apart-2.hard true --yes
deck 0 c rule set ns1 --apart-from none,db1,db2 --yes
deck 0 c rules ns1
says out ' db1,db2 '
lacks out ns2
says c.conf 'hard = true'

round='bad input changes nothing'
cp "$tmp/first" "$tmp/c.conf"
for words in '--start-order 0' '--priority 10' '--allowed-hosts z' '--allowed-hosts z*' \
	'--allowed-hosts ,' '--apart-from each-other' '--together-with ns1'; do
	read -ra options <<<"$words"
	deck 2 c rule set ns1 "${options[@]}"
done
cmp "$tmp/c.conf" "$tmp/first"
expect 2 --demo rule set '*' --priority 2
says err 'different clusters'
expect 0 --demo rule set 'berlin/db*' --start-order 4
expect 1 --demo rules nix

# Whatever the entries have become, a change reaches exactly its VMs, and leaves
# every other setting of every VM.
table() {
	deck 0 c rules --format csv
	tr -d '\r' <"$tmp/out" | sed '1d; s/"a,b"/a b/' | cut -d , -f 1,3-6 | sort
}
operands=('*' 'db*' '*1' '*2' 'ns?' 'n*' db1 ns2 test1)
changes=('2 --priority 1' '2 --priority 3' '3 --start-order 2' '3 --start-order 7'
	'4 --home a' '4 --home b' '4 --home none' '5 --allowed-hosts all')
RANDOM=${SEED:-1}
table >"$tmp/expected"
for i in {1..25}; do
	operand=${operands[RANDOM % ${#operands[@]}]}
	read -r column option value <<<"${changes[RANDOM % ${#changes[@]}]}"
	round="change $i: $operand $option $value"
	deck 0 c rule set "$operand" "$option" "$value" --yes
	case $value in none | all) value= ;; esac
	while IFS=, read -ra cells; do
		# shellcheck disable=SC2053 # a pattern
		[[ ${cells[0]} != $operand ]] || cells[column - 1]=$value
		printf '%s,%s,%s,%s,%s\n' "${cells[@]:0:4}" "${cells[4]:-}"
	done <"$tmp/expected" >"$tmp/next"
	mv "$tmp/next" "$tmp/expected"
	table | diff "$tmp/expected" - || fail 'other settings than expected'
done
