#!/bin/bash
# A server's store of 883ca9c2 goes on with the changes only. Never regenerate the fixture.
# It has two backups of disks/root, of which the first is kept, the snapshot of the second,
# and the caches of xendeck and borg.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

mkdir /run/was
tar -C /run/was --no-same-owner -xzf tests/fixtures/released/883ca9c2/changes.tar.gz
export XDG_STATE_HOME=/run/was/state BORG_BASE_DIR=/run/was/borg
cp /run/was/disks/* /dev/alpha
configure 'backups = ( { match = "db"; every = "1 s"; exclude = [ "xvdb" ]; } );'
sed -i "s|$tmp/store|/run/was/store|" "$tmp/c.conf"
use_vault ''

# The mock takes a volume's UUID from its inode, and the snapshot had lv-14.
mkdir "$tmp/tools"
mv "$tmp/alpha/bin/lvs" "$tmp/tools"
install /dev/fd/0 "$tmp/alpha/bin/lvs" <<END
#!/bin/bash
set -o pipefail
$tmp/tools/lvs "\$@" | sed 's/|lv-/&0/; /|xdbase.51452deb/s/|lv-.*/|lv-14/'
END

scribble /dev/alpha/root 1500 1
deck 0 c backup run
in_order 'read the changed 1M of xvda' 'all backups of db are intact'
deck 0 c backup list
says out 'kept.*year end'
deck 0 c backup extract db --to "$tmp/image"
same "$tmp/image" /dev/alpha/root
exit $bad
