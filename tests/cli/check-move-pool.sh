#!/bin/bash
# A running VM moves to another pool of its host, with what it writes as it shuts down.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mkdir "$tmp/raw"
configure "pools = ( { name = \"raw\"; type = \"dir\"; location = \"$tmp/raw\"; } );"
scribble /dev/alpha/root 0 64
install /dev/fd/0 "$tmp/alpha/xl.shutdown" <<'END'
#!/bin/sh
echo 'last words' | dd of=/dev/alpha/root conv=notrunc status=none
cp /dev/alpha/root last
rm doms/*
END
deck 0 c move db --pool raw --yes
in_order 'shut db down' 'copy the last changes' 'db runs on alpha'
same "$tmp/alpha/last" "$tmp/raw/db-xvda.img"
says alpha/etc/db.cfg "$tmp/raw/.*xvda.*$tmp/raw/.*xvdb"

round='a domain controller stays one in another cluster'
cat >"$tmp/two.conf" <<END
clusters = ( { name = "c"; migration = "console"; hosts = ( $(hosts alpha) ); },
    { name = "d"; migration = "console"; hosts = ( $(hosts beta) ); } );
pools = ( { name = "raw"; type = "dir"; location = "$tmp/raw"; cluster = "c"; } );
vms = ( { match = "*"; priority = 2; } );
END
deck 0 two rule set db --domain-controller yes --yes
deck 0 two move db --to beta --pool beta/pool --yes
deck 0 two config get
says out '^vm.d/db.domain_controller *yes'
says out '^vm.d/db.inherit *true'
