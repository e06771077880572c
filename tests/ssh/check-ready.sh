#!/bin/bash
# A VM that starts when another one answers, with the script that waits on the far
# side of a real sshd, and a real port: it waits through a link that breaks.
export LOGINS=real
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
sshd='' listener=''
at_end() {
	[ -z "$listener" ] || kill "$listener"
	unserve
}
answer() { # the port was free a moment ago
	python3 -c 'import socket, time
s = socket.create_server(("127.0.0.1", '"$service"'))
time.sleep(600)' &
	listener=$!
}

world h1
guest h1 db
guest h1 web
serve h1
service=$(python3 -c 'import socket
s = socket.create_server(("127.0.0.1", 0))
print(s.getsockname()[1])')
cat > "$tmp/c.conf" <<X
journal = "$tmp/journal.db"
clusters = ( { name = "c"; hosts = ( $(hosts h1) ); } );
vms = (
	{ match = "db"; autostart = "yes"; start_order = 1; ready = "tcp:127.0.0.1:$service"; },
	{ match = "web"; autostart = "yes"; start_order = 2; } );
X

deck 0 c plan start-all -o "$tmp/plan"
begin -c "$tmp/c.conf" apply "$tmp/plan" --yes
until_true 60 grep -q 'wait for db' "$tmp/out" || fail 'it does not wait'
sleep 2
hang_up
until_true 60 grep -q 'the link is lost' "$tmp/out" "$tmp/err" || fail 'it is not told'
[ "$(count h1 'begin create web')" = 0 ] || fail 'it did not wait'
answer
ends 0
says out "^ready on h1: db \(tcp:127.0.0.1:$service\)"
[ "$(domains h1)" = 'db -b----,web -b----,' ] || fail "there is $(domains h1)"
deck 0 c history
deck 0 c history --job "$(awk '{ print $3; exit }' "$tmp/out")"
says out 'db is ready after [0-9]+ s'
exit $bad
