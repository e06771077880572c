#!/bin/bash
# Moving a VM with its disks, and the failure of a whole site.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

unserve
world beta
serve alpha beta
echo "clusters = ( { name = \"east\"; hosts = ( $(hosts alpha) ); }, { name = \"west\"; hosts = ( $(hosts beta) ); } );
    pools = ( { name = \"raw\"; type = \"dir\"; location = \"$tmp/raw\"; cluster = \"east\"; },
        { name = \"qcow\"; type = \"qcow2\"; location = \"$tmp/qcow\"; cluster = \"west\"; } );
    backups = ( { match = \"*\"; cluster = \"east\"; every = \"daily\"; keep_monthly = 24; } );" >"$tmp/c.conf"
guest alpha web
echo "disk = [ 'file:$tmp/raw/web-root.img,xvda,w' ] # it's ours" >>"$tmp/alpha/etc/web.cfg"
head -c 3M /dev/urandom | tee "$tmp/data" >"$tmp/raw/web-root.img"

round='the rules of the other cluster'
cp "$tmp/c.conf" "$tmp/east.conf"
sed -i '$s/ );$/, { match = "w*"; cluster = "west"; every = "daily"; keep_monthly = 36; } );/' "$tmp/c.conf"
deck 0 c move web --to beta --pool qcow --dry-run
lacks out 'save the settings'
sed -i 's/= 36/= 2/' "$tmp/c.conf"
deck 0 c move web --to beta --pool qcow --dry-run
says out 'save the settings'
cp "$tmp/east.conf" "$tmp/c.conf"

round='a copy that differs'
printf '#!/bin/sh\ncat >/dev/null; echo 1 3145728\n' >"$tmp/alpha/bin/cksum"
chmod +x "$tmp/alpha/bin/cksum"
deck 1 c move web --to beta --pool qcow --yes
says err 'does not match its checksum'
pool_has raw web-root.img
pool_has qcow '*'
rm "$tmp/alpha/bin/cksum"

round='to another cluster'
runs alpha web
deck 1 c move web --to beta --pool none --yes
deck 0 c move web --to beta --pool qcow --yes
in_order 'copy .* and verify' 'renamed .*web.cfg' 'web runs on beta' 'renamed .*web-root.img'
[ "$(domains alpha)" = '' ] && [ ! -e "$tmp/alpha/etc/web.cfg" ] || fail 'the source can still run it'
grep -qF "'$tmp/qcow/web-root.qcow2,qcow2,xvda,rw'" "$tmp/beta/etc/web.cfg" || fail "$(cat "$tmp/beta/etc/web.cfg")"
qemu-img compare -q "$tmp/data" "$tmp/qcow/web-root.qcow2" || fail 'the copy differs'
pool_has raw deleted.web-moved.TIME..web-root.img
tr -d '\n' <"$tmp/c.conf" | grep -qE '[{][^}]*"web";[^}]*"west";[^}]*every = "1 d";[^}]*keep_monthly = 24;' ||
    fail "its backups have ended: $(cat "$tmp/c.conf")"
deck 0 c purge web-moved --yes
pool_has raw '*'

round='sites'
sites() { # MEMORY-OF-A-VM
	cat >"$tmp/s.conf" <<-END
	clusters = ( { name = "c"; hosts = ( { name = "a"; site = "east"; transport = "sim"; },
	    { name = "b"; site = "east"; transport = "sim"; }, { name = "c"; site = "west"; transport = "sim"; } ); } );
	simulator = { hosts = ( { name = "a"; memory = "16GiB"; }, { name = "b"; memory = "16GiB"; }, { name = "c"; memory = "16GiB"; } );
	    vms = ( { name = "one"; host = "a"; memory = "$1"; }, { name = "two"; host = "b"; memory = "$1"; } ); };
	END
}
sites 8GiB
deck 6 s outlook east
says out 'restart: 1; that stay down: 1: (one|two)'
deck 2 s outlook north
sites 1GiB
deck 0 s outlook east --json
says out '"restart": 2.*"lost": \[\]'
deck 0 s plan down east
says out 'one'
says out 'two'
deck 4 s failover east --yes
says err 'a is up'
exit $bad
