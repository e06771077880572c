#!/bin/bash
# A VM without disks fails over, and is killed. The dead host's last report no longer counts for it.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

stop_all alpha
guest alpha web
cp "$tmp"/alpha/etc/web.cfg "$tmp/beta/etc"
runs alpha web
without alpha
store_reports
stop_all alpha
deck 0 no-alpha failover alpha --confirm-down alpha --yes
deck 0 no-alpha kill web --yes
deck 6 no-alpha status
lacks out 'on an unreachable host'
deck 0 no-alpha failover alpha --confirm-down alpha --dry-run
lacks out 'start web'
deck 0 no-alpha delete web --yes
deck 0 no-alpha failover alpha --confirm-down alpha --dry-run
lacks out 'start web'
exit $bad
