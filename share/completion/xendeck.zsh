#compdef xendeck
# Like the bash completion, this asks the program itself.
local -a source found stems
local i

for ((i = 2; i < CURRENT; i++)); do
	[[ $words[i] == <-> ]] && continue # after -c, that counts vCPUs
	case $words[i-1] in
	-c | --config) source+=(-c ${(Q)words[i]/#\~\//$HOME/}) ;;
	esac
	[[ $words[i] == --(demo*|config=*) ]] && source+=($words[i])
done
found=(${(f)"$($words[1] $source complete "${(@Q)words[2,CURRENT]}" 2>/dev/null)"})
(( $#found )) || { _files; return }
stems=(${(M)found:#*.}) found=(${found:#*.})
compadd -a found
compadd -S '' -a stems
