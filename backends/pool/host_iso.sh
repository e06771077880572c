# shellcheck shell=sh
# A host's directory of ISOs: see backends/task/isos.c.

iso_list() { # DIRECTORY
	for file in "$1"/*.[Ii][Ss][Oo] "$1"/uefi-*xen-????????.fd; do
		case ${file##*/} in *[!A-Za-z0-9_.+-]*) continue ;; esac
		[ ! -f "$file" ] || printf 'iso\t%s\t%s\n' "$(stat -Lc %s "$file")" "${file##*/}"
	done
}

# PATH PART BYTES: prints the size of PATH if that exists, else makes the empty PART.
# The directory is usually on dom0's root, which must not fill up.
iso_begin() {
	[ ! -e "$1" ] || { stat -Lc %s "$1"; return; }
	(umask 022 && mkdir -p "${1%/*}")
	find "${1%/*}/" -maxdepth 1 -name '*.xdpart' -mmin +60 -delete
	space=$(stat -fc '(%a - %b / 20) * %S' "${1%/*}")
	# shellcheck disable=SC2004 # it is an expression
	[ $(($space)) -gt "$3" ] || die "${1%/*} would be over 95 % full; delete an ISO, or change storage.isos"
	truncate -s "$3" "$2"
}

# PATH PART: prints the size. Under HA, guard may have brought the ISO meanwhile.
iso_publish() {
	if [ -f "$1" ] && cmp -s "$1" "$2"; then
		rm "$2"
		stat -Lc %s "$1"
		return
	fi
	vacant "$1"
	mv -T "$2" "$1"
	sync "${1%/*}"
	stat -c %s "$1"
}

# PATH [everywhere]: that leaves a tombstone for guard; see backends/hasync/image_folder.h.
iso_remove() {
	idle "$1"
	if [ "${2:-}" = everywhere ] && [ -f "$1" ]; then
		label="${1##*/} $(stat -Lc %s "$1") $(date +%s)"
		mkdir -p "${1%/*}/.deleted"
		: >"${1%/*}/.deleted/$label"
		sync "${1%/*}/.deleted"
	fi
	rm -f "$1"
	[ ! -e "$1" ] || die "$1 is still there"
}
