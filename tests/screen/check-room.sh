#!/bin/bash
# The demo's screens use a large terminal, and show titles and one format of memory.
set -eu
cd "$(dirname "$0")/../.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

cat >"$tmp/scene" <<'END'
xendeck --demo=pair
until HA armed
keys 2
until on adler
shot storage
keys 7
wait 2
shot protection
keys 8
wait 2
shot settings
keys 1:config get --all<Enter>
wait 2
keys /test_every<Enter>
shot setting
keys <Esc>1:outlook<Enter>
until restarts
wait 2
shot forecast
keys q:plan evacuate adler<Enter>
until steps
shot plan
keys q:db1<Enter><Enter>
shot vm
keys q:adler<Enter><Enter>
shot host
END
OUT=$tmp SIZES=160x45 THEMES=text tests/screenshots/run "${XENDECK_BUILD:?}" "$tmp/scene"

shows() { # SHOT REGEX...
	local screen=$tmp/$1-160x45-text.txt pattern
	for pattern in "${@:2}"; do
		LC_ALL=C.UTF-8 grep -qE -- "$pattern" "$screen" && continue
		cat "$screen"
		echo "$1 does not show: $pattern"
		exit 1
	done
}

shows storage '┌ local on adler .*┌ local on falke .*┌ mirror of berlin' 'Disk of adler' \
	'^.{44} SIZE ' '^.{44} 200G ' '^.{44} 8\.0G +2\.4G +2\.4G in all +web1' 'replica of db2'
shows protection 'Backed up 4 of 4 .*Fail over 4 of 4'
shows settings 'Poll hosts every +1 s' 'Heartbeat URL +not set'
shows setting ' never +backup\.\*\.test_every'
shows forecast 'If adler fails.*If falke fails' 'restart: db1, web1 .*restart: db2, mail' 'CPU of db1'
shows plan '┌ adler .*┌ falke ' 'Then .* 16G/32G' '\+db1 \+web1' 'leaves 18G free'
shows vm 'Memory +4\.0G, at most 4\.0G'
shows host 'dom0 +4\.0G'
! grep '[KMG]iB' "$tmp"/*.txt
