#!/bin/bash
# A host dies with the VMs that left its peer for a maintenance. Ending that is the advised step, so it succeeds.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

guest beta web
cp "$tmp"/beta/etc/web.cfg "$tmp/alpha/etc"
runs beta web
without alpha
configure 'vms = ( { match = "web"; move = "cold"; } );'
deck 0 c maintenance beta on --yes --cold
has_reports || store_reports
deck 0 no-alpha maintenance beta off --yes
says out 'web .*its host is unreachable'
says out '^beta is in service'
exit $bad
