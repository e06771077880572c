#!/bin/bash
# A move to shared storage has stopped before it ended the replication. Each
# alarm's advice is a step towards no alarm.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

without alpha
deck 0 c replicate db --to beta
store_reports
stop_all alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes

deck 0 c kill db --yes
mkdir "$tmp/nas"
cp /dev/beta/root "$tmp/nas/db.img"
for h in alpha beta; do
	sed -i "s|^disk = .*|disk = [ '$tmp/nas/db.img,raw,xvda,rw' ]|" "$tmp/$h/etc/db.cfg"
done
configure 'replicas = ( { match = "db"; to = [ "alpha", "beta" ]; } );'
sed -i "s|migration =|shared_paths = [ \"$tmp/nas/*\" ]; &|" "$tmp/c.conf"

deck 6 c alarms
says out 'xendeck unprotect db --replica'
deck 0 c unprotect db --replica --yes
deck 6 c alarms
says out 'xendeck replica delete db'
mv "$tmp"/{alpha/bin/,}lvs
install /dev/fd/0 "$tmp/alpha/bin/lvs" <<-END
	#!/bin/sh
	[ "\$FAKE" != $tmp/alpha ] && exec $tmp/lvs "\$@"
END
deck 1 c replica delete db --dry-run
says err 'alpha .* keeps its volumes'
mv "$tmp"/{,alpha/bin/}lvs
deck 0 c replica delete db --yes
lacks err 'keeps its volumes'
deck 0 c alarms
same /dev/beta/root "$tmp/nas/db.img"
[ -e /dev/alpha/root ] || unsafe 'the outdated disk is gone'
deck 0 c start db --on alpha
exit $bad
