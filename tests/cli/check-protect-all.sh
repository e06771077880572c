#!/bin/bash
# protect --all covers the VMs to come. cluster/check-protect-all has the stores on the hosts.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

head -c 1M /dev/urandom >"$tmp/disk.img"
create() { deck 0 c import "$tmp/disk.img" web --setup none --on beta -r 64M --dry-run; }

create
says err 'No backup rule covers web'
deck 0 c protect --all --yes
says err 'Back up daily at 02:30 to main, and hourly on thin LVM and ZFS. Keep the last 3, 24 hourly, 7 daily'
says err 'Hourly backups may take'
says err 'usually loses at most the last 5 min. .* older than 46 min'
create
says err 'web will be backed up hourly, and replicated every 5 min'

round='an interval or a time of day is meant as it is given'
cp "$tmp/c.conf" "$tmp/hourly.conf"
for given in '--all --backup daily' '--all --at 02:30' 'db --backup daily' 'db --at 02:30'; do
	# shellcheck disable=SC2086 # its words
	deck 0 c protect $given --dry-run
	says err 'Back up (db )?daily at 02:30'
	lacks err '24 hourly'
done
configure 'backups = ( { match = "*"; at = "02:30"; } );'
cp "$tmp/c.conf" "$tmp/saved.conf"
deck 0 c protect --all --replica none --yes
cmp -s "$tmp"/{c,saved}.conf || fail 'a saved rule has changed'
configure
deck 0 c protect db --dry-run
says err 'Back up db hourly. Keep the last 3, 24 hourly'
cp "$tmp/hourly.conf" "$tmp/c.conf"
round=

deck 0 c protect --all --every 1m --dry-run
says err 'the last 1 min. .* older than 46 min'
configure 'replicas = ( { match = "*"; to = [ "beta" ]; } );'
deck 0 c protect db --replica beta --max-loss auto --dry-run
says err 'the last 15 min. .* older than 46 min'
configure 'replicas = ( { match = "*"; to = [ "alpha", "beta" ]; } );'
deck 0 c protect db --max-loss auto --dry-run
says err 'Replicate db to another host every'
configure
deck 0 c protect db --replica beta --dry-run
says err 'the last 5 min. .* older than 46 min'
sed 's/name = "c";/& boot_grace = "40 min";/' "$tmp/c.conf" >"$tmp/slow.conf"
deck 0 slow protect db --replica beta --dry-run
says err 'the last 5 min. .* older than 56 min'

exhaustive || exit 0
deck 0 c protect --all --yes

round='the rules work'
deck 0 c protect --all --yes
lacks out 'settings'
deck 0 c replicate db
deck 0 c backup run
says out 'of db is stored'
deck 2 c protect --all --backup sometimes
deck 2 c protect --all --size 1G

round='a VM without local disks needs no replica'
guest alpha router
runs alpha router
deck 0 c replica list
lacks out router

round='one VM is exempt'
deck 0 c unprotect db --yes
deck 0 c protection db
says out 'no backup schedule; nothing keeps its replica current'
deck 0 c protect --all --backup hourly --yes
says err 'This misses db: the rule backup.db has every = 0 ms'
deck 0 c protect db --replica auto --yes
deck 0 c protection db
lacks out 'nothing keeps'

round='more exceptions than it names'
for vm in one two three; do
	guest alpha $vm
	deck 0 c unprotect $vm --yes
done
deck 0 c protect --all --backup daily --dry-run
says err 'This misses two: '
deck 0 c protect --all --dry-run
says err 'For all 4 exceptions'

round='a cluster that is left out'
"$build/xendeck" --demo protect --all --dry-run >"$tmp/out" 2>&1
says out 'VMs of lab'
says out 'protect --all --cluster berlin'
