#!/bin/bash
# A VM's console and the operator's own commands, as a script has them.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
XENDECK_CLOCK+=' speed=1' # its input arrives in real time

cat > "$tmp/c.conf" <<-'CONF'
	clusters = (
		{ name = "prod"; hosts = (
			{ name = "a"; transport = "sim"; address = "a.example"; } ); },
		{ name = "lab"; read_only = true; hosts = (
			{ name = "c"; transport = "sim"; } ); } );
	commands = (
		{ name = "show"; command = "printf [%s] {name} '{host} x'"; },
		{ name = "none"; command = "/no/such/program {name}"; },
		{ name = "ssh"; command = "ssh root@{ip}"; } );
	simulator = {
		hosts = (
			{ name = "a"; memory = "8 GiB"; cpus = 4; },
			{ name = "c"; memory = "8 GiB"; cpus = 4; } );
		vms = (
			{ name = "web one"; host = "a"; },
			{ name = "off"; host = "a"; dormant = true; },
			{ name = "lab1"; host = "c"; } );
	};
	CONF

deck 0 c console 'web one' < <(printf 'root\necho in-and-out\n')
says out '^in-and-out$'
says out '^root@web one:~# $'
# Nothing of a terminal comes through.
grep -q "$(printf '[\033\r]')" "$tmp/out" && fail 'control characters'
deck 0 c console 'prod/web one' --for 1s
deck 0 c console 'web one' --for 1s < <(sleep 0.1; printf 'root\nyes\n')
says out '^y$'
deck 1 c console nosuch
says err "no VM is called 'nosuch'"
one_sentence
deck 1 c console off
says err 'off is not running'
deck 4 c console lab1
says err 'read-only'
deck 4 c --read-only console 'web one'
deck 2 c console 'web one' more
deck 2 c console 'web one' --for never
deck 2 c console --log
deck 2 c console
says err 'needs a terminal'

deck 0 c run show 'web one'
says out '^\[web one\]\[a\.example x\]$'
says err "^xendeck: printf '?\[%s\]'? 'web one' 'a.example x'$"
deck 0 c run show 'web one' --dry-run
says out "^printf '?\[%s\]'? 'web one' 'a.example x'$"
deck 1 c run none 'web one'
says err '/no/such/program cannot be run'
deck 2 c run shw 'web one'
says err 'did you mean "show"'
deck 4 c run show lab1
deck 1 c run show off
deck 2 c run show
deck 2 c run

sed -i 's/root@{ip}/root@{pi}/' "$tmp/c.conf"
deck 3 c run ssh 'web one'
says err 'command "ssh": \{pi} is not one of'

exit $bad
