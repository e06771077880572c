#!/bin/bash
# Replicas and backups go on after a restore that overwrites thin disks, also at its second attempt.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

scribble /dev/alpha/root 3 20
keep_state alpha good
deck 0 c protect db --backup daily --replica beta --yes
deck 0 c snapshot db one --yes
scribble /dev/alpha/root 300 20

round='the store is reached through the VM'
install -D /dev/fd/0 "$tmp/routed/borg" <<END
#!/bin/sh
[ -n "\$(ls "$tmp/alpha/doms")" ] && exec $(command -v borg) "\$@"
exit 2
END
PATH=$tmp/routed:$PATH deck 1 c backup restore db --overwrite --stop --yes
says err 'no disk was changed'
lacks out 'removed /dev'
[ "$(domains alpha)" = 'db -b----,' ] || fail 'db stays off'

round='the disks are gone'
mv "$tmp/alpha/bin/lvcreate" "$tmp"
ln -s /bin/false "$tmp/alpha/bin/lvcreate"
deck 1 c backup restore db --overwrite --stop --yes
cat "$tmp/err" >>"$tmp/out"
says out 'repeat the restore'
lacks out 'have their names|until you start it'
mv "$tmp/lvcreate" "$tmp/alpha/bin"
deck 0 c backup restore db --overwrite --stop --start --yes
has_volumes alpha 'data root'
deck 0 c replicate db --to beta --yes
same "$tmp/was/good/root" /dev/beta/replica.db..root
deck 0 c backup create db
exit $bad
