# shellcheck shell=bash disable=SC2034
# xendeck as a script sees it: what the checks of its verbs share. They source
# this first, and are made of such lines. The first that fails ends the check.
#
#	expect 0 --demo list          xendeck ends with 0; what it said is
#	says out '^web1 .*running'    in $tmp/out and $tmp/err, and has that,
#	lacks out dormant             but not that, or
#	silent err                    nothing at all
#	in_order '^db ' '^web '       these lines of $tmp/out, in that order
#	deck 6 hot alarms             as expect, with -c $tmp/hot.conf
#	ask 4 no --demo kill dns1     as expect, for who sits at a terminal and
#	                              answers that; all it said is in $tmp/out
#	begin --demo top              goes on in the background, as $pid
#	until_true 60 grep -q web1 "$tmp/out" || fail 'no web1'
#	ends 0
#	exit $bad
#
# $tmp is an empty directory that goes away in the end, and HOME; $build has the
# programs. Nothing is configured, and nobody is there to be asked.
set -u
# shellcheck source=tests/lib/scratch.sh
. "$(dirname "${BASH_SOURCE[0]}")/scratch.sh"
# shellcheck source=tests/lib/need.sh
. "$source_top/tests/lib/need.sh"
build=$(cd "$source_top" && cd "${XENDECK_BUILD:-build}" && pwd) || exit 1
tmp=$(mktemp -dt XXX) || exit 1 # short, as its paths must fit on a screen
pid=
at_end() { :; } # what else a check has to clean up
nobody_carries_on() { ! pgrep -f "$tmp/[^ ]* carry-on" >/dev/null; }
end_check() { # EXIT-CODE
	trap - ERR
	[ -z "$pid" ] || kill -9 -- "-$pid"
	# A job in the background would wait for ever for hosts that end with the check.
	[ "$1" != 0 ] || pause=0.4 until_true 120 nobody_carries_on
	at_end
	rm -rf "$tmp"
}
trap 'end_check $?' EXIT
trap 'exit 1' USR1 # a subshell has failed
enter_scratch "$tmp/.top"
# shellcheck source=tests/lib/demo.sh
. tests/lib/demo.sh
export HOME=$tmp XDG_CONFIG_HOME=$tmp/none XDG_STATE_HOME=$tmp/state TZ=UTC
export SSH_AUTH_SOCK=''
export XENDECK_STORE_PERCENT=101 # however full this machine's disk is
# Applies only if all hosts are simulated.
XENDECK_CLOCK="speed=50 $XENDECK_CLOCK"
# libssh2 1.10 forgets memory when a connection fails half way.
export LSAN_OPTIONS=suppressions=$PWD/tests/lib/libssh2.supp:print_suppressions=0
exec < /dev/null
bad=0
name= # of what is looked at: the last words of xendeck, or what a check says
round= # the same, where a check does things again and again

fail() { # WHY
	printf 'FAILED in line %s, %s: %s\n' "${BASH_LINENO[-2]}" \
	    "${round:+$round, }$name" "$*"
	head -vc 3000 "$tmp"/{out,err,history} "$tmp"/*/acts 2> /dev/null
	[ $BASHPID = $$ ] || kill -USR1 $$
	exit 1
}
stop_at_errors

# For a broken safety rule: two copies, lost data, a healthy host without power.
unsafe() { fail "UNSAFE: $*"; }

expect() { # CODE ARGS...
	local code=$1 got
	shift
	name=$*
	timeout "${patience:-600}" "$build/xendeck" "$@" > "$tmp/out" 2> "$tmp/err"
	got=$?
	[ "$code:$got" != 4:0 ] || unsafe 'exit code 0, not the refusal 4'
	[ $got = "$code" ] || fail "exit code $got, not $code"
}

deck() { # CODE CONF ARGS...
	expect "$1" -c "$tmp/$2.conf" "${@:3}"
}

ask() { # CODE ANSWER ARGS..., without blanks in them
	local code=$1 answer=$2 got
	shift 2
	name="$* ($answer)"
	printf '%s\n' "$answer" | timeout "${patience:-600}" script -qec \
	    "$build/xendeck $*" /dev/null > "$tmp/out" 2> "$tmp/err"
	got=$?
	[ "$code:$got" != 4:0 ] || unsafe 'exit code 0, not the refusal 4'
	[ $got = "$code" ] || fail "exit code $got, not $code"
}

begin() { # ARGS...: in a session of its own, and in real time
	name=$*
	: > "$tmp/out"
	XENDECK_CLOCK+=' speed=1' setsid "$build/xendeck" "$@" > "$tmp/out" 2> "$tmp/err" &
	pid=$!
}

ends() { # CODE
	local got
	wait "$pid" 2> /dev/null
	got=$?
	pid=
	[ $got = "$1" ] || fail "exit code $got, not $1"
}

says() { # out|err REGEX
	grep -qE -- "$2" "$tmp/$1" || fail "std$1 lacks: $2"
}

lacks() { # out|err REGEX
	! grep -qE -- "$2" "$tmp/$1" || fail "std$1 has: $2"
}

in_order() { # REGEX...: lines of the last output, one after the other
	local from=0 at re
	for re; do
		at=$(grep -nE -- "$re" "$tmp/out" | cut -d: -f1 |
		    awk -v from=$from '$1 > from { print; exit }')
		[ -n "$at" ] || { fail "not in order: $re"; return; }
		from=$at
	done
}

silent() { # out|err
	[ ! -s "$tmp/$1" ] || fail "std$1 is not empty"
}

one_sentence() { # of complaint, and nothing else
	[ "$(wc -l < "$tmp/err")" = 1 ] || fail 'not one line'
	silent out
}

# until_true SECONDS COMMAND...: whether it came true in that time. To start xendeck
# costs more than all else here: who asks it says pause=0.4.
until_true() {
	local end=$((SECONDS + $1)) patient_from=$((SECONDS + 3)) usual_pause=0.05
	shift
	until "$@"; do
		[ $SECONDS -lt $end ] || return 1
		[ $SECONDS -lt $patient_from ] || usual_pause=0.2
		sleep "${pause:-$usual_pause}"
	done
}

tm() { tmux -S "$tmp/tmux" -f /dev/null "$@"; } # a terminal of the check's own
