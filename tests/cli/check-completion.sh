#!/bin/bash
# bash completion, in a real bash: the words that a line offers.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
export PATH=$build:$PATH
# shellcheck source=share/completion/xendeck.bash
. share/completion/xendeck.bash

# offers WANTED WORD...: the last word is what is being typed
offers() {
	local want=$1
	shift
	COMP_WORDS=(xendeck "$@")
	COMP_CWORD=$#
	COMPREPLY=()
	_xendeck
	[ "${COMPREPLY[*]}" = "$want" ] ||
	    fail "offers '${COMPREPLY[*]}' instead of '$want'"
}

conf=share/examples/cluster.conf
offers 'checks check-config' ch
offers 'volume' vol
offers 'reboot restore rename repair rehearse relocate replicate replica record replay' re
offers '--json' --demo list --js
offers 'cs1 cs2 cs3' -c $conf info cs
offers 'db1 erp cs1 cs2 cs3' --config $conf info ''
offers 'cs3' -c $conf trust cs3
offers 'db1' -c $conf vnc db
offers '--no-viewer' vnc --no
offers '' -c $conf info nobody
offers '' -c /nonexistent info ''
offers '' -c share/exa
offers '' nonsense x
exit $bad
