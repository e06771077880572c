# shellcheck shell=sh disable=SC2154
# The records of a host's copies: share/doc/internals/replication.md. Beside each
# record, FILE.public has the lines that observers report. Only its group may read it too,
# since a kernel's arguments may hold a token. Tests set COPIES_DIR.

records=${COPIES_DIR:-/var/lib/xendeck-copies}

record_load() { # PATH: sets text, to "-" if the file is missing
	text=-
	[ -e "$1" ] || return 0
	text=
	while IFS= read -r line || [ -n "$line" ]; do text=$text$line$newline; done <"$1"
}

take_public() { case $1 in private*) ;; *) public=$public$1$newline ;; esac }

record_filter() { # TEXT: sets public
	public=
	each_row take_public "$newline" "$1"
}

# FILE...: the name and the text of the first that exists, or "absent". A power
# cut in record_put may have left its public part behind.
record_get() {
	for file; do
		record_load "$records/$file"
		[ "$text" != - ] || continue
		record=$text
		record_filter "$record"
		record_load "$records/$file.public"
		[ "$text" = "$public" ] || (record_republish "$file" "$record") || exit 1
		printf '%s\n%s' "$file" "$record"
		return
	done
	echo absent
}

record_clock() { date +%s; }

# FILE TEXT: locks the records, and fails unless that one still has this text.
record_lock() {
	trap '' HUP PIPE TERM
	[ -d "$records" ] || { mkdir -p "$records" && chmod 755 "$records" && sync "$records/.."; }
	cd "$records" || exit 1
	exec 8<.
	flock -w 120 8 || die "$records is locked"
	record_load "$1"
	[ "$text" = "$2" ] || die 'another job has changed the record of this copy; try again'
}

record_stage() { # FILE TEXT UMASK
	[ -d .staged ] || mkdir .staged
	(umask "$3" && printf %s "$2" >".staged/$1") || die "cannot write to $records"
}

record_install() { # STAGED-FILE...: in that order
	sync "$@" && mv -f -t . "$@" && [ ! -e "$1" ] || die "cannot write to $records"
}

record_republish() { # FILE TEXT
	record_lock "$1" "$2"
	record_stage "$1.public" "$public" 027
	record_install ".staged/$1.public"
}

record_put() { # FILE TEXT NEW-FILE NEW-TEXT
	record_lock "$1" "$2"
	record_filter "$4"
	record_stage "$3" "$4" 077
	record_stage "$3.public" "$public" 027
	record_install ".staged/$3" ".staged/$3.public"
	[ "$1" = "$3" ] || rm -f -- "$1.public" "$1"
	sync .
	echo written
}

record_remove() { # FILE TEXT
	record_lock "$1" "$2"
	rm -f -- "$1.public" "$1" ".staged/$1.public" ".staged/$1"
	sync .
	echo removed
}

# TOKEN TIME (COPY DISK)...: ends the round with that token, if there is one. For each
# disk, it answers as "names" does, and then as "unchanged" for the mark of that time.
survey_replica() {
	[ -z "$1" ] || end_copy "$1"
	round=$2 group=
	shift 2
	each_pair survey_copy "$@"
}

survey_copy() {
	[ "${2%/*}" = "$group" ] || listed=$(names "$2")
	case $2 in /dev/zvol/*) group= ;; *) group=${2%/*} ;; esac
	echo "$listed"
	! is_open "$1" || { echo - && return; } # a killed receiver finishes its write
	for name in $listed; do
		case $name in "xdrep.$round."*"..${2##*/}") unchanged "$1" "${2%/*}/$name" && return ;; esac
	done
	echo -
}

# The FILE and TEXT of the record as it is, as "promoting" and as "current"; the PATH, MODE
# and TEXT of the definition; (COPY DISK)... Each change is checked before the next.
promote() {
	trap '' HUP PIPE TERM
	old_file=$1 old_text=$2 claim_file=$3 claim_text=$4 new_file=$5 new_text=$6 def_path=$7 def_mode=$8 def_text=$9
	shift 9
	with_pools promote_locked "$@"
}

promote_locked() {
	(record_put "$old_file" "$old_text" "$claim_file" "$claim_text") >/dev/null
	each_pair idle "$@"
	stored=$(printf %s "$def_text" | define "$def_path" ${#def_text} "$def_mode"; echo .)
	[ "$stored" = "$def_text." ] || die "$def_path was not written"
	each_pair take_name "$@"
	record_put "$claim_file" "$claim_text" "$new_file" "$new_text"
}

# COPY DISK. LVM and ZFS refuse a name that is taken.
take_name() {
	drive rename "$1" "$2" >&2
	{ [ -e "$2" ] && [ ! -e "$1" ]; } || exists "$2" || die "$1 was not renamed"
}

# VM: sets the logs of a deleted VM aside, so that a new VM of its name has not crashed.
forget_runs() {
	case $1 in */*) return 0 ;; esac
	for log in "xl-$1.log" "xl-$1--incoming.log" "console/guest-$1.log" "console/guest-$1--incoming.log"; do
		log=${HEALTH_ROOT:-}/var/log/xen/$log
		[ ! -e "$log" ] || mv -f -- "$log" "$log.deleted"
	done
}
