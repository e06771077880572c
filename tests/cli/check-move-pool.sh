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
