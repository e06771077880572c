#!/bin/bash
# A block decays beneath the pool. A round keeps both versions, the alarm stays until it is
# acknowledged, and both its advice and a plain rewind bring the good block back.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

decay() { # BLOCK: all volumes that share it change, and the pool lists no write
	local volume
	head -c 4096 /dev/urandom >"$tmp/rot"
	for volume in /dev/alpha/*root; do put "$volume" "$1" 1 <"$tmp/rot"; done
}

stop_all alpha
scribble /dev/alpha/root 0 1024
cp /dev/alpha/root "$tmp/good"
deck 0 c backup create db
good=$(backup_id)
deck 0 c replicate db --to beta

round='a round'
decay 700
cp /dev/alpha/root "$tmp/decayed"
deck 1 c replicate db --to beta --verify
says err 'root on alpha and its replica on beta differed within 4M at offset 0 MiB'
says err 'A backup agrees with beta, so the data on alpha has gone bad'
same /dev/beta/deleted.db-differed.*..root "$tmp/good"
same /dev/beta/replica.db..root "$tmp/decayed"
deck 0 c replicate db --to beta
deck 6 c alarms
says out 'difference +db: root on alpha'
deck 6 c status
says out 'rewind db --to db-differed'

round='the advice'
deck 0 c rewind db --to db-differed --yes
same /dev/alpha/root "$tmp/good"
same /dev/alpha/deleted.db-rewound.*..root "$tmp/decayed"
deck 6 c alarms
deck 0 c acknowledge difference db
deck 0 c alarms

round='a rewind from the decayed base'
deck 0 c rewind db --to "$good" --yes
says out 'fetched the changed 1M of xvda.* replaces 1M which was damaged'
same /dev/alpha/root "$tmp/good"
deck 6 c alarms
says out 'snapshot of xvda on alpha damaged within 1M at offset 2 MiB'
exit $bad
