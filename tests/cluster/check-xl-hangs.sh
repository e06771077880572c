#!/bin/bash
# xl hangs on guard's host while Corosync lives. An alarm must come, and nobody is
# fenced until the runbook's "xendeck failover HOST" moves its VM.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
enable_ha
must has_guard alpha

say 'xl hangs'
for what in list info vm-list; do
	echo 9999 >$R/xen/alpha/slow.$what
done
wait_for 200 alarmed 'host-down|ha-blocked' || fail 'no alarm'
sleep 30 # more than fence_delay
nobody_fenced || unsafe 'guard has fenced a member'

deck failover alpha --yes || fail 'the runbook fails'
! is_on alpha || fail 'alpha has power'
runs_only web beta || fail 'web has not moved'
deck failover alpha --yes || fail 'the command cannot be repeated'
[ "$(starts_of web)" = 2 ] || fail 'web was not restarted exactly once'
finish
