#!/bin/bash
# A second store whose login allows only borg serve --append-only, disks that are
# left out, kept backups, and a total loss.
# tier: all
export LOGINS=real # borg has a restricted key
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

ssh-keygen -q -t ed25519 -N '' -f "$tmp/borg.key"
echo "restrict,command=\"env HOME=$tmp BORG_SELFTEST=disabled borg serve --append-only --restrict-to-path $tmp/vault\" $(cat "$tmp/borg.key.pub")" >>"$tmp/authorized"
export BORG_RSH="ssh -F none -i $tmp/borg.key -o BatchMode=yes -o UserKnownHostsFile=$tmp/known"
url=ssh://127.0.0.1:$port$tmp/vault
scribble /dev/alpha/root 0 1024
scribble /dev/alpha/data 0 16
configure 'actions = ( { type = "webhook"; url = "http://127.0.0.1:1/hunter2"; } ); heartbeat = "http://127.0.0.1:1/hunter2";'

round='before the first backup'
[ ! -e "$tmp/store" ] || rmdir "$tmp/store"
deck 0 c store list
says out '^main +unknown +[0-9.]+[MGT] +[0-9]+%'
lacks out 'no answer'

round=settings
deck 3 c store add vault --location "$tmp/store/"
says err 'has that location already'
deck 3 c protect db --backup hourly --store main,vault --yes
says err 'no store is called "vault"'
deck 0 c store add vault --location "$url" --at 03:30 --keep-last 1 --keep-daily 0 --keep-weekly 0 --keep-monthly 0 --yes
deck 0 c protect db --backup hourly --store main,vault --yes
says err 'Back up db daily at 03:30 in vault. Keep the last 1,'
first=$(backup_id)
deck 4 c protect db --store main --yes
says err 'would end the backups to vault'

round='each store reads its own changes'
scribble /dev/alpha/root 0 1
deck 0 c backup create db --store main
scribble /dev/alpha/root 512 1
deck 1 c protect db --exclude '*' --yes
says err 'excludes every disk'
deck 0 c protect db --exclude data --yes
deck 0 c backup create db
in_order 'changed 1M of xvda' 'partial backup .* in main is stored' 'changed 2M of xvda' 'in vault is stored'
[ "$(volumes alpha | xargs -n 1 | sort | xargs)" = 'data root xdbase..root xdbase.vault..root' ] || fail "alpha has $(volumes alpha)"

round='their sizes'
deck 0 c store list
says out '^main +[0-9.]+M +[0-9.]+[MGT] +[0-9]+% +unknown'

round='a kept backup'
deck 0 c backup keep db "$first" --store vault
deck 0 c backup keep db "$first" --store vault --note '-{now} 100% "safe"'
deck 2 c backup keep db --note $'two\nlines'
lose_journal
deck 4 c backup delete db --backup "$first" --store vault --yes
says err 'is kept \(-\{now\} 100% "safe"\)'
deck 0 c backup prune --store vault --yes
says out 'pruned 0 '
deck 0 c backup keep db "$first" --store vault --release --yes
deck 0 c backup prune --store vault --yes
says out 'pruned 1 '
deck 0 c backup verify
says out 'db in main are intact'
says out 'db in vault are intact'

round='a store hangs'
install /dev/fd/0 "$tmp/hang" <<<$'#!/bin/sh\ncase "$*" in *serve*) cat >/dev/null ;; esac'
XENDECK_CLOCK+=' stretch=1' BORG_RSH=$tmp/hang deck 4 c backup restore db --as copy --dry-run
says err 'newer backup of db may be in an unreadable store vault: skipped.*add --store main'
XENDECK_CLOCK+=' stretch=1' BORG_RSH=$tmp/hang deck 0 c backup restore db --as copy --store main --dry-run
BORG_RSH=false deck 4 c backup extract db --to "$tmp/older" --dry-run
says err 'may be in an unreadable store vault.*add --store main'
BORG_RSH=false deck 0 c backup extract db --to "$tmp/older" --store main --dry-run
BORG_RSH=false deck 4 c backup get db /etc --to "$tmp" --dry-run
BORG_RSH=false deck 4 c backup test db --dry-run
says err 'may be in an unreadable store vault'

round='guard stops a VM once for both stores'
deck 0 c config set backup.db.stop true --yes
lose_journal
begin -c "$tmp/c.conf" guard
until_true 200 grep -q 'alpha: scheduled backups:' "$tmp/out" || fail 'no backup'
kill "$pid"
ends 0
[ "$(grep -c 'begin shutdown' "$tmp/alpha/acts")" = 1 ] || fail 'not one shutdown'
deck 0 c backup list db --store vault
says out stopped
deck 0 c config set backup.db.stop false --yes

round='a store is down'
mv "$tmp/store" "$tmp/away"
deck 1 c backup create db --mode stop --yes
in_order 'in vault is stored' 'db runs on alpha'
deck 6 c alarms
says out 'back up db in main'
keep_state alpha last
deck 4 c backup restore db --stop --yes
says err 'may be in an unreadable store main.*add --store vault'
deck 0 c backup restore db --stop --store vault --yes
says err 'lacks the data of xvdb'
says out 'from backup .* in vault'
same /dev/alpha/data "$tmp/was/last/data"

round='a total loss'
for vm in old back web; do
	guest alpha $vm
	echo "disk = [ '/dev/alpha/$vm,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	scribble /dev/alpha/$vm 0 256
done
deck 0 c backup create old back --store vault
for vm in old back; do deck 0 c delete $vm --yes; done
deck 0 c rename web shop --yes
deck 0 c config set vm.shop.priority 1
deck 0 c backup create shop --store vault
deck 0 c protect shop --backup daily --store vault --yes
catalog=$(echo "$tmp"/vault/*/.xendeck/config)
sed -i 's/^version = 1/version = 9/' "$catalog"
deck 0 c undelete back --yes
deck 0 c backup create shop --store vault
deck 6 c alarms
says out 'restore --all may miss VMs'
sed -i 's/^version = 9/version = 1/' "$catalog"
deck 0 c backup create shop --store vault
rm -r /dev/alpha/* "$tmp"/alpha/{etc,doms}/* "$tmp"/{state,.cache,none}
configure ''
deck 0 c config set storage.backup_passphrase_file "$tmp"/backup-*.password --yes
deck 0 c backup settings --store "$url" --to "$tmp/old.conf"
says old.conf 'name = "vault"'
lacks old.conf hunter2
deck 0 c backup restore --all --store "$url" --dry-run
cat "$tmp/err" >>"$tmp/out"
in_order 'Restore shop' 'Restore db .*partial' 'Skip old: it was deleted'
says out 'Restore back'
scribble /dev/alpha/db-xvda 0 1
deck 1 c backup restore --all --store "$url" --on alpha --without back --without shop --yes
says err 'use xendeck volume delete'
deck 0 c volume delete /dev/alpha/db-xvda --yes
deck 0 c backup restore --all --store "$url" --start --without db --yes
deck 0 c backup restore --all --store "$url" --start --yes
says err 'Skip shop: it exists'
[ "$(domains alpha)$(domains beta)" = 'db -b----,' ] || fail 'not just db runs'
same /dev/alpha/db-xvda "$tmp/was/last/root"
same /dev/alpha/db-xvdb <(head -c 2560K /dev/zero)
rm "$tmp"/alpha/doms/*
deck 0 c backup restore --all --store "$url" --start --yes
says err 'Skip db: it exists, but is stopped'
exit $bad
