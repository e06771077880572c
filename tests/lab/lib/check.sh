# shellcheck shell=bash
# What a check in check.d/ may use.  A file is sourced in a shell of its own, in
# order of its number; it says what must hold with `check` and undoes what it
# did in a function `cleanup`, which runs however the file ends.
#
#   check NAME CMD...           one claim: CMD must succeed
#   eventually SECONDS CMD...   poll until it does (from common.sh; no bare sleeps)
#   not CMD...                  must fail
#   on HOST CMD...              in HOST's dom0; on ops@HOST ... as that user
#   lab ...                     the lab's own command
#   says REGEX CMD...           CMD's output has a matching line
#   console_says HOST GUEST INPUT REGEX   type into a guest's console, wait for a line
#                               like that, and print it
#   clock HOST                  ms since it was booted
#   looked_in_time MS REGEX [DOMID]   of the observations on standard input, the second
#                               that was taken later than MS, or one before it, has that;
#                               or is a full one that lacks the domain, which was there
#   guest_runs HOST GUEST, drop_guest HOST GUEST

lab() { "$lab_dir/lab" "$@"; }
on() { ssh_to "$@"; }
not() { ! "$@"; }

check() {
	local name=$1 output number
	shift
	number=$(($(wc -l <"$results") + 1))
	if output=$("$@" 2>&1); then
		echo "ok $number $name"
		echo ok >>"$results"
	else
		echo "not ok $number $name"
		grep -v '^ *$' <<<"$output" | tail -n 16 | sed 's/^/#   /'
		echo failed >>"$results"
		# To look around in the lab; kill -CONT goes on.
		[ -z "${XENDECK_LAB_STOP:-}" ] || { echo "# stopped: pid $BASHPID, ${tmp:-}"; kill -STOP $BASHPID; }
	fi
}

says() {
	local regex=$1 output
	shift
	output=$("$@" 2>&1) || true
	grep -qE -- "$regex" <<<"$output" || { echo "$output"; return 1; }
}

clock() { on "$1" "awk '{ print int(\$1 * 1000) }' /proc/uptime"; }

# How long a look takes says more of an emulated host than of xendeck, so that what
# counts is which of them tells.  The first may have been under way.
looked_in_time() {
	regex=$2 awk -v after="$1" -v gone="${3:-}" '
		match($0, /"t_ns":[0-9]+/) {
			late += substr($0, RSTART + 7, RLENGTH - 7) / 1e6 > after
			has = gone != "" && index($0, "\"id\":" gone ",")
			told = $0 ~ ENVIRON["regex"] || (had && !has && /"full":true/)
			if (told) exit
			had = had || has
		}
		END { print late, "looks later"; exit !(told && late <= 2) }'
}

# For /dev/zvol and /dev/disk/by-path. LVM keeps making its own nodes.
udev_start() {
	on "$1" 'cd /lib/udev/rules.d; mkdir -p /run/udev/rules.d
	    for rules in *dm*.rules *lvm*.rules *multipath*.rules *md-*.rules *net*.rules; do : >/run/udev/rules.d/$rules; done
	    [ -S /run/udev/control ] && udevadm control --reload || /lib/systemd/systemd-udevd --daemon' >/dev/null 2>&1
}

guest_runs() { on "$1" xl list "$2" >/dev/null 2>&1; }

drop_guest() {
	on "$1" "xl destroy $2 2>/dev/null; rm -f /etc/xen/$2.cfg; ! xl list $2 >/dev/null 2>&1"
}

# A console has one user at a time and may still be held by the last one; and what
# is typed while the guest boots may be lost.  So all of it is tried again.
console_says() { eventually 300 console_session "$@"; }

console_session() {
	local host=$1 guest=$2 input=$3 regex=$4 line heard='' pid from to found=1
	coproc console { ssh_to -tt "$host" "xl console $guest" 2>&1; }
	pid=$console_PID
	# Bash closes its own copies as soon as the session ends.
	exec {from}<&"${console[0]}" {to}>&"${console[1]}"
	for _ in 1 2 3 4 5; do
		# It ends at once while the last reader's lock is there.
		(trap '' PIPE; printf '%s\n' "$input" >&"$to") || break
		while IFS= read -r -t 4 line <&"$from"; do
			[[ ! $line =~ $regex ]] || { found=0; break 2; }
			heard="$heard | ${line%$'\r'}"
		done
	done 2>/dev/null
	if [ $found = 0 ]; then printf '%s\n' "$line"; else
		echo "the console of $guest on $host says:${heard:- nothing}" >&2
	fi
	exec {from}<&- {to}>&-
	# ssh itself: else the guest's next word ends the session, and a silent guest
	# keeps the console locked.
	pkill -P "$pid" || true
	kill "$pid" 2>/dev/null || true
	wait "$pid" 2>/dev/null || true
	return $found
}

# run_check FILE: in a subshell; a file that stops early is a failed claim
run_check() {
	local results=$claims/${1##*/} begun=$SECONDS
	: >"$results"
	echo "# ${1##*/}"
	(
		# shellcheck disable=SC2317 # the trap calls it
		cleanup() { :; }
		trap cleanup EXIT
		# shellcheck source=/dev/null
		. "$1"
	) </dev/null || check "${1##*/} ran to its end" false
	[ -s "$results" ] || check "${1##*/} claims something" false
	echo "# $((SECONDS - begun)) s"
}

# run_together FILE...: side by side, each line with its file's name
run_together() {
	local file name
	[ $# != 1 ] || { run_check "$1"; return; }
	for file; do
		name=${file##*/}
		run_check "$file" 2>&1 | sed -u "s/^/${name%.sh}: /" &
	done
	wait
}
