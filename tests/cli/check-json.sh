#!/bin/bash
# With --json, standard output holds JSON objects and nothing else.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

json() { # CODE PYTHON ARGS...: v is the list of objects, o the first
	expect "$1" --demo "${@:3}" --json
	python3 -S -c 'import json, sys
text, v = sys.stdin.read().strip(), []
while text:
    o, end = json.JSONDecoder().raw_decode(text)
    text, v = text[end:].strip(), v + [o]
o = v[0]
assert '"$2" < "$tmp/out" || fail "$2"
}

json 0 'o["memory_kb"] == 16 << 20 and o["domains"][0]["host"] == "adler"' info db1
json 0 'o["disks"][0]["vdev"] == "xvda" and o["nics"][0]["bridge"]' info web4
json 0 'len(o["numa"]) == 2' info adler
json 0 '"web1" in o["text"]' def web1
json 0 'len(v) == 4' def --diff web1
json 0 '"XEN" in o["log"]' dmesg adler
json 0 'o["name"] == "db1"' top -n 1 name=db1
json 0 'o["hosts"] == 6' config check
json 0 'o["jobs"][0]["state"] == "done"' pause web1 --yes
json 0 'o["jobs"] == []' unpause 'web*'
json 0 'o["plan"]["steps"] and o["jobs"][0]["state"] == "planned"' evacuate adler --dry-run
json 4 '"jobs" not in o' evacuate adler
json 0 'o["maintenance"] is False' maintenance adler
json 0 'o["jobs"]' maintenance adler on --dry-run
json 6 '[c["check"] for c in v if c["result"] == "problem"] == ["storage", "capacity", "alarms"]' doctor
json 6 'o["topic"] == "hosts" and o["count"] == 6 and all(("next" in c) == (c["result"] != "ok") for c in v)' status
json 6 'o["notifies"] is False' ha status
json 6 'o["subject"] == o["host"] == "habicht" and o["since_ms"] > 0' alarms
json 0 'o["is_protected"] is False and o["backup_ok"] is True and o["backup_age_ms"] // 60000 == 30' protection db1
json 0 '"backup_age_ms" not in o and "replica_age_ms" not in o' protection wiki
json 0 'o["date_ms"] % 86400000 == 150 * 60000 and o["failed"] is False' backup list web1
json 0 'len(v) == 3 and o["ok"] is True and o["time_ms"] > 0' replica list --demo=pair
json 0 'o["is_mirrored"] and o["is_lossless"] and "resync_percent" not in o' protection mail --demo=pair
json 0 'not o["is_mirrored"] and not o["is_lossless"]' protection db1 --demo=pair
expect 0 --demo=pair info db1 --format json
says out '"is_protected": true'
expect 2 --demo info db1 --format csv

both='[c["cluster"] for c in v] == ["berlin", "lab"]'
json 6 '{h["cluster"] for h in v} == {"berlin", "lab"} and len(v) == 6' outlook
json 0 "$both" fit 4GiB
json 0 "$both" plan balance

echo 'refrsh = "1s";' > "$tmp/bad.conf"
deck 3 bad config check --json
says out '"result": "error".*"line": 1'
exit $bad
