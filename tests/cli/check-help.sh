#!/bin/bash
# The help fits 80 columns and has examples; zsh completes.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

expect 0 help --all
lacks out '.{81}'
while read -ra words; do
	expect 0 "${words[@]}" --help
	lacks out '.{81}|sworn|swear'
	in_order '^Examples:' "^  xendeck ${words[*]}"
done < <(grep -oE '^  [a-z][a-z-]+( [a-z]+)?' "$tmp/out" | sort)
expect 0 backup --help
says out '^  backup create '

name=zsh
zsh -fc 'compadd() { print -l ${(P)@[-1]} }; words=("$@") CURRENT=$#
    . share/completion/xendeck.zsh' zsh \
    "$build/xendeck" -c share/examples/cluster.conf info '' > "$tmp/out"
in_order '^cs1$' '^db1$'
exit $bad
