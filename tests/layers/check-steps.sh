#!/bin/bash
# The keys and names of steps are strings only in their tables, and in the journal's
# migration, which must keep those of the old rows.
set -euo pipefail
cd "$(dirname "$0")/../.."
keys=$(grep -oE '"[a-z0-9_]+"' core/commands/stepargs_table.h | tr -d '"' | sort -u | paste -sd '|')
names=$(tr -d '\n' <core/commands/taskstep_table.h | grep -oE 'STEP\([A-Za-z_, ]+"[a-z_]+"' | cut -d '"' -f 2 | paste -sd '|')
bad=0

forbid() { # WHAT EXAMPLE REGEX
	grep -qE "$3" <<<"$2" || { echo "the check misses: $2" && exit 1; }
	if grep -rnE "$3" core backends tui --include='*.[ch]' --include='*.sql' |
	    grep -vE '^(core/commands/(stepcodec|stepfields|taskstep)|backends/journal/journal_migrate)\.'; then
		echo "^ $1"
		bad=1
	fi
}

forbid 'a key as a string' 'stepcodec_has_key(lines, "vm")' 'stepcodec_has_key|stepfields\.h'
forbid 'a key as a string' 'strstr(r->body, "\nvm=")' "\b(body|args|lines)\b.*([\"']|\\\\n)($keys)="
forbid "a step's name as a string" 'strcmp(r->arg2, "promote")' "(arg2\b|taskstep_named).*[\"']($names)[\"']"
exit $bad
