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
export BORG_RSH=$tmp/rsh
configure 'stores = ( { name = "on-beta"; location = "ssh://root@beta'$store'"; } );
    backups = ( { match = "*"; every = "daily"; exclude = [ "xvdb" ]; stores = [ "on-beta" ]; } );'
scribble /dev/alpha/root 0 16
deck 0 c backup create db

round='it lost power while its own guard wrote there'
# shellcheck disable=SC2016 # for that shell
{ BORG_HOST_ID=beta@xendeck borg with-lock $store/c/db sh -c 'kill -9 $PPID'; } 2>/dev/null || :
[ -d $store/c/db/lock.exclusive ] || fail 'no lock'
deck 0 c backup create db
