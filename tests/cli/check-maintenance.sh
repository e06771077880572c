#!/bin/bash
# Maintenance mode over several runs of the program, which have nothing in common but
# the journal; the simulated hosts are as each run's configuration says.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

conf() { # NAME HOST-OF-DB HOST-OF-WEB FAULTS
	cat > "$tmp/$1.conf" <<-CONF
		clusters = ( { name = "prod"; hosts = (
			{ name = "cs1"; transport = "sim"; },
			{ name = "cs2"; transport = "sim"; },
			{ name = "cs3"; transport = "sim"; } ); } );
		vms = ( { match = "db"; priority = 1; },
			{ match = "mail"; home = "cs1"; } );
		simulator = {
			hosts = (
				{ name = "cs1"; memory = "32 GiB"; cpus = 8; },
				{ name = "cs2"; memory = "16 GiB"; cpus = 8; },
				{ name = "cs3"; memory = "16 GiB"; cpus = 8; } );
			vms = (
				{ name = "db"; host = "$2"; memory = "64 MiB"; },
				{ name = "web"; host = "$3"; memory = "32 MiB"; },
				{ name = "mail"; host = "cs2"; memory = "32 MiB"; } );
			faults = ( $4 );
		};
	CONF
}
conf before cs1 cs1 ''
conf during cs3 cs2 ''
conf moved cs3 cs3 ''
conf dead cs1 cs1 '{ at = "0 s"; what = "die"; host = "cs1"; }'

# Nothing is marked that nobody has agreed to, nor by looking.
deck 0 before maintenance cs1
says out '^cs1 is in service'
deck 4 before maintenance cs1 on
deck 0 before maintenance cs1 on --dry-run
says out 'cs1: migrate .* xl migrate '
deck 0 before maintenance cs1
says out '^cs1 is in service'
if have script; then
	ask 4 no -c "$tmp/before.conf" maintenance cs1 on
	says out 'nothing was done'
	deck 0 before maintenance cs1
	says out '^cs1 is in service'
fi
sed 's/name = "prod";/& read_only = true;/' "$tmp/before.conf" > "$tmp/look.conf"
deck 4 look maintenance cs1 on --yes
says err 'prod is read-only'
deck 0 look maintenance cs1
says out '^cs1 is in service'
deck 2 before maintenance cs9 on --yes
deck 2 before maintenance cs1 up
deck 2 before maintenance cs1 off --reason rain

deck 0 before maintenance cs1 on --reason 'new disks' --yes
says out '^evacuate cs1, cluster prod: 2 VMs migrate'
says out '^cs1 is in maintenance since .*, by .*: new disks$'
says out '^db comes back from cs3$'
says out '^web comes back from cs2$'

# All that plans knows it, in other runs.
deck 0 during maintenance cs1
says out '^cs1 is in maintenance since .*: new disks$'
says out '^db comes back from cs3$'
deck 0 during list hosts
says out '^cs1 .*maintenance'
deck 0 during list hosts --json
says out '"cs1".*maintenance'
deck 0 during record --for 3s -
says out '"on":"cs1","type":"maintenance","since_ms":[0-9]+,"why":"new disks"'
deck 0 during info cs1
says out '^maintenance +since .*new disks'
deck 0 during plan evacuate cs2
lacks out 'to cs1'
deck 0 during plan balance
lacks out 'to cs1'
deck 1 during plan failback cs1
says out 'its home, cs1, is in maintenance'
deck 0 during fit 20GiB
says out '^0 more VMs'
deck 0 during preflight web
says out 'cs1 is in maintenance'
[ "$(grep -oE '^cs[13]' "$tmp/out" | tail -n 1)" = cs1 ] ||
    fail 'cs1 is not the last'

# By hand it is possible, and never silent.
deck 4 during migrate web --to cs1
deck 0 during migrate web --to cs1 --yes
says err 'cs1 is in maintenance \(.*new disks\), and web would be placed'
deck 0 during history -n 1
says out 'though cs1 is kept empty'

# It may be rebooted: that wakes nobody.
deck 0 before maintenance cs1 on --yes
deck 0 dead alarms
lacks out 'cs1'

# The end: who left comes back, mail, which only belongs there, stays.
deck 0 during maintenance cs1 off --dry-run
says out 'cs3: migrate .* xl migrate '
deck 0 during maintenance cs1
says out '^cs1 is in maintenance'
if have script; then
	ask 4 no -c "$tmp/during.conf" maintenance cs1 off
	says out 'nothing was done'
	deck 0 during maintenance cs1
	says out '^cs1 is in maintenance since .*: new disks'
	says out '^web comes back from cs2$'
fi
deck 0 during maintenance cs1 off --yes
says out '^cs1 is in service'
says out '^return cs1, cluster prod: 2 VMs migrate'
says out 'db is no longer paused on cs1'
says out 'web is no longer paused on cs1'
lacks out 'mail'
deck 0 during maintenance cs1
says out '^cs1 is in service'
lacks out 'comes back'

# Who was moved by somebody since stays there.
deck 0 before maintenance cs1 on --yes
deck 0 moved maintenance cs1 off --yes
says out '^web stays on cs3: it was moved there'
[ "$(grep -c 'web stays' "$tmp/out")" = 1 ] || fail 'says it twice'
says out '^return cs1, cluster prod: 1 VM migrates'

# A dead host can be marked, and not emptied.
deck 5 dead maintenance cs1 on --yes
says err 'cs1 is unreachable'
deck 0 dead maintenance cs1
says out '^cs1 is in maintenance'

# The host has room for others' VMs as long as it is not marked: what that takes from
# the cluster is said, and wants a word, whether VMs have to leave it or not.
room() { # NAME VMS-OF-A VMS-OF-THE-OTHERS
	local host i n
	{
		echo 'clusters = ( { name = "prod"; tolerate_failures = 1; hosts = ('
		echo '{ name = "a"; transport = "sim"; },'
		echo '{ name = "b"; transport = "sim"; },'
		echo '{ name = "c"; transport = "sim"; } ); } ); simulator = {'
		echo 'hosts = ( { name = "a"; memory = "32 GiB"; cpus = 16; },'
		echo '{ name = "b"; memory = "32 GiB"; cpus = 16; },'
		echo '{ name = "c"; memory = "32 GiB"; cpus = 16; } ); vms = ('
		for host in a b c; do
			n=$3
			[ $host != a ] || n=$2
			for ((i = 0; i < n; i++)); do
				echo "{ name = \"$host$i\"; host = \"$host\";"
				echo 'memory = "2000 MiB"; vcpus = 1; },'
			done
		done | sed '$s/,$//'
		echo '); };'
	} > "$tmp/$1.conf"
}
export XDG_STATE_HOME=$tmp/room
room some 6 6
room full 8 8
room spare 0 11
room idle 0 2
lost='will no longer survive the loss of [bc]'
deck 0 spare maintenance a on --yes
says err "$lost"
says out '^a is in maintenance'
deck 0 spare maintenance a off --yes
lacks err 'survive'
deck 0 idle maintenance a on --yes
silent err
deck 0 idle maintenance a off --yes
if have script; then
	for conf in some full spare; do
		ask 4 no -c "$tmp/$conf.conf" maintenance a on
		says out "$lost"
		says out 'Type anyway to do it anyway'
		deck 0 $conf maintenance a
		says out '^a is in service'
	done
	ask 0 anyway -c "$tmp/spare.conf" maintenance a on
	says out 'a is in maintenance since'
fi

# Nobody can leave it: it is not called empty, nor marked without a word.
cat > "$tmp/tight.conf" <<-CONF
	clusters = ( { name = "prod"; tolerate_failures = 0; hosts = (
		{ name = "s1"; transport = "sim"; },
		{ name = "s2"; transport = "sim"; } ); } );
	simulator = {
		hosts = ( { name = "s1"; memory = "16 GiB"; cpus = 8; },
			{ name = "s2"; memory = "6 GiB"; cpus = 8; } );
		vms = ( { name = "a1"; host = "s1"; memory = "6 GiB"; },
			{ name = "a2"; host = "s1"; memory = "6 GiB"; } );
	};
CONF
deck 1 tight maintenance s1 on --dry-run
lacks out 'kept empty|in maintenance'
says out '^  s1: maintenance, not empty: 2 VMs stay there$'
if have script; then
	ask 4 no -c "$tmp/tight.conf" maintenance s1 on
	in_order '^a1 and a2 stay on s1' '^Type yes to mark it anyway'
	deck 0 tight maintenance s1
	says out '^s1 is in service'
	ask 1 yes -c "$tmp/tight.conf" maintenance s1 on
	says out 'still on it: a1 and a2'
	deck 0 tight maintenance s1 off --yes
fi
deck 1 tight maintenance s1 on --yes
says out 'still on it: a1 and a2'

# Killed in the midst of it, nothing is forgotten.
export XDG_STATE_HOME=$tmp/killed
begin -c "$tmp/before.conf" maintenance cs1 on --yes
until_true 60 grep -q '^cs1: migrate' "$tmp/out" || fail 'nothing migrates'
kill -9 "$pid"
ends 137
deck 0 during maintenance cs1
says out '^cs1 is in maintenance'
says out '^db comes back from cs3$'
says out '^web comes back from cs2$'
exit $bad
