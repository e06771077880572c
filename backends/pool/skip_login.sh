# shellcheck shell=sh
# COMMAND...: prints what follows the mark, which is $0, and ends with the command's
# status. Like ssh, it does not keep a migration's lock, which is descriptor 9.
exec 3>&1 4>&- 9<&-
skip() {
	while IFS= read -r line; do
		case $line in *"$0") exec cat ;; esac
	done
}
status=$({ { "$@" 3>&- 4>&-; echo $? >&4; } | skip >&3; } 4>&1)
exit "${status:-255}"
