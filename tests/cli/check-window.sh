#!/bin/bash
# Windows of time, on simulated hosts: what may wait waits, says until when, and is not
# carried out by an old plan either; what is needed does not wait.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

now=$(date '+%F %T %z')
zone() { echo "XYZ$(($(date -ud "$now" +%-H) - $1))"; } # HOUR: where it is that hour now
TZ=$(zone 12)
at() { date -d "$now $1" +%H:%M; }
opens=$(at '+2 hours')

conf() { # NAME WINDOW HOST-OF-WEB
	cat > "$tmp/$1.conf" <<-CONF
		clusters = ( { name = "prod"; move_window = "$2"; hosts = (
			{ name = "cs1"; transport = "sim"; },
			{ name = "cs2"; transport = "sim"; } ); } );
		vms = ( { match = "db"; home = "cs1"; },
			{ match = "free"; home = "cs1"; move_window = "Mon-Sun"; } );
		simulator = {
			hosts = (
				{ name = "cs1"; memory = "4 GiB"; cpus = 8; },
				{ name = "cs2"; memory = "4 GiB"; cpus = 8; } );
			vms = (
				{ name = "db"; host = "cs2"; memory = "256 MiB"; },
				{ name = "free"; host = "cs2"; memory = "256 MiB"; },
				{ name = "web"; host = "$3"; memory = "512 MiB"; },
				{ name = "mail"; host = "cs2"; memory = "512 MiB"; } );
		};
	CONF
}
conf shut "$opens-$(at '+3 hours')" cs2
conf open "$(at '-1 hour')-$(at '+1 hour')" cs2
conf moved "$opens-$(at '+3 hours')" cs1
conf wrong "Mon-Fri 22:00-22:00" cs1

deck 3 wrong config check
says err 'wrong.conf:1: move_window of cluster "prod": .* it never opens'
deck 3 wrong plan balance

# Not now, and when.
deck 1 shut failback cs1 --yes
says out 'migrate free from cs2 to cs1'
says out "db .*stays for now: may be moved from $opens on$"
says out 'free is no longer paused on cs1'
lacks out 'db is no longer paused'
deck 1 shut plan failback cs1 --json
says out "\"why\": \"may be moved from $opens on\""
deck 0 shut balance --dry-run
says out 'migrate free .*balances hosts'
says out "(web|mail) .*stays for now: may be moved from $opens on$"
TZ=$(zone 14) deck 0 shut plan failback cs1
says out 'migrate db from cs2 to cs1'

# A plan of when it was open.
deck 0 open plan failback cs1 -o "$tmp/return.plan"
says out 'migrate db from cs2 to cs1'
deck 4 shut apply "$tmp/return.plan" --yes
says err "comes too early: db may be moved from $opens on"
deck 0 open apply "$tmp/return.plan" --dry-run
says out 'cs2: migrate .* xl migrate '

# What is needed, or wanted by name.
deck 0 shut evacuate cs2 --dry-run
says out 'migrate mail from cs2 to cs1'
deck 0 shut migrate db --to cs1 --dry-run
deck 0 moved maintenance cs1 on --yes
says out 'web is no longer paused on cs2'
deck 1 shut maintenance cs1 off --yes
says out "web .*stays for now: may be moved from $opens on$"
deck 0 open failback cs1 --dry-run
says out 'migrate web from cs2 to cs1.* it returns to cs1'
exit $bad
