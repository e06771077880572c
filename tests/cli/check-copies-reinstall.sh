#!/bin/bash
# A host loses its records, or db's disks are changed behind xendeck's back.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

without alpha
stop_all alpha
scribble /dev/alpha/root 0 16
keep_state alpha good
deck 0 c replicate db --to beta
mkdir "$tmp/kept"
cp -a /dev/{alpha,beta} "$tmp/kept"
for h in alpha beta; do cp -a "$tmp/$h"/{etc,copies} "$tmp/kept/$h"; done
again() {
	local h
	round=$1
	lose_journal
	for h in alpha beta; do
		rm -rf /dev/"${h:?}"/* "$tmp/${h:?}"/{etc,copies,doms/*}
		cp -a "$tmp/kept/$h"/* /dev/$h
		mv /dev/$h/{etc,copies} "$tmp/$h"
	done
}

again 'alpha returns with empty disks'
rm -r /dev/alpha/* "$tmp/alpha/copies"
truncate -s 12M /dev/alpha/root
truncate -s 2560K /dev/alpha/data
deck 1 c replicate db
says err 'alpha has lost its record.*replica choose db --on HOST'
deck 0 c replica choose db --on beta --yes
deck 0 c replicate db
same /dev/alpha/replica.db..root "$tmp/was/good/root"

again 'alpha returns without db'
rm -r /dev/alpha/* "$tmp"/alpha/{copies,etc/*}
deck 0 c purge --all --yes
deck 6 c doctor --json
says out 'may be its last copy.*xendeck replica choose db --on beta'
deck 0 c replica choose db --on beta --yes
deck 0 c start db
same /dev/beta/root "$tmp/was/good/root"

again 'alpha returns with a new system disk, and its old pool'
scribble /dev/alpha/root 50 16
keep_state alpha lost
deck 0 no-alpha start db --confirm-down db --yes
stop_all beta
rm -r "$tmp"/alpha/{copies,etc/*}
deck 0 c replicate db --to alpha
same /dev/alpha/deleted.db-lost.*Z..root "$tmp/was/lost/root"
same /dev/{beta/,alpha/replica.db..}root

again 'db was removed by hand'
rm -r /dev/alpha/* "$tmp"/alpha/etc/*
deck 6 c alarms
says out 'removed on purpose: xendeck delete db'
deck 0 c delete db --yes
says err 'replica stays until: xendeck replica delete db --on beta'
deck 0 c alarms
same /dev/beta/replica.db..root "$tmp/was/good/root"
deck 0 c replica delete db --on beta --yes
has_volumes beta '*'

again 'beta takes over, and then loses its record'
deck 0 no-alpha start db --confirm-down db --yes
stop_all beta
scribble /dev/beta/root 100 16
keep_state beta newer
rm -r "$tmp/beta/copies"
for command in start replicate; do
	deck 4 c $command db --yes
	says err 'beta defines db but has lost its record'
done
deck 0 c replica choose db --on beta --yes
deck 0 c replicate db
same /dev/alpha/replica.db..root "$tmp/was/newer/root"

again 'a volume is renamed, and another one removed'
mv /dev/alpha/{root,sys}
printf '#!/bin/sh\nsed -i s,/dev/alpha/root,/dev/alpha/sys, "$1"\n' >"$tmp/editor"
chmod +x "$tmp/editor"
EDITOR=$tmp/editor VISUAL=$tmp/editor ask 0 y -c "$tmp/c.conf" edit db
deck 0 c set db --remove-disk xvdb --lose-unwritten --yes
deck 0 no-alpha start db --confirm-down db --yes
says beta/etc/db.cfg '^disk = \[ ./dev/beta/root,raw,xvda,rw. \]'
same /dev/beta/root "$tmp/was/good/root"
has_volumes beta 'deleted.db-lost1..data root xdrep.TIME.alpha..root'

again 'the disks have gone to shared storage'
mkdir "$tmp/nas"
cp /dev/alpha/{root,data} "$tmp/nas"
sed -i "s#/dev/alpha/#$tmp/nas/#g" "$tmp/alpha/etc/db.cfg"
cp "$tmp"/{alpha,beta}/etc/db.cfg
sed -i "s#migration = #shared_paths = [ \"$tmp/nas/*\" ]; &#" "$tmp"/{c,no-alpha}.conf
deck 0 c start db --on alpha
stop_all alpha
deck 0 no-alpha start db --confirm-down db --yes
lacks out replica
says beta/etc/db.cfg "$tmp/nas/root"
exit $bad
