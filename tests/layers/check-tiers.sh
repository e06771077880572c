#!/bin/bash
# No safety assertion waits for a release: see tiers.py. The folders that are left out
# need containers or libguestfs.
XENDECK_BUILD=. # no program is needed
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

examples=()
example() { # NAME LINE...
	printf '%s\n' '. tests/lib/ha.sh' "${@:2}" >"$tmp/$1"
	examples+=("$tmp/$1")
}
cut='exhaustive || exit 0'
example late-below "unsafe 'one'" "$cut" "true || unsafe 'two'"
example late-whole '# tier: all' 'same a b'
example late-block 'if exhaustive; then' $'\tbackup_is_whole 1' 'fi'
example late-line '! exhaustive || same a b'
example late-rest 'if ! exhaustive; then' $'\texit 0' 'fi' 'same a b'
example late-helper 'is_kept() {' $'\ttrue || unsafe lost' '}' 'same a b' "$cut" is_kept
example late-refusal 'add() { deck "$1" c add; }' 'add 0' "$cut" 'add 4'
example late-on-host "$cut" 'on alpha 4 start db'
example fine-both 'same a b' 'deck 4 c stop' "$cut" 'backup_is_whole 1' 'expect 4 start'
example fine-after 'if exhaustive; then' $'\tdeck 0 c list' 'fi' 'same a b'
example fine-words "$cut" '# unsafe' 'says out "the same 4"' 'scribble disk 4 1'
example fine-excused "$cut" 'same a b'
printf '%s\n' "$tmp/fine-excused same: a reason" "$tmp/late-below unsafe: a reason" >"$tmp/exceptions"

name='the rule'
! tests/layers/tiers.py "$tmp/exceptions" "${examples[@]}" 2>"$tmp/err" || fail 'it finds nothing'
for file in "$tmp"/late-*; do says err "^$file:[0-9]+: only"; done
says err 'needless: .*late-below'
lacks err fine-

name='the checks'
mapfile -t scripts < <(printf '%s\n' tests/*/check-*.sh | grep -vE '^tests/(cluster|guests)/|/check-tiers')
tests/layers/tiers.py tests/layers/tiers-exceptions "${scripts[@]}" || fail 'move these up into make check'
