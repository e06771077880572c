#!/bin/bash
# The replicas, the journal and the backups of changes that 7365ca31 made keep
# working. Never regenerate the fixture: a new release adds a directory.
#
# The *.out files are that release's own output. In cluster.tar.gz:
#
#	db    runs on alpha, with a replica on beta and two backups; was/ has their disks
#	web   has failed over to beta and is stopped; alpha has its outdated disk
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/released.sh
. tests/lib/released.sh

release=tests/fixtures/released/7365ca31
export HOME=/run/was XDG_STATE_HOME=/run/was/state

# The mock's IDs are inodes. This file has one in line 4, and ends with its checksum.
renumber() {
	sed -e "4s/.*/lv-$(stat -c %i "$(sed -n 3p "$1")")/" -e '$d' "$1" >"$tmp/base"
	{ cat "$tmp/base" && printf %s "$(cksum <"$tmp/base")"; } >"$1"
}

unpack() {
	local h base
	rm -rf /run/was /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{copies,etc,doms/*}
	mkdir /run/was
	tar -C /run/was --no-same-owner -xzf "$release/cluster.tar.gz"
	for h in alpha beta; do
		cp --sparse=always /run/was/hosts/$h/dev/* /dev/$h
		cp -r /run/was/hosts/$h/etc "$tmp/$h"
		ln -s "$tmp/$h" /run/was/$h
		echo "{ \"pdev_path\": \"/dev/$h/www\", \"vdev\": \"xvda\", \"readwrite\": 1 }" >"$tmp/$h/disks.web"
	done
	for base in /run/was/state/xendeck/backup-cache/c/db/*.base; do renumber "$base"; done
	runs alpha db
}
without alpha
sed -i -E "s#$tmp/(store|alpha/etc|beta/etc)#/run/was/\1#g" "$tmp"/{c,no-alpha}.conf

round='before any round'
unpack
deck 0 c history --json
keeps_rows history
deck 0 c replica list
says out 'db +alpha +beta'
says out 'web .*alpha has its outdated disks'
deck 4 c start web --on alpha
says err 'outdated since it failed over to beta'
stop_all alpha
deck 0 no-alpha start db --on beta --confirm-down db --yes
for disk in root data; do same /dev/{alpha,beta}/$disk; done
lose_journal
deck 0 c kill db --yes
deck 4 c start db --on alpha
says err 'outdated since it failed over to beta'

exhaustive || exit 0

round='backups'
unpack
deck 0 c backup list --json
keeps_rows backups
deck 0 c backup verify
for id in /run/was/was/*; do
	deck 0 c backup extract db --backup "${id##*/}" --disk xvda --to "$tmp/image"
	same "$tmp/image" "$id/root"
	rm "$tmp/image"
done
scribble /dev/alpha/root 5000 1
deck 0 c backup create db
says out 'read the changed 1M of xvda'
deck 0 c backup extract db --disk xvda --to "$tmp/image"
same "$tmp/image" /dev/alpha/root

round='after a round'
deck 0 c replicate db
says out 'sent 64K to the replica of db on beta$'
deck 0 c replicate web
says out 'sent 64K to the replica of web on alpha$' # and the block of its lost write is freed
same /dev/alpha/deleted.web-lost.*Z..www /run/was/hosts/alpha/dev/www
same /dev/{beta/,alpha/replica.web..}www
lose_journal
stop_all alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes
for disk in root data; do same /dev/{alpha,beta}/$disk; done
[ "$(domains beta)" = 'db -b----,' ] || fail "beta has $(domains beta)"
exit $bad
