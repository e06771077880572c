# shellcheck shell=sh
# The records of a host's copies: share/doc/internals/replication.md. Beside each
# record, FILE.public has the lines that observers report. Tests set COPIES_DIR.

records=${COPIES_DIR:-/var/lib/xendeck-copies}

# FILE...: the name and the text of the first that exists, or "absent". A power
# cut in record_put may have left its public part behind.
record_get() {
	for file; do
		[ -e "$records/$file" ] || continue
		grep -av '^private' "$records/$file" | cmp -s - "$records/$file.public" ||
		    (record_lock "$file" "$(cksum <"$records/$file")" && record_publish "$file") || exit 1
		echo "$file"
		cat -- "$records/$file"
		return
	done
	echo absent
}

# FILE SUM: locks the records, and fails unless that one still has this checksum,
# or for "-" is missing.
record_lock() {
	trap '' HUP PIPE TERM
	[ -d "$records" ] || { mkdir -p "$records" && chmod 755 "$records" && sync "$records/.."; }
	cd "$records" || exit 1
	exec 8<.
	flock -w 120 8 || die "$records is locked"
	sum=-
	[ ! -e "$1" ] || sum=$(cksum <"$1")
	[ "$sum" = "$2" ] || die 'another job has changed the record of this copy; try again'
}

record_publish() { # FILE
	grep -av '^private' "$1" >.public
	chmod 644 .public
	sync .public
	mv -fT .public "$1.public"
}

# FILE SUM NEW-FILE NEW-SUM, with the new text on standard input.
record_put() {
	text=$(cat)
	record_lock "$1" "$2"
	printf '%s\n' "$text" >.new
	[ "$(cksum <.new)" = "$4" ] || die "cannot write to $records"
	sync .new
	mv -fT .new "$3"
	record_publish "$3"
	[ "$1" = "$3" ] || rm -f -- "$1.public" "$1"
	sync .
	echo written
}

record_remove() { # FILE SUM
	record_lock "$1" "$2"
	rm -f -- "$1.public" "$1"
	sync .
	echo removed
}
