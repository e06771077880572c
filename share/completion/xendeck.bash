# bash completion for xendeck. It asks the program itself, which knows its
# commands, the configuration and the names that it last saw on the hosts.
_xendeck() {
	local i word words=() options=()

	# bash makes three words of --to=falke, and replaces only the last.
	for word in "${COMP_WORDS[@]:1:COMP_CWORD}"; do
		if [[ ${#words[@]} -gt 0 && ($word == = || ${words[-1]} == *=) ]]; then
			words[-1]+=$word
		else
			words+=("$word")
		fi
	done
	for ((i = 0; i < ${#words[@]} - 1; i++)); do
		[[ "${words[i]} ${words[i + 1]}" =~ ^-c\ [0-9]+$ ]] && continue # vCPUs
		case ${words[i]} in
		-c | --config) options+=(-c "${words[i + 1]/#\~\//$HOME/}") ;;
		--config=* | --demo*) options+=("${words[i]}") ;;
		esac
	done
	COMPREPLY=()
	while IFS= read -r word; do
		word=${word#--*=}
		[[ $word != *[^[:alnum:],._/-]* ]] || printf -v word %q "$word"
		[[ $word != *. ]] || compopt -o nospace 2>/dev/null
		COMPREPLY+=("$word")
	done < <("${COMP_WORDS[0]}" "${options[@]}" complete "${words[@]}" 2>/dev/null)
}
complete -o default -F _xendeck xendeck
