# shellcheck shell=sh
# VM PATH...: fails if one of the files that the VM was started with is missing.

# Whether the path is certainly missing. A login without root cannot search every
# folder, and a folder in /dev may appear only when its devices are activated.
is_gone() { # PATH
	[ ! -e "$1" ] || return 1
	folder=${1%/*}
	case $folder in /dev/*) [ -d "$folder" ] || return 1 ;; esac
	until [ -e "$folder/" ] || [ -z "$folder" ]; do folder=${folder%/*}; done
	[ -x "$folder/" ]
}

vm=$1
shift
for path; do
	is_gone "$path" || continue
	printf '%s\n' "$vm: it would stay off, as it was started with $path, which is missing. Put that file back, or correct its definition and run: xendeck reboot $vm --cold" >&2
	exit 1
done
