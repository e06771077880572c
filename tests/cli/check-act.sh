#!/bin/bash
# The verbs that act, as a script sees them: what is refused, in which words and
# with which code; and on the simulator, what they do.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

# Two clusters; web1 is in both, and there is a VM by the name of 12.
cat > "$tmp/two.conf" <<-'CONF'
	clusters = (
		{ name = "prod"; production = true; hosts = (
			{ name = "a"; transport = "sim"; },
			{ name = "b"; transport = "sim"; } ); },
		{ name = "lab"; read_only = true; hosts = (
			{ name = "c"; transport = "sim"; } ); } );
	simulator = {
		hosts = (
			{ name = "a"; memory = "8 GiB"; cpus = 4; },
			{ name = "b"; memory = "8 GiB"; cpus = 4; },
			{ name = "c"; memory = "8 GiB"; cpus = 4; } );
		vms = (
			{ name = "web1"; host = "a"; memory = "512 MiB"; },
			{ name = "12"; host = "a"; memory = "512 MiB"; },
			{ name = "old"; host = "a"; memory = "256 MiB";
			  type = "pv"; },
			{ name = "fat"; host = "a"; memory = "4 GiB"; },
			{ name = "wide"; host = "b"; memory = "4 GiB"; },
			{ name = "big"; host = "b"; memory = "7 GiB";
			  dormant = true; },
			{ name = "db1"; host = "b"; memory = "512 MiB"; },
			{ name = "lab1"; host = "c"; memory = "512 MiB"; } );
	};
	vms = ( { match = "web*"; priority = 1; },
		{ match = "wide"; priority = 9; } );
CONF
expect 0 config check "$tmp/two.conf"

# --- Who is meant
deck 1 two kill nosuch --yes
says err "no VM is called 'nosuch'"
one_sentence
deck 1 two kill wep1 --yes
says err 'did you mean "web1"'
deck 0 two kill 12 --dry-run
says out '^a: kill [a-z0-9]+ +xl destroy [0-9]+$'
deck 1 two kill 1 --yes
says err "domain IDs are not accepted"
deck 0 two pause prod/web1 --dry-run
deck 1 two pause lab/web1 --dry-run
deck 1 two kill 'x*' --yes
says err "no VM matches 'x\*'"
deck 2 two kill state: --yes
deck 1 two kill a --yes
says err 'a is a host'
deck 1 two shutdown '*1' --on a --dry-run
says err 'db1 has no domain on a'
says err 'lab is read-only'
says err 'nothing was done'
# Of a pattern those that need nothing are left out.
deck 0 two move '*d*' --to b --dry-run
says err 'db1 is skipped: it is already on b'
says out 'old'
deck 0 two move 'db*' --to b --dry-run
says err 'there is nothing to do'
deck 2 two move db1 --to b --dry-run
says err 'db1 is already on b'
deck 2 two kill
says err 'missing VM name \(xendeck kill --help\)$'
deck 2 two kill web1 --bogus
deck 2 two kill web1 --on nohost --yes
says err "no host 'nohost'"

# --- What is refused
deck 4 two start web1 --yes
says err 'web1 already runs on a, as domain'
one_sentence
deck 4 two start web1 --confirm-down web1 --yes
says err 'web1 already runs on a'
deck 2 two start web1 --confirm-down web2 --yes
says err "the VM's name: web1"
deck 4 two pause lab1 --yes
says err 'the cluster lab is read-only'
one_sentence
deck 4 two --read-only pause web1 --yes
says err 'xendeck is read-only'
deck 4 two --read-only start nosuch --yes
deck 4 two shutdown web1
says err 'no terminal to confirm on: add --yes'
one_sentence
deck 2 two mem-set web1 512x
says err "not an amount of memory"
one_sentence
deck 4 two mem-set web1 128MiB
says err 'add --yes'
deck 4 two sched web1 cap=50
says err 'add --yes'
deck 2 two mem-set web1
says err 'expected SIZE'
deck 1 two mem-set web1 9GiB
says err 'needs .* more on a'
deck 1 two vcpu-set web1 64
says err 'a maximum of [0-9]+ vCPUs'
deck 1 two unpause web1
says err 'not paused'
deck 2 two rename web1 77
says err 'is a number'
deck 4 two rename web1 db1
says err 'named db1 already exists'
deck 2 two disk attach web1 -- -f
says err "begins with '-'"
deck 2 two cd insert web1 hdc relative.iso
says err "does not begin with '/'"

# --- Where it can go
cat > "$tmp/tight.conf" <<-'CONF'
	simulator = {
		hosts = (
			{ name = "a"; memory = "8 GiB"; cpus = 4; },
			{ name = "b"; memory = "4 GiB"; cpus = 4; },
			{ name = "c"; memory = "3584 MiB"; cpus = 4; } );
		vms = (
			{ name = "v1"; host = "a"; memory = "2 GiB"; },
			{ name = "v2"; host = "a"; memory = "2 GiB"; } );
	};
CONF
deck 0 two preflight web1
says out '^b: ok, the best choice: .* free afterwards$'
deck 0 two preflight web1 --to b --json
says out '^\{ "vm": "web1", .*"from": "a", "can": true,'
says out '"hosts": \[ \{ "host": "b", "can": true, "sure": true, "merit": '
deck 0 two preflight web1 --cold
deck 4 two preflight fat
says out '^b: no$'
says out 'no: fat needs [0-9.]+[MG], and b has [0-9.]+[MG] free'
deck 4 two preflight fat --json
says out '"host": "b", "can": false'
says out '"weight": "blocks", "code": "memory"'
deck 4 two preflight old
says out '^old cannot be migrated live anywhere:$'
says out 'no: .*shadow paging'
deck 0 two preflight old --cold
deck 4 two preflight lab1
says out 'no other host in its cluster'
deck 1 two preflight nosuch
one_sentence
deck 2 two preflight
deck 2 two preflight web1 --to c
says err 'another cluster'
deck 2 two preflight web1 --to nohost
deck 4 two migrate fat --yes
says err 'fat: fat needs [0-9.]+[MG]'
says err '^b: no$'
deck 4 two migrate fat --to b --dry-run
says err 'fat cannot go to b: fat needs [0-9.]+[MG]'
one_sentence
deck 4 tight move v1 v2 --to b --dry-run
says err 'v2 cannot go to b: v2 needs .* of it for earlier migrations'
says err 'nothing was done'
deck 0 tight move v1 v2 --dry-run
says err 'v1 goes to b'
says err 'v2 goes to c'
deck 4 two migrate old --yes
says err 'shadow paging'
deck 0 two migrate web1 --dry-run --verbose
says err '^xendeck: web1 goes to b: .* free afterwards$'
says out 'xl migrate .* b  #'
deck 0 two move old --to b --dry-run --verbose
says out 'b: xl create -p'
says out 'b: xl unpause DOMID'

# While a host is silent nothing is shut down that could then not be started.
cat > "$tmp/silent.conf" <<X
simulator = {
	hosts = ( { name = "a"; }, { name = "b"; }, { name = "c"; } );
	vms = ( { name = "mail"; host = "a"; memory = "1 GiB"; type = "pv"; } );
	faults = ( { at = "0 s"; what = "die"; host = "c"; } );
};
X
deck 4 silent move mail --to b --yes
says err 'mail could not start again after its shutdown: c cannot be reached'
says err 'runs nowhere else, then add --confirm-down mail'

# --- What is shown changes nothing
deck 0 two kill web1 db1 --dry-run --verbose
says out '^1 [ab]: xl destroy'
says out '^2 [ab]: xl destroy'
# Who matters most is told to stop when the others have.
deck 0 two shutdown db1 web1 wide --dry-run --verbose
says out '^1 b: xl shutdown [0-9]+$'
says out '^2 b: xl shutdown [0-9]+  # after 1, done or not$'
says out '^3 a: xl shutdown [0-9]+  # after 2, done or not$'
[ -e "$tmp/state" ] && find "$tmp/state" -name '*.db' | grep -q . &&
    fail 'it wrote a journal'

# --- What is done, on simulated hosts
expect 0 --demo pause cache1 --yes
says out '^cache1 is paused on adler$'
expect 0 --demo shutdown dns1 cache1 --yes
says out '^dns1 has stopped on'
says out '^cache1 has stopped on'
expect 0 --demo start erp-archive
says out '^erp-archive runs on'
expect 0 --demo mem-set cache1 4GiB --yes
expect 0 --demo kill cache1 --yes
says out '^cache1 is gone from'
expect 0 --demo shutdown cache1 --hard --timeout 5s --yes
deck 0 two rename web1 web9 --yes
says out 'write the definition /etc/xen/web1.cfg on a: done'
expect 7 --demo save db1 --yes --timeout 1s
says err 'still in progress'

# --- The question
if have script; then
	ask 4 no --demo kill dns1
	says out 'unwritten data is lost'
	says out 'nothing was done'
	ask 0 yes -c "$tmp/two.conf" kill web1 --dry-run
	ask 4 yes -c "$tmp/two.conf" kill web1
	says out 'is a production cluster'
	says out 'Type web1 to confirm'
	ask 4 yes --demo kill dns1 dns2
	says out 'Type 2 to confirm'
	# A question has no line end, which an ASCII terminal must not wait for.
	LC_ALL=C ask 0 2 --demo kill dns1 dns2
	in_order 'Type 2 to confirm' 'Killed 2 VMs'
fi

# Other consoles are not alarmed about what was taken away on purpose.
deck 0 two kill db1 --yes
python3 - "$tmp/state/xendeck/journal.db" <<-'PY' || fail 'it would be missed'
	import sqlite3, sys
	rows = sqlite3.connect(sys.argv[1]).execute("SELECT alarm FROM ready").fetchall()
	sys.exit(not any(r[0].startswith("acked/vm-missing/prod/") for r in rows))
PY
exit $bad
