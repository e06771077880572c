#!/bin/bash
# What becomes of actions when links break under them: two dom0s of scripts
# behind a real sshd, and the real program. Connections are cut, a host goes and
# comes back, a console is killed while a VM moves. In the end all of it is
# known, and nothing was done twice.
export LOGINS=real
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
sshd=
monitor=
at_end() {
	[ -z "$monitor" ] || kill "$monitor"
	rm -f "$tmp"/*/hang.*
	unserve
}

done_on() { # WORLD WHAT: waits until that is in its log
	until_true 20 grep -q "$2" "$tmp/$1/acts" || fail "$2 never comes"
}
once() { # WORLD WHAT
	[ "$(count "$1" "$2")" = 1 ] || fail "$2: $(count "$1" "$2") times"
}
runs_on() { # WORLD DOMAINS
	[ "$(domains "$1")" = "$2" ] || fail "$1 has '$(domains "$1")'"
}

is_known() {
	"$build/xendeck" -c "$tmp/c.conf" history > "$tmp/history" 2>&1
	! grep -qE ' (left|running) ' "$tmp/history"
}
# Another console comes, and finds out what has become of it.
recover() {
	begin -c "$tmp/c.conf" carry-on
	pause=0.4 until_true 20 is_known || fail 'it is never known'
	kill "$pid"
	wait "$pid" 2>/dev/null
	pid=
}

for h in h1 h2; do world $h; done
for vm in web1 web2 web3 turns; do
	guest h1 $vm
	cp "$tmp/h1/etc/$vm.cfg" "$tmp/h2/etc"
done
ln -s "$tmp/h2" "$tmp/h1/peers/h2"
ln -s "$tmp/h1" "$tmp/h2/peers/h1"
serve h1 h2
cat > "$tmp/c.conf" <<X
journal = "$tmp/journal.db"
clusters = ( { name = "c"; hosts = ( $(hosts h1 h2) ); } );
X

exhaustive || exit 0

round='cut while it starts'
: > "$tmp/h1/hang.create"
begin -c "$tmp/c.conf" start web1 --on h1
done_on h1 'begin create web1'
hang_up
until_true 20 grep -q 'the link is lost' "$tmp/out" "$tmp/err" || fail 'it is not told'
rm "$tmp/h1/hang.create"
ends 0
once h1 'begin create web1'
runs_on h1 'web1 -b----,'

round='gone while it starts'
: > "$tmp/h2/hang.create"
begin -c "$tmp/c.conf" start web2 --on h2
done_on h2 'begin create web2'
unserve
rm "$tmp/h2/hang.create"
done_on h2 'end create web2'
serve_again || fail 'no sshd'
ends 0
once h2 'begin create web2'
runs_on h2 'web2 -b----,'

round='a host that might run it is gone'
sed 's/name = "h1"; address = "127.0.0.1"; port = [0-9]*/name = "h1"; address = "127.0.0.1"; port = 1/' \
    "$tmp/c.conf" > "$tmp/gone.conf"
deck 4 gone start web3 --on h2
says err 'h1'
[ "$(count h2 'begin create web3')" = 0 ] || fail 'it was started'

round='rebooting elsewhere when it is started'
# The xl that will make it again.
cp /bin/sleep "$tmp/xl"
FAKE=$tmp/h1 "$tmp/xl" 60 > "$tmp/xl-turns.log" &
monitor=$!
begin -c "$tmp/c.conf" start turns --on h2
done_on h2 'end create turns'
sleep 0.5 # xl leaves it without a domain for seconds
runs h1 turns
ends 1
says err 'h1 has turns as well'
runs_on h2 'web2 -b----,'
kill $monitor
monitor=
rm "$tmp/h1/doms/$(cat "$tmp/h1/next")"
runs h1 web3

round='killed, and another verb comes'
echo 2 > "$tmp/h1/slow.stop"
begin -c "$tmp/c.conf" move web3 --to h2 --yes
done_on h1 'begin shutdown'
kill -9 "$(pgrep -P "$pid" -f carry-on)" "$pid"
ends 137
deck 0 c pause web1 --yes
says err '1 job, left by a xendeck that has exited, runs in the background'
pause=0.4 until_true 40 is_known || fail 'it is never known'
runs_on h2 'web2 -b----,web3 -b----,'
deck 0 c unpause web1 --yes
deck 0 c kill web3 --yes

round='killed while it migrates'
echo 1 > "$tmp/h1/slow.migrate"
begin -c "$tmp/c.conf" migrate web1 --to h2 --yes
done_on h1 'begin migrate web1'
kill -9 "$pid"
ends 137
done_on h1 'end migrate web1'
recover
once h1 'begin migrate web1'
runs_on h1 ''
runs_on h2 'web1 -b----,web2 -b----,'
grep -q ' done .*migrate web1' "$tmp/history" || fail 'it is not done'

round='its definition goes along'
rm "$tmp/h1/etc/web1.cfg"
deck 0 c migrate web1 --to h1 --yes
cmp "$tmp/h1/etc/web1.cfg" "$tmp/h2/etc/web1.cfg" || fail 'it has not come along'
sed 's/web1/shop/; s/^uuid.*//' "$tmp/h1/etc/web1.cfg" > "$tmp/h2/etc/web1.cfg"
deck 4 c move web1 --to h2 --yes
says err 'web1.cfg on h2 is the definition of shop'
one_sentence
deck 0 c migrate web1 --to h2 --yes
grep -q shop "$tmp/h2/etc/web1.cfg" || fail 'it was written over'
cp "$tmp/h1/etc/web1.cfg" "$tmp/h2/etc"

# Anywhere in it: asking the hosts, copying, letting it go on there.
RANDOM=${SEED:-3}
for i in 1 2 3; do
	round="killed anywhere in a migration, $i"
	from=h2 to=h1
	[ -z "$(domains h1)" ] || { from=h1 to=h2; }
	: > "$tmp/h1/acts"
	: > "$tmp/h2/acts"
	known=$(grep -c 'migrate web1' "$tmp/history")
	echo 0.4 > "$tmp/$from/slow.migrate"
	begin -c "$tmp/c.conf" migrate web1 --to $to --yes
	sleep "$((RANDOM % 3)).$((RANDOM % 10))"
	kill -9 "$pid" 2>/dev/null
	wait "$pid" 2>/dev/null
	recover
	[ "$(count $from 'begin migrate')" -le 1 ] || fail 'it moved twice'
	case $(domains h1)$(domains h2) in
	'web1 -b----,web2 -b----,'|'web2 -b----,web1 -b----,') ;;
	*) fail "h1 has $(domains h1) and h2 has $(domains h2)" ;;
	esac
	last=$(grep 'migrate web1' "$tmp/history" | tail -n 1)
	moved=$(count $from 'end migrate' || true)
	[ "$(grep -c 'migrate web1' "$tmp/history")" -ge $((known + moved)) ] ||
	    fail 'it moved, and history does not know'
	case $last in
	*' done '*) ;;
	*) [ "$moved" = 0 ] || fail "it moved, and history says: $last" ;;
	esac
done
exit $bad
