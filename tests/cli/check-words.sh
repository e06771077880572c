#!/bin/bash
# Messages, screens, help and user documentation avoid the retired terms, and
# the key actions that were named after them still work as aliases.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

retired='\b(swear(s|ing)?|oaths?|anew|nobody\s+(can|could)\s+tell)\b'

plain() { # FILE...; a term may span lines
	grep -rHzoiE "$retired" "$@" | tr '\0' '\n' > "$tmp/found"
	[ "${PIPESTATUS[0]}" = 1 ] || fail "retired terms: $(cat "$tmp/found")"
}

# Prints each C string on one line, with adjacent literals joined.
c_strings() { # FOLDER...
	local skip="/\*.*?\*/|'\\\\?.'|#include[^\n]*"
	grep -rhzoP --include='*.[ch]' \
	    "(?s)($skip)(*SKIP)(*F)|"'("(\\.|[^"\\])*+"[\s\\]*)+' "$@" |
	    sed -zE 's/"[[:space:]\\]+"//g; s/\\n/ /g; s/[^"]+$//' | tr '\0' '\n'
}

name='strings in the source'
# The exceptions are two aliases and a record type of the recording format.
c_strings core backends tui | grep -vxE '"(swear|plan-anew|oath)"' > "$tmp/strings"
grep -q 'to confirm that it is powered off' "$tmp/strings" || fail 'none found'
plain "$tmp/strings"
! grep -E -e '--sworn|sworn to' "$tmp/strings" || fail 'expected --confirm-down'

name='--confirm-down follows its caution'
# The life test checks the output of those that are put together.
grep -rh --include='*.sh' -e --confirm-down core backends | cat - "$tmp/strings" |
    grep -E '(add|use|with|xendeck) .*--confirm-down' > "$tmp/advice"
! grep -viE 'make sure that .*--confirm-down' "$tmp/advice" || fail 'expected "make sure that" before it'

name='a command that recovers a VM comes from the remedies'
# core/model lies below their table, and a step in backends has no model.
recovers='xendeck (failover|fence|repair|replicate|replica choose|unpause) %[.0-9]*s( |"|$)'
c_strings core/model | grep -E "$recovers" > /dev/null || fail 'the pattern finds nothing'
! c_strings --exclude-dir=model core tui | grep -E "$recovers" || fail 'expected remedy_refuse or remedy_clause'

name='advice has the spelling that the help shows'
# The exceptions are sentences about xendeck itself, and a set of nftables.
{
	grep -rh --include='*.sh' xendeck core backends | cat - "$tmp/strings" |
	    grep -oP '(xendeck |[ `]:)\K[a-z-]+( [a-z-]+)?'
	grep -oP '\.words = "\K[a-z-]+( [a-z-]+)?' core/protect/remedy_table.c
} | sort -u | grep -vE '^(logs?|has) |^guests$' > "$tmp/mentions"
grep -qx 'store add' "$tmp/mentions" || fail 'none found'
while read -ra words; do
	shown=$("$build/xendeck" help "${words[@]}" 2>&1 | grep -oP '^usage: xendeck\K( [a-z][a-z-]*)+' || :)
	[[ " ${words[*]} " == "$shown "* ]] || echo "${words[*]} ->$shown"
done < "$tmp/mentions" > "$tmp/out"
silent out

name='the explanations of alarms name no command'
! grep -E '[" ](:[a-z]|xendeck)' tui/views/alarm_words.c || fail 'expected a remedy instead'

name='screens and documentation'
plain README share/doc/*.md share/doc/internals/{fencing,guests,benchmarks}.md \
    share/{man,examples,completion} tests/screen/{golden,wall}

expect 0 help --all
plain "$tmp/out"

bind_key() { # ACTION KEY
	cat share/examples/simulator.conf - > "$tmp/keys.conf" <<< "keys = { $1 = \"$2\"; };"
}

for action in confirm-down swear replan plan-anew; do
	round=$action
	bind_key $action F12
	deck 0 keys config check
	bind_key $action Enter
	deck 3 keys config check
	says err "\"$action\" cannot have Enter"
done
exit $bad
