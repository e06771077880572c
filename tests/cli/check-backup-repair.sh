#!/bin/bash
# Damage costs only what is damaged: a repair heals it, or --salvage gives out the rest.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ]; } );'
scribble /dev/alpha/root 0 768
deck 0 c backup create db
old=$(backup_id)
cp /dev/alpha/root "$tmp/salvaged"
discard "$tmp/salvaged" 320 64

round='the VM still has one of two bad chunks'
rot 10
rot 330
scribble /dev/alpha/root 330 1
deck 1 c backup extract db --to "$tmp/image" --salvage
says err 'xendeck backup repair db'
deck 6 c alarms
deck 0 c protection
says out 'xendeck backup repair db'
deck 0 c backup repair db --yes
says out "1 of the 2 backups of db are intact; .* gaps in $old"
deck 0 c alarms
deck 0 c backup extract db --backup "$old" --to "$tmp/image" --salvage
says out '^gap in xvda: 262144 bytes at offset 1310720$'
says out 'has 1 gap,'
same "$tmp/image" "$tmp/salvaged"

round='gaps only on request, and only in a copy'
deck 1 c backup extract db --backup "$old" --to "$tmp/unasked"
says err 'has gaps.*--salvage'
[ ! -e "$tmp/unasked" ] || unsafe 'a damaged image was given out unasked'
exhaustive || exit 0

deck 1 c backup restore db --backup "$old" --as copy --yes
deck 2 c backup restore db --backup "$old" --salvage --stop --yes
deck 0 c backup restore db --backup "$old" --as copy --salvage --yes
says out '^gap in xvda: 262144 bytes at offset 1310720$'
same /dev/alpha/copy-xvda "$tmp/salvaged"

round='known gaps raise no alarm each week'
deck 0 c backup verify db
says out "gaps in $old"
deck 0 c alarms
deck 0 c backup delete db --backup "$old" --yes
deck 0 c acknowledge backup-deleted

round='a repair by hand does not pass for intact'
rot 600
BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES borg check --repair "$repository" 2>/dev/null
deck 1 c backup verify db
says err 'damaged backups of db: 2'
deck 0 c backup repair db --yes
says out 'all backups of db are intact'

round='an append-only server, and a backup that stops the VM'
configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ]; stop = true; } );'
use_vault --append-only
deck 0 c backup verify db
rot 700
deck 1 c backup verify db
says err 'damaged backups of db: 2.* 2'
deck 1 c backup repair db --yes
says err '3 of the 3 backups of db are intact.*--repair --repository-only'
BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES borg check --repair --repository-only "$repository" 2>/dev/null
deck 0 c backup verify db
deck 0 c alarms

round='the VM is gone, and its disk is one stream'
configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; incremental = false; } );'
deck 0 c backup create db
last=$(backup_id)
rot 70
rot 130
rm "$tmp"/alpha/{etc,doms}/*
deck 1 c backup repair db --yes
says err 'No new backup can fill the gaps'
says err 'add --salvage'
deck 1 c backup extract db --to "$tmp/last"
says err "--backup $last --salvage"
deck 0 c backup extract db --to "$tmp/last" --backup "$last" --salvage
says out '^gap in xvda: 524288 bytes at offset 262144$'
discard /dev/alpha/root 64 128
same "$tmp/last" /dev/alpha/root
exit $bad
