#!/bin/bash
# An hourly schedule of fad48a74 goes on with the changes only. Never regenerate the fixture.
# It has two backups of disks/root, the snapshot of the second, the journal, and the caches
# of xendeck and borg.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mkdir /run/was
tar -C /run/was --no-same-owner -xzf tests/fixtures/released/fad48a74/hourly.tar.gz
export XDG_STATE_HOME=/run/was/state BORG_BASE_DIR=/run/was/borg
cp /run/was/disks/* /dev/alpha
configure 'backups = ( { match = "db"; every = "1 s"; hourly = true; exclude = [ "xvdb" ]; } );'
sed -i "s|$tmp/store|/run/was/store|" "$tmp/c.conf"

# The mock takes a volume's UUID from its inode, and the snapshot had lv-14.
mkdir "$tmp/tools"
mv "$tmp/alpha/bin/lvs" "$tmp/tools"
install /dev/fd/0 "$tmp/alpha/bin/lvs" <<END
#!/bin/bash
set -o pipefail
$tmp/tools/lvs "\$@" | sed 's/|lv-/&0/; /|xdbase.318629af/s/|lv-.*/|lv-14/'
END

scribble /dev/alpha/root 1500 1
deck 0 c backup run
in_order 'read the changed 1M of xvda' 'pruned 0 '
deck 0 c backup extract db --to "$tmp/new"
same "$tmp/new" /dev/alpha/root
deck 0 c backup extract db --backup 20270108T173259Z --to "$tmp/old"
same "$tmp/old" /run/was/disks/root
exit $bad
