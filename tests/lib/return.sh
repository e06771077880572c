# shellcheck shell=bash disable=SC2034,SC2154
# The return test: a VM that xendeck stops comes back. Each command that stops a VM by itself runs
# once, which counts the calls that change something after the shutdown. Then each of those fails
# in turn. Afterwards the VM runs exactly once, or status names it with a command that starts it.
#
# A function story_NAME sets the VM web up on alpha, and sets `command`. With `returns`, no single
# fault may leave web off. STORIES names some of the stories, and CALLS some numbers of calls.
# STORIES_AT_ONCE is how many run side by side.

trip=$tmp/trip returns='' linked=yes
mkdir -p "$trip/tools"

wire() { # TOOL...
	local tool
	for tool; do
		ln -s "$(readlink -e "$bin/$tool" || command -v "$tool")" "$trip/tools/$tool"
		ln -sf "$PWD/tests/fixtures/old/tripwire" "$bin/$tool"
	done
}
wire xl lvcreate lvremove lvrename lvconvert perl mv ln

write() { # every content that the disk has had is in $tmp/contents
	scribble /dev/alpha/web-disk 0 4
	cksum </dev/alpha/web-disk >>"$tmp/contents"
}

xd() { # ARGUMENT...: with any exit code
	name=$*
	timeout 400 "$build/xendeck" -c "$tmp/c.conf" "$@" >"$tmp/out" 2>"$tmp/err"
	code=$?
	[ $code != 124 ] || fail 'it does not end'
}

whereabouts() { echo "alpha:$(domains alpha) beta:$(domains beta)"; }
find_host() {
	case $(whereabouts) in
	'alpha:web -b----, beta:') host=alpha ;;
	'alpha: beta:web -b----,') host=beta ;;
	*web*web*) unsafe "two copies: $(whereabouts)" ;;
	*) return 1 ;;
	esac
}

follow_status() { # runs the command for the first problem of web
	local next
	deck 6 c status
	next=$(sed -n '/^problem *vms .*web/,/^[a-z]/s/^ *Next: xendeck //p' "$tmp/out" | head -n 1)
	[ -n "$next" ] || fail 'status has no command for web'
	round+=", then $next"
	# shellcheck disable=SC2086 # several words
	deck 0 c $next --yes
}

links() { find "$tmp"/{alpha,beta}/auto -xtype f | sed "s|$tmp/||; s|/.*||" | xargs; }
disk_of_web() { grep -o '/dev/[^,]*' "$tmp/$host/etc/web.cfg"; }

# A start that failed before the guest could run needs nobody. One that is paused does.
judge() {
	local disk
	if ! find_host; then
		[[ -z $returns || $(whereabouts) == *--p---* ]] || fail "web has not come back: $(whereabouts)"
		follow_status
		find_host || follow_status
		find_host || fail "web does not run: $(whereabouts)"
	fi
	disk=$(disk_of_web)
	[ -z "$disk" ] || grep -qx "$(cksum <"$disk")" "$tmp/contents" || unsafe "$disk has other data"
	[[ -z $linked || -n $(links) ]] || follow_status
	[ "$(links)" = "${linked:+$host}" ] || fail "web runs on $host, and has links on: $(links)"
	[[ $host = beta || -z $(ls "$tmp/beta/auto") ]] || fail 'a link is left on beta'
	xd status
	lacks out '^problem *vms'
}

rewind() { # save|restore
	rm -f "$trip"/{calls,failing}
	python3 -IS tests/fixtures/old/rewind.py "$1" "$tmp/rewind" /dev/{alpha,beta} \
	    "$tmp"/{alpha,beta,state,store,none,.cache,.config,c.conf,cib.xml,drbd.state} || fail "cannot $1 the hosts"
}

# shellcheck disable=SC2086 # several words
act() { xd $command --yes; }

play() { # STORY CALL: 0 for none
	round="$1, call $2"
	rewind restore
	echo "$2 *" >"$trip/at"
	act
	cat "$tmp"/{out,err} >"$tmp/history"
	[ -e "$trip/calls" ] || fail 'web was not shut down'
	[[ $2 != 0 || $code = 0 ]] || fail 'it fails by itself'
	mv "$trip/calls" "$tmp/calls"
	[ "$2" = 0 ] || round+=" ($(sed -n "$2p" "$tmp/calls" | cut -c 1-100))"
	judge
	echo "$round: on $host"
}

tell() { # STORY; one without a command has made its own assertions
	local call
	round=$1 command=
	: >"$trip/at"
	"story_$1" || fail 'cannot set the hosts up'
	[ -n "$command" ] || return 0
	rewind save
	[ -n "${CALLS:-}" ] || play "$1" 0
	for call in ${CALLS:-$(seq "$(wc -l <"$tmp/calls")")}; do play "$1" "$call"; done
}

# The stories mostly wait, so several run side by side, each on hosts of its own.
tell_all() {
	local stories=${STORIES:-$(compgen -A function story_ | cut -d _ -f 2-)}
	if [[ $stories != *[[:space:]]* ]]; then
		tell "$stories"
		return
	fi
	# shellcheck disable=SC2086 # a list
	printf '%s\n' $stories | xargs -P "${STORIES_AT_ONCE:-3}" -I STORY env CHECK_ISOLATED= PATH="$outer_path" STORIES=STORY "$check" ||
	    fail 'see above'
}
