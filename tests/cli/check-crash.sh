#!/bin/bash
# kill -9, from outside: the real program acts on a dom0 of scripts and is killed
# after each write into its journal, and anywhere in between; then another one
# comes. Nothing is lost (what was done is in the journal, its outcome is what
# the host shows), nothing is done twice. SEED=N begins elsewhere.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
export FAKE=$tmp/h1 PATH=$tmp/h1/bin:$PATH
RANDOM=${SEED:-7}
at_end() {
	: > "$tmp/over"
	wait
}

fresh() { # a host that has two dormant VMs, and an empty journal
	rm -rf "$tmp/h1" "$tmp/journal"*
	world h1
	guest h1 web1
	guest h1 web2
	: > "$tmp/history"
	cat > "$tmp/h1.conf" <<-X
		journal = "$tmp/journal.db"
		clusters = ( { name = "c"; definitions = [ "$tmp/h1/etc" ];
		  hosts = ( { name = "h1"; transport = "local";
		    observer = "shell"; sudo = "no"; } ); } );
	X
}

# watch K: counts how often the journal grows, up to K times; before anything runs, so
# that none is missed.
watch() {
	rm -f "$tmp/ready" "$tmp/over"
	python3 - "$tmp" "$1" > "$tmp/writes" <<-'X' &
		import os, sys, time
		tmp, most = sys.argv[1], int(sys.argv[2])
		open(tmp + "/ready", "w")
		k = was = 0
		while k < most and not os.path.exists(tmp + "/over"):
		    try:
		        time.sleep(0.0001)
		        now = os.stat(tmp + "/journal.db-wal").st_size
		    except FileNotFoundError:
		        continue
		    if now > was:
		        k, was = k + 1, now
		print(k)
	X
	watcher=$!
	until_true 60 [ -e "$tmp/ready" ] || fail 'nobody watches'
}

# grown: waits until it has, or all is over.
grown() {
	wait -n "$watcher" "$pid"
}

count_ends() { # $writes: how often it has
	: > "$tmp/over"
	wait "$watcher"
	writes=$(cat "$tmp/writes")
}

end() { # SIGNAL TARGET: of what runs
	: > "$tmp/over"
	kill "-$1" -- "$2" 2>/dev/null
	wait "$pid" 2>/dev/null
	pid=
}

is_over() {
	"$build/xendeck" -c "$tmp/h1.conf" history --json \
	    > "$tmp/history" 2>&1
	! grep -qE '"state": "(left|running)"' "$tmp/history"
}

# Another one comes, and finds out what has become of it.
recover() {
	begin -c "$tmp/h1.conf" carry-on
	pause=0.4 until_true 20 is_over || fail 'a job does not end'
	end TERM "$pid"
}

# What must be so, wherever it was killed.
truth() {
	local vm begun state
	for vm in web1 web2; do
		begun=$(count h1 "begin create $vm")
		state=$(grep -o "\"title\": \"[^\"]*" "$tmp/history" | wc -l)
		[ "$begun" -le 1 ] || fail "$vm was created $begun times"
		[ "$begun" = 0 ] || [ "$state" != 0 ] ||
		    fail "$vm was created and the journal does not know"
		step "$vm" "$begun"
	done
}

step() { # VM BEGUN: its last word is what the host shows
	local vm=$1 word runs=no
	case $(domains h1) in *"$vm "*) runs=yes ;; esac
	word=$(grep -o "\"vm\": \"$vm\"[^}]*" "$tmp/history" |
	    sed 's/.*"state": "\([a-z]*\)".*/\1/')
	case $word-$runs in
	done-yes|failed-no|skipped-no|-no) ;;
	*) fail "$vm: the journal says '$word', runs: $runs" ;;
	esac
}

# --- Undisturbed -------------------------------------------------------------

round=undisturbed
fresh
watch 1000
begin -c "$tmp/h1.conf" start web1 web2 --yes
grown
count_ends
ends 0
is_over
truth
grep -aq 'memory = 128' "$tmp/journal.db"* ||
    fail 'the journal has not kept the definitions'
[ "$(domains h1)" = 'web1 -b----,web2 -b----,' ] || fail "$(domains h1)"
total=$writes
# The job, its intents, their outcomes: what comes together is written together.
[ "$total" -ge 3 ] || fail "only $total writes"

# --- After each write: the console alone, and all that it left --------------------

for ((k = 1; k <= total; k++)); do
	round="killed after write $k"
	fresh
	watch "$k"
	begin -c "$tmp/h1.conf" start web1 web2 --yes
	grown
	if [ $((k % 2)) = 0 ]; then
		end KILL "$pid"
	else
		end KILL "-$pid"
	fi
	recover
	truth
done
# --- Anywhere in between: whoever acts, then whoever takes over --------------------

some() { printf "0.%02d" $((RANDOM % 60)); } # seconds

killed() { # SIGNAL after some time, the console alone or all that is its
	sleep "$(some)"
	if [ $((RANDOM % 2)) = 0 ]; then
		end "$1" "$pid"
	else
		end "$1" "-$pid"
	fi
}

for ((i = 1; i <= 3; i++)); do
	round="random $i"
	fresh
	some > "$tmp/h1/slow.create"
	some > "$tmp/h1/after.create"
	watch 2
	begin -c "$tmp/h1.conf" start web1 web2 --yes
	grown
	killed KILL
	begin -c "$tmp/h1.conf" carry-on
	killed KILL
	recover
	truth
done

# --- Two at once --------------------------------------------------------------------

round='two at once'
fresh
: > "$tmp/h1/hang.create"
begin -c "$tmp/h1.conf" start web1
until_true 10 grep -q 'begin create web1' "$tmp/h1/acts" ||
    fail 'nothing is begun'
timeout 20 "$build/xendeck" -c "$tmp/h1.conf" start web1 > "$tmp/second" 2>&1
code=$?
[ $code = 4 ] || fail "exit code $code, not 4: $(cat "$tmp/second")"
[ "$(wc -l < "$tmp/second")" = 1 ] || fail "says $(cat "$tmp/second")"
grep -q "web1.*by $(id -un)" "$tmp/second" || fail "says $(cat "$tmp/second")"
rm "$tmp/h1/hang.create"
ends 0
[ "$(count h1 'begin create web1')" = 1 ] || fail 'created again'
is_over
truth
exit $bad
