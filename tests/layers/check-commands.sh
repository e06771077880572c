#!/bin/bash
# What a command does follows from its entry. So no code searches a usage, or
# singles a command out by its name or address; only the reader looks names up.
# And each noun's commands lie in its own folder.
set -u
cd "$(dirname "$0")/../.." || exit 1

entry='\b(verb|code|entry)->|[>.]verb->|\(\*v\)->'
search='\b(strn?(case)?cmp|strstr|strr?chr|str_(same|begins|after)|globs_(match|fits)|fnmatch|items_has)\s*\('
# A call of one of those functions, up to a command's name or usage among its arguments.
searches="$search([^();]|\([^()]*\))*?(($entry)(name|help|line_args)|operands\[\w+\]\.name)\b"
compares='[=!]=\s*&(verb|screen)_\w+|&(verb|screen)_\w+\s*[=!]='
# Where v is a command, and o one of its options or operands.
own="$search([^();]|\([^()]*\))*?\b(v->(name|help|line_args)|o->(value|help))\b"

breaches() { # FOLDER
	grep -rHzoP --include='*.c' --exclude=parse.c "$searches|$compares" "$1"
	grep -rlP --include='*.c' 'struct verb(_option|_operand)? \*[vo]\b|FOR_EACH_VERB' "$1" |
	    grep -vE '/call/(noun|parse|usage)\.c$|/cli/complete\.c$' | xargs -r grep -HzoP "$own"
}

planted=$(mktemp -d)
trap 'rm -r "$planted"' EXIT
for code in 'strcmp(call->verb->name, "a")' $'globs_match("a b",\n\tcall.verb->name)' \
    'call->verb == &verb_a' 'struct verb *v; strstr(v->help, "VM")'; do
	echo "$code" >"$planted/a.c"
	[ -n "$(breaches "$planted" | tr '\0' '\n')" ] || { echo "the check misses: $code"; exit 1; }
done
! breaches tui | tr '\0' '\n' | grep . || exit 1

# The help lists each noun's commands below its name.
"${XENDECK_BUILD:?}/xendeck" help --all | sed '/^Options:/,$d' |
    sed -nE 's/^([a-z]+):$/: \1/p; s/^  (.{18}[^ ]*( --[a-z]+)?) .*/\1/p' >"$planted/commands"
[ "$(wc -l <"$planted/commands")" -gt 150 ] || { echo 'the help is not understood'; exit 1; }
while read -r name; do
	if [[ $name == :* ]]; then
		noun=${name#: }
	elif ! grep -rqF ".name = \"$name\"," "tui/cmd/$noun"; then
		echo "tui/cmd/$noun lacks the entry of $name"
	fi
done <"$planted/commands" | { ! grep .; }
