#!/bin/bash
# Verifies 20 nearly equal backups in a remote store, beside borg check --verify-data:
# first while they are new, then again. MIB is the size of the disk, which is full of
# random data. The server is a borg serve behind a pipe.
export XENDECK_BUILD=$1
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh
# shellcheck source=tests/bench/timed.sh
. tests/bench/timed.sh
patience=3600

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; } );'
scribble /dev/alpha/root 0 $((${MIB:-1024} * 256))
for block in {1..20}; do
	scribble /dev/alpha/root "$block" 1
	deck 0 c backup create db
done
use_vault
stored=$(du -sb "$repository" | cut -f 1)
timed borg check --verify-data "ssh://vault$repository"
peer=$seconds
for what in 'new backups' 'verified before'; do
	: >"$tmp/wire"
	beside "$what" backup verify db
	awk -v a="$(stat -c %s "$tmp/wire")" -v b="$stored" \
	    'BEGIN { printf "  fetched %.2f times the store (%d MiB)\n", a / b, b / 1048576 }'
done
exit $bad
