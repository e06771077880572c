#!/bin/bash
# What each of two stores reads after 1 % of a disk has changed, in ten places. The
# thin pool is a mock; the bytes are those that cross loopback from its host.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

sent() { cat /sys/class/net/lo/statistics/tx_bytes; }

configure "stores = ( { name = \"vault\"; location = \"$tmp/vault\"; } ); backups = ( { match = \"db\"; stores = [ \"main\", \"vault\" ]; } );"
scribble /dev/alpha/root 0 256000
deck 0 c backup create db
for place in {0..9}; do scribble /dev/alpha/root $((place * 25600 + 100)) 256; done
for store in main vault; do
	before=$(sent)
	deck 0 c backup create db --store $store
	awk -v store=$store -v n=$(($(sent) - before)) 'BEGIN { printf "%s: %.1f %% of 1000 MiB\n", store, n / 10485760 }'
done
exit $bad
