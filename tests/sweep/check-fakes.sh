#!/bin/bash
# The real scripts give the answers of tests/sweep/contract, to which the fake hosts are held.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
cat core/commands/needs.sh backends/observe/sharemounts.sh backends/pool/host_*.sh backends/pool/host.sh >"$tmp/host.sh"

operate() {
	case $1 in
	scribble) scribble "$2" $(($3 * 16)) 16 ;;
	open) : >"$tmp/alpha/held.$(stat -c %i "$2")" ;;
	*) FAKE=$tmp/alpha PATH=$tmp/alpha/bin:$PATH COPIES_DIR=$tmp/copies sh "$tmp/host.sh" "$@" ;;
	esac </dev/null
}

follow_contract() {
	local line words pattern answer
	while read -r line; do
		read -ra words <<<"${line% =>*}"
		pattern=${line#*=>}
		name=$line answer=fails
		if operate "${words[@]//\~/$'\n'}" >"$tmp/out" 2>"$tmp/err"; then answer=$(tr '\t\n' ' ;' <"$tmp/out"); fi
		# shellcheck disable=SC2053 # it is a pattern
		[[ $answer == ${pattern# } ]] || fail "the answer is: $answer"
	done < <(grep -v '^#' tests/sweep/contract)
}

follow_contract
