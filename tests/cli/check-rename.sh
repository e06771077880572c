#!/bin/bash
# A VM keeps its backups, history and notices under a new name, and the next VM
# of its old name gets none of them.
uuids=yes
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

backups() { # VM COUNT
	deck 0 c backup list "$1" --json
	[ "$(grep -c "\"vm\": \"$1\"" "$tmp/out")" = "$2" ] || fail "$1 has not $2 backups"
}
namesake() { # NAME: a new VM
	guest alpha other
	sed -i "s/other/$1/" "$tmp/alpha/etc/other.cfg"
	echo "disk = [ '/dev/alpha/other,raw,xvda,rw' ]" >>"$tmp/alpha/etc/other.cfg"
	scribble /dev/alpha/other 0 256
}
keep='keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0;'
configure "vms = ( { match = \"db*\"; priority = 1; } );
    backups = ( { match = \"[dos]*\"; every = \"1d\"; $keep } );"
uuid=$(grep uuid "$tmp/alpha/etc/db.cfg")
scribble /dev/alpha/root 0 1024
deck 0 c backup create db
first=$(backup_id)
keep_state alpha "$first"

round='a running VM'
deck 0 c shutdown db --yes
deck 0 c start db
deck 0 c rename db shop
lacks err warning
says c.conf 'match = "shop";.* priority = 1'
deck 0 c backup run
says err 'Nothing to do'

exhaustive || exit 0

round='a stopped VM'
deck 0 c shutdown shop --yes
deck 0 c rename shop orders
lacks err warning
says alpha/etc/db.cfg '^name = "orders"'
deck 0 c backup run
says err 'Nothing to do'
deck 0 c history orders
in_order 'shut.* db' 'rename db to shop' 'shut.* shop' 'rename shop to orders'
scribble /dev/alpha/root 5 1
deck 0 c backup create orders
in_order 'read the changed 1M of xvda' 'of orders is stored'
second=$(backup_id)
keep_state alpha "$second"

round='a new VM takes the old name'
rm -r "$tmp/state"
namesake db
deck 1 c backup restore db --yes
says err 'db has no backup'
deck 0 c backup create db
deck 0 c backup prune db --yes
backups db 1
backups orders 2
deck 0 c backup verify orders
says out 'orders .*intact'
deck 0 c backup restore orders --backup "$first" --yes
lacks err 'another VM'
same /dev/alpha/root "$tmp/was/$first/root"
rm "$tmp/alpha/etc/other.cfg"

round='a copy'
deck 0 c backup restore orders --as copy
lacks alpha/etc/copy.cfg "xendeck_backups|$uuid"
rm /dev/*/copy-* "$tmp"/*/etc/copy.cfg

round='the renamed VM is lost'
rm -r "$tmp/state" "$tmp/alpha/etc/db.cfg"
deck 0 c backup restore orders --backup "$first" --on alpha
says alpha/etc/orders.cfg "$uuid"
says alpha/etc/orders.cfg '^name = "orders"'
backups orders 2

round="a new VM takes a deleted VM's name"
deck 0 c rename orders db
lacks alpha/etc/orders.cfg xendeck_backups
deck 0 c backup create db
deck 0 c delete db --yes
namesake db
deck 0 c backup restore db --disk xvda --dry-run
says err 'is of another VM'
deck 0 c backup run
in_order 'is stored' 'pruned 0 .*kept 3, .*another VM'
deck 0 c backup create db
deck 0 c backup prune db --yes
says out 'pruned 1 '
backups db 4
exit $bad
