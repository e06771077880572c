#!/bin/bash
# tier: all
# The store on a host, as its peers reach it, through that host's bad days.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

store=/srv/xendeck-backups/store
mount -t tmpfs none /srv
mkdir -p $store/c
install /dev/fd/0 "$tmp/rsh" <<'END'
#!/bin/sh
shift
exec sh -c "$*"
END
mkdir "$tmp/health"
ln -s /srv "$tmp/health"
install /dev/fd/0 "$tmp/alpha/bin/sh" <<END
#!/bin/sh
HEALTH_ROOT=$tmp/health exec /bin/sh "\$@"
END
export BORG_RSH=$tmp/rsh BORG_RELOCATED_REPO_ACCESS_IS_OK=yes
configure 'stores = ( { name = "on-beta"; location = "ssh://root@beta'$store'"; } );
    backups = ( { match = "*"; every = "daily"; exclude = [ "xvdb" ]; stores = [ "on-beta" ]; } );'
scribble /dev/alpha/root 0 16
deck 0 c backup create db
"$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || [ $? = 6 ]
says out 'xendeck store recipe on-beta'

round='it lost power while its own guard wrote there'
# shellcheck disable=SC2016 # for that shell
{ BORG_HOST_ID=beta@xendeck borg with-lock $store/c/db sh -c 'kill -9 $PPID'; } 2>/dev/null || :
[ -d $store/c/db/lock.exclusive ] || fail 'no lock'
deck 0 c backup create db

round='it is reinstalled'
deck 0 c protection db
lacks out 'is missing'
rm -r /srv/xendeck-backups
deck 0 c protection db
says out 'store on beta is missing'
says out 'xendeck protect --all'
deck 1 c backup create db
says err 'run: xendeck protect --all'
[ ! -e $store ] || fail 'borg wrote to the system disk'
mkdir -p $store/c # as protect --all does
deck 0 c backup create db
borg extract --stdout "$store/c/db::$(backup_id).xvda" >"$tmp/image"
same "$tmp/image" /dev/alpha/root
[ -e $store/c/.xendeck/config ] || fail 'the catalog is missing'
says out 'vanished from on-beta: all before' # only protect --all tells the journal
deck 0 c backup missing db --store on-beta --accept --yes

round='it is removed'
deck 0 c config set 'backup.*.stores' main,on-beta --yes
deck 0 c protect --all --yes
deck 0 c config set backup.db.stores on-beta --yes
deck 3 c host remove beta --dry-run
says err "config set 'replica.\*.to'"
deck 3 c config unset host.beta --dry-run
says err "config set 'replica.\*.to'"
deck 0 c config set 'replica.*.to' none --yes
deck 3 c host remove beta --dry-run
says err "only store.*config set 'backup.db.stores'"
deck 0 c config set backup.db.stores main,on-beta --yes
deck 0 c host remove beta --dry-run
says err 'The store on-beta leaves'
says err '^- .*name = "on-beta"'
says err '^\+ .*stores = \[ "main" \]'
lacks err '^\+ .*on-beta'

round="the only store is on the VM's own host"
deck 0 c config set backup.db.stores on-beta --yes
deck 0 c protection db
lacks out 'its own host'
sed -i 's/root@beta/root@alpha/' "$tmp/c.conf"
deck 0 c backup create db
deck 0 c protection db
says out 'only backup store is on its own host'
