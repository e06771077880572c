#!/bin/bash
# --format: one JSON object or CSV record for each line of a table.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

rows() { # CODE PYTHON ARGS...: v is the list of JSON objects, c of CSV records
	expect "$1" "${@:3}" --format json
	mv "$tmp/out" "$tmp/json"
	expect "$1" "${@:3}" --format csv
	python3 -S -c 'import csv, json, sys
v = [json.loads(line) for line in open(sys.argv[1])]
c = list(csv.DictReader(open(sys.argv[2], newline=""), strict=True))
assert len(v) == len(c) > 0
assert all(set(o) - set(r) == set(sys.argv[3].split()) and None not in r.values() for o, r in zip(v, c))
assert '"$2" "$tmp/json" "$tmp/out" "${only_json:-}" || fail "$2"
}

expect 0 --demo list
lines=$(($(wc -l < "$tmp/out") - 1))
rows 0 "len(v) == $lines" --demo list
rows 0 'v[0]["net_received"] >= 0 and v[0]["cpu_percent"] >= 0' --demo list name=db1
rows 0 'v[0]["memory_kb"] > 0 and c[0]["cpu_percent"] == ""' --demo list name=web4
only_json=is_off rows 0 'len(v) == 6 and v[0]["memory_kb"] > v[0]["memory_used_kb"]' --demo list hosts
rows 0 'len(v) == 2' --demo top -n 2 -d 0.2 name=db1
rows 0 'int(c[0]["size_kb"]) == v[0]["size_kb"]' --demo volume list
only_json='made ended partly adopted steps' rows 0 'c[0]["job"] == v[0]["job"]' --demo history
only_json='host item since' rows 6 'c[0]["kind"] == v[0]["kind"]' --demo alarms
only_json='down unknown rough failures survivable' rows 6 'len(v) == 6' --demo outlook

cat > "$tmp/odd.conf" << 'EOF'
clusters = ({ name = "c"; hosts = ({ name = "h"; transport = "sim"; }); });
simulator = { hosts = ({ name = "h"; memory = "8 GiB"; cpus = 4; });
	vms = ({ name = "=1+1,\"a\""; host = "h"; }); };
EOF
rows 0 'c[0]["name"] == chr(39) + v[0]["name"] and v[0]["name"][0] == "="' \
    -c "$tmp/odd.conf" list

expect 2 --demo list --format xml
expect 2 --demo list --format csv --json
exit $bad
