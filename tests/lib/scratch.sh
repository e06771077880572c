# shellcheck shell=bash
# Checks name their files from the top of the source, but must not work there: a path
# that comes out empty would mean the checkout. So they work in a folder of links.

source_top=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd) || exit 1

enter_scratch() { # NEW-FOLDER
	mkdir "$1" && cd "$1" && ln -s "$source_top"/* . || exit 1
}

# Under tests/run, a command that fails outside a function ends the check through its fail.
# A check judges xendeck's exit code itself, and a process may end before it is killed.
stop_at_errors() {
	[ -z "${XENDECK_CHECK:-}" ] || trap 'judge_error $? "$BASH_COMMAND"' ERR
}

judge_error() { # EXIT-CODE COMMAND
	case $2 in
	*'xendeck"'* | 'kill '* | wait*) ;;
	*) fail "exit code $1 of: $2" ;;
	esac
}
