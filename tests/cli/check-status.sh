#!/bin/bash
# status names each problem with its next command, and is never ok about what it does not know.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

round='manual failover'
expect 6 --demo ha status
says out '^Alarms reach nobody.*notify add'
expect 6 --demo guard status
expect 6 --demo status
in_order '^problem +alarms +habicht: raid' 'Next: xendeck health'

round='what is not set up is no failure'
deck 0 c status
in_order '^ok +hosts' '^ok +vms' '^hint +ha ' 'Next: xendeck ha enable' '^hint +protection .*db' '^ok +pools' \
    '^hint +notify +alarms reach nobody' 'Next: xendeck notify add'
exhaustive || exit 0

round='a full pool'
echo 97 >"$tmp/alpha/used"
deck 6 c status
says out '^problem +pools .* on alpha is 9[67] % full'
rm "$tmp/alpha/used"

round='autostart without guard'
deck 0 c set db --autostart yes
deck 6 c status
says out '^problem +ha +no guard is active'

round='HA, and a VM that has no replica'
sed -i 's/name = "c";/& on_host_down = "auto";/' "$tmp/c.conf"
deck 6 c status
says out '^problem +protection .*db'
deck 0 c config set replica.db.to none
deck 6 c status
says out '^hint +protection .*db'

round='no HA, and a replica that is missing'
deck 0 c cluster set c --on-host-down suggest --yes
deck 0 c config set replica.db.to beta
deck 6 c status
says out '^problem +protection .*db'

round='its remedy works, and a start keeps N+1'
says out 'Next: xendeck replicate db$'
deck 0 c replicate db
sed -i 's/name = "c";/& tolerate_failures = 1;/' "$tmp/c.conf"
deck 0 c stop db --yes
deck 0 c start db
silent err

round='a command that would be refused is not offered'
stop_all alpha
deck 6 c status
says out 'Next: xendeck start db$'
sed -i 's/name = "c";/& read_only = true;/' "$tmp/c.conf"
deck 6 c status
in_order 'Next: Correct this first: .*read-only' 'Then run: xendeck start db'

round=metrics
expect 0 --demo=pair metrics
says out '^xendeck_pool_free_bytes.*host="adler",pool="local"} [1-9]'
says out '^xendeck_vm_backup_age_seconds.*vm="db1".*} [1-9]'
promtool check metrics <"$tmp/out" || fail 'promtool rejects them'

simulate() { # CLUSTER-SETTINGS SETTINGS [FAULTS]
	echo "clusters = ( { name = \"s\"; $1 hosts = ( { name = \"h1\"; }, { name = \"h2\"; } ); } ); $2
	    simulator = { hosts = ( { name = \"h1\"; }, { name = \"h2\"; } ); faults = ( ${3:-} );
	    vms = ( { name = \"web\"; host = \"h1\"; }, { name = \"old\"; host = \"h2\"; dormant = true; } ); };" >"$tmp/s.conf"
}

round='promises that nothing keeps'
simulate 'on_host_down = "auto";' 'vms = ( { match = "old"; autostart = "yes"; } ); backups = ( { match = "web"; at = "02:00"; } );'
deck 6 s status
in_order '^problem +vms +down, but should run: old' 'Next: xendeck start old' '^problem +ha .*guard is not running' \
    '^problem +protection .*web'

round='one command starts all that are down'
simulate '' 'vms = ( { match = "*"; autostart = "yes"; } );'
sed -i 's/host = "h1";/& dormant = true;/' "$tmp/s.conf"
deck 6 s status
says out 'Next: xendeck start (web old|old web)$'
deck 0 s start web old --dry-run

round='a receiver without guard'
simulate '' 'actions = ( { type = "webhook"; url = "http://127.0.0.1/secret"; } );'
deck 7 s status
says out '^unknown +notify'
lacks out secret

round='a host that does not answer'
simulate '' '' '{ at = "0 s"; what = "die"; host = "h1"; }'
deck 6 s status
says out '^problem +hosts +unreachable: h1'
lacks out '^ok'

round='a damaged journal'
seq 1000 >"$tmp/damaged"
simulate '' "journal = \"$tmp/damaged\";"
deck 7 s status
lacks out '^ok +(vms|ha|protection|alarms)'
exit $bad
