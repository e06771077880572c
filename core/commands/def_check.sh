# shellcheck shell=sh
# NAME [OLD]: asks xl about the definition on standard input, as a file of that name.
#
# xl only warns of a value that it cannot use, and goes on without it:
#   web.cfg:3: warning: parameter `vcpus' is not a valid number
#   Invalid parameter `mac'.
# With OLD, the path of the file that was edited, such a warning is a failure, unless xl
# has it for OLD too. Many guests from the time of xm run well with one.
umask 077
d=$(mktemp -d "${TMPDIR:-/tmp}/xendeck.XXXXXX") || exit 1
trap 'rm -rf "$d"' EXIT
trap 'exit 1' HUP INT TERM
program=$(command -v xl) || program=xl # sudo's PATH may lack /usr/local

# shellcheck disable=SC2086 # sudo has an option
ask() { { command ${XENDECK_SUDO:-} "$program" -N create -q "$1" >/dev/null; } 2>&1; }

# Prints the first invalid value of $said that $old lacks.
find_new_fault() {
	printf '%s\n' "$old" '-- new' "$said" | awk '
		$0 == "-- new" { is_new = 1 }
		/deprecated/ || !/:[0-9]+: warning: |^(Invalid|[Uu]nknown|unrecognized| +error)/ { next }
		{ fault = $0; sub(/^.*: warning: /, "", fault) }
		!is_new { known[fault]++ }
		is_new && known[fault]-- <= 0 { sub(/^.*\.cfg:/, "line "); sub(/: warning:/, ":"); print; exit }'
}

cat >"$d/$1" || exit 1
said=$(ask "$d/$1")
status=$?
[ -z "$said" ] || printf '%s\n' "$said" | sed 's|^/[^:]*/||' >&2
[ $status = 0 ] && [ -n "$said" ] && [ $# = 2 ] || exit $status
old=$(ask "$2")
fault=$(find_new_fault) || exit 1
[ -z "$fault" ] || { echo "xl would ignore a value: $fault" >&2; exit 1; }
