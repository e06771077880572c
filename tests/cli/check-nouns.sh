#!/bin/bash
# The help fits one screen, and leads from its nouns to every command. Both
# spellings of a command do the same.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

expect 0 --help
[ "$(wc -l <"$tmp/out")" -le 50 ] || fail 'more than 50 lines'
lacks out '.{81}'
in_order '^  vm .*list, show, create' '^  backup ' '^  host .*list' 'help --all' 'help completion'
nouns=$(sed -nE 's/^  ([a-z]+)  .*/\1/p; /^Further nouns:/,/^Options/{/^Options/d; s/.*://; s/,//gp}' "$tmp/out")
for noun in $nouns; do
	expect 0 "$noun" --help
	lacks out '.{81}'
	cat "$tmp/out" >>"$tmp/found"
done

expect 0 help --all
says out '^  --read-only '
lacks out 'shutdown|check-config'
lost=$(grep '^  [a-z]' "$tmp/out" | grep -vxFf "$tmp/found" || :)
[ -z "$lost" ] || fail "under no noun: $lost"

# A noun answers without a configuration.
expect 2 iso frobnicate
says err '^The verbs of iso: list, add, delete, copy'
expect 2 host stop
says err ' update, '
expect 2 backup frobnicate
says err '^The verbs of backup: '
expect 2 snapshot
says err ' rollback'
expect 2 disk add web1
says err 'missing SIZE \(xendeck disk add --help\)'
expect 0 backup -h
in_order '^  backup create ' '^  backup test ' '^  backup verify '
expect 0 notify --help
in_order '^  notify add ' '^  notify test '
expect 0 move --help
says out '^ +--pool'
expect 2 --demo move web1 --pool vgs --bogus
says err '^xendeck: move --pool: '

alike() { # GUESSED SHOWN
	# shellcheck disable=SC2086 # lists of words
	expect 0 --demo $2 --dry-run && mv "$tmp/out" "$tmp/old" && expect 0 --demo $1 --dry-run
	cmp "$tmp/out" "$tmp/old" || fail "differs from $2"
}
export XENDECK_SIM_QUIET=1
alike 'vm halt web1' 'shutdown web1'
alike 'host maintenance on adler' 'maintenance adler on'
alike 'stop web1' 'shutdown web1'
alike 'host fence adler on' 'fence adler on'
alike 'migrate web1 falke --cold' 'move web1 falke'
alike 'migrate sandbox2 --pool vgs --cold' 'move sandbox2 --pool vgs'
expect 0 --demo plan failback adler --json
says out '"return adler"'
exit $bad
