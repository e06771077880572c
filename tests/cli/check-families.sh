#!/bin/bash
# The help fits one screen, and leads from there to the other commands.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

commands() { sed -nE 's/^  ([a-z][a-z-]*( [a-z][a-z-]+)?) .*/\1/p' "$tmp/out"; }

expect 0 --help
[ "$(wc -l <"$tmp/out")" -le 50 ] || fail 'more than 50 lines'
lacks out '.{81}'
in_order '^  status ' '^  wall ' '^  stop ' '^  failback ' 'help --all' 'help completion'
commands >"$tmp/found"
for family in $(commands); do
	expect 0 "$family" --help
	lacks out '.{81}'
	commands >>"$tmp/found"
done

expect 0 help --all
says out 'shutdown = stop'
says out '^  --read-only '
rare='pacemaker .*|autostart .*|guard.*|record|replay|run|(un)?pause|save|restore|trigger|sysrq|dump-core|sched'
with_option='(mem|vcpu|disk|nic|cd)-.*|relocate|rewind-.*|.*-all'
lost=$(commands | grep -vxFf "$tmp/found" | sed -E "/^($rare|$with_option)$/d")
[ -z "$lost" ] || fail "in no family: $lost"

# A family answers without a configuration.
expect 2 storage
says err '^  iso add '
expect 2 host reboot
says err '^  update '
expect 2 snapshot
says err '^  snapshot rollback '
expect 0 backup -h
in_order '^  backup create ' '^  backup test ' '^  backup verify '
expect 0 notify --help
in_order 'notify add --mail' '^Options'
expect 0 move --help
says out '^ +--pool'
expect 2 --demo move web1 --pool vgs --bogus
says err '^xendeck: move --pool: '

alike() { # NEW OLD
	# shellcheck disable=SC2086 # lists of words
	expect 0 --demo $2 --dry-run && mv "$tmp/out" "$tmp/old" && expect 0 --demo $1 --dry-run
	cmp "$tmp/out" "$tmp/old" || fail "differs from $2"
}
export XENDECK_SIM_QUIET=1
alike 'stop web1' 'shutdown web1'
alike 'failback adler' 'return adler'
alike 'host fence adler on' 'fence adler on'
alike 'ha hold --force' 'guard hold --force'
alike 'migrate web1 falke --cold' 'move web1 falke'
alike 'migrate sandbox2 --pool vgs --cold' 'relocate sandbox2 --pool vgs'
expect 0 --demo plan failback adler --json
says out '"return adler"'
exit $bad
