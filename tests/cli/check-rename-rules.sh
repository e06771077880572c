#!/bin/bash
# Rules, exclusions and backups stay with their VM or disk when names change hands.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

setting() { # KEY VALUE
	deck 0 c config get "$1"
	says out "^$2\$"
}

round='the entries that name a VM follow it'
configure 'vms = ( { match = "db"; priority = 1; } );
    replicas = ( { match = "db"; to = [ "beta" ]; max_loss = "46 min"; } );
    backups = ( { match = "o*"; stop = true; keep_last = 1; },
        { match = "db"; every = "daily"; keep_last = 9; exclude = [ "xvdb" ]; } );
    groups = ( { name = "g"; vms = [ "db", "db2" ]; keep = "apart"; } );
    checks = ( { name = "up"; type = "ping"; vms = [ "db" ]; } );'
deck 0 c rename db orders
lacks err warning
lacks c.conf '"db"'
setting vm.orders.priority 1
setting replica.orders.to beta
setting backup.orders.keep_last 9
setting backup.orders.stop false
setting group.g.vms 'orders db2'
setting check.1.vms orders
deck 0 c protection orders
lacks out 'no backup schedule'

round='a VM that leaves a pattern keeps what protects it'
cp "$tmp/c.conf" "$tmp/named.conf"
configure 'vms = ( { match = "o*"; domain_controller = "yes"; } );
    replicas = ( { match = "o*"; to = [ "beta" ]; max_loss = "46 min"; } );
    backups = ( { match = "o*"; inherit = true; keep_monthly = 24; },
        { match = "t*"; keep_monthly = 1; }, { match = "*"; every = "daily"; } );'
deck 0 c rename orders tmp --yes
lacks err 'no longer applies|will apply'
setting backup.tmp.keep_monthly 24
setting replica.tmp.to beta
setting vm.tmp.domain_controller yes
setting 'backup.o*.keep_monthly' 24
deck 0 c protection tmp
lacks out 'no backup schedule'

round='so does an heir, also under another pattern'
configure 'backups = ( { match = "tmp"; inherit = true; keep_last = 9; },
        { match = "t*"; every = "daily"; } );'
deck 0 c rename tmp web9 --yes
lacks c.conf '"tmp"'
setting backup.web9.keep_last 9
deck 0 c protection web9
lacks out 'no backup schedule'
configure 'backups = ( { match = "w*"; every = "daily"; }, { match = "o*"; every = "6h"; } );'
deck 0 c rename web9 orders --yes
setting backup.orders.every '1 d'

round='it keeps every setting, and its groups, checks and actions'
configure 'vms = ( { match = "o*"; priority = 1; forbidden_hosts = [ "beta" ]; },
        { match = "t*"; priority = 9; autostart = "no"; } );
    backups = ( { match = "o*"; at = "01:00"; hourly = true; test_every = "weekly"; },
        { match = "t*"; at = "02:00"; hourly = true; stop = true; keep_daily = 7; } );
    groups = ( { name = "g"; vms = [ "o*" ]; keep = "apart"; } );
    checks = ( { name = "up"; type = "ping"; vms = [ "o*" ]; } );
    actions = ( { type = "script"; command = "true"; match = [ "o*" ]; } );'
deck 0 c rename orders test1
lacks err warning
setting vm.test1.priority 1
setting vm.test1.forbidden_hosts beta
setting vm.test1.autostart auto
setting backup.test1.at 01:00
setting backup.test1.hourly true
setting backup.test1.stop false
setting backup.test1.test_every '7 d'
setting group.g.vms 'o\* test1'
setting check.1.vms 'o\* test1'
setting action.1.match 'o\* test1'
deck 0 c config set 'backup.t*.keep_daily' 30 --yes
setting backup.test1.keep_daily 30

round='it gets a kind of rule that it had not, and no rule where nothing changes'
configure 'vms = ( { match = "*"; priority = 2; } ); backups = ( { match = "o*"; every = "6h"; } );'
deck 0 c rename test1 orders
lacks c.conf '"orders"'

round='without a rule in vms, it keeps the defaults'
configure 'vms = ( { match = "t*"; autostart = "no"; domain_controller = "no"; } );'
deck 0 c rename orders test1
setting vm.test1.autostart auto
setting vm.test1.domain_controller auto
deck 0 c rename test1 orders
cp "$tmp/named.conf" "$tmp/c.conf"

round='a stopped VM, and a rule that is left from a deleted one'
stop_all alpha
deck 0 c config set backup.db.keep_last 2 --yes
deck 0 c rename orders db
lacks c.conf orders
setting backup.db.keep_last 9

round='a configuration that cannot be written'
mkdir "$tmp/fixed"
cp "$tmp/c.conf" "$tmp/fixed"
mount --bind -o ro "$tmp/fixed" "$tmp/fixed"
deck 4 fixed/c rename db shop --dry-run
says err 'shop would lose settings'
umount "$tmp/fixed"
sed -i -E 's/\{ match = "db";([^}]*)\}/&, { match = "shop";\1}/g' "$tmp/fixed/c.conf"
mount --bind -o ro "$tmp/fixed" "$tmp/fixed"
deck 4 fixed/c rename db shop --dry-run
umount "$tmp/fixed"
sed -i 's/\[ "db"/&, "shop"/' "$tmp/fixed/c.conf"
mount --bind -o ro "$tmp/fixed" "$tmp/fixed"
deck 0 fixed/c rename db shop --dry-run
umount "$tmp/fixed"
says err 'warning: Cannot save the settings'

exhaustive || exit 0

round='a new disk inherits no exclusion'
deck 0 c set db --remove-disk xvdb --lose-unwritten --yes
deck 0 c set db --add-disk 1M --yes
deck 0 c backup create db
says out 'store /dev/alpha/db-xvdc'
lacks out partial
configure 'backups = ( { match = "db"; exclude = [ "db-*" ]; } );'
deck 0 c set db --add-disk 1M --dry-run
says err 'the new disk is in no backup'

round='nor does one from block-attach or edit'
configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ]; } );'
mv "$tmp"/alpha/disks.{orders,db} # which has xvdb
runs alpha db
deck 0 c protection db
says out 'attached disk /dev/alpha/data is in no backup'
stop_all alpha
EDITOR="sed -i s/,xvdc,/,xvdb,/" deck 0 c edit db --dry-run
says err 'db-xvdc will be in no backup'
deck 0 c protect db --exclude 'xvdc,*-swap' --yes
setting backup.db.exclude 'db-xvdc \*-swap'

new_vm() { # NAME FILE
	guest alpha "$2"
	sed -i "s/\"$2\"/\"$1\"/" "$tmp/alpha/etc/$2.cfg"
	echo "disk = [ '/dev/alpha/$2,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$2.cfg"
	scribble "/dev/alpha/$2" 0 256
}

round='a guest file that was written by hand, under the name of a deleted VM'
configure 'backups = ( { match = "own"; every = "daily"; exclude = [ "xvda" ]; } );'
new_vm own own-old
cp "$tmp"/{c,exempt}.conf
deck 0 c delete own --yes
lacks c.conf exclude
cp "$tmp"/{exempt,c}.conf # as an earlier release has left them
new_vm own own-new
deck 0 c create own-new.cfg --yes
says err 'ends the exemptions of the deleted own'
lacks c.conf exclude
deck 0 c protect own --exclude '*-swap' --yes
deck 0 c kill own --yes
deck 0 c start own
says c.conf exclude
deck 0 c kill own --yes

round='a total loss, with no backup of the renamed VMs since'
configure
new_vm tmp doomed
deck 0 c backup create tmp
deck 0 c rename tmp gone
deck 0 c delete gone --yes
deck 0 c rename db db-old
new_vm db db-new
cp /dev/alpha/db-new "$tmp/wanted"
deck 0 c backup create db
rm -rf /dev/alpha/* "$tmp"/alpha/etc/* "$tmp"/{state,.cache}
deck 0 c backup restore db --dry-run
says out db-new
deck 0 c backup restore --all --on alpha --yes
says err 'Skip gone: it was deleted'
same /dev/alpha/db-new "$tmp/wanted"
says alpha/etc/db.cfg db-new
says alpha/etc/db-old.cfg '^name = "db-old"'
