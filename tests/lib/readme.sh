# shellcheck shell=bash
# Prints the arguments of the README's import command, with other sizes.
readme_import() { # README MEMORY DISK
	sed -n '/^ *xendeck import /,/[^\\]$/p' "$1" | tr -d '\\\n' |
	    sed -E "s/^ *xendeck //; s/-r [0-9]+G/-r $2/; s/-f [0-9]+G/-f $3/"
}
