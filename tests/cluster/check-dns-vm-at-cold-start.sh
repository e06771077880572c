#!/bin/bash
# The hosts are configured by name, as "host add root@alpha beta" leaves them, and
# their name server is one of their VMs. Both hosts lose power, and come back.
# The VMs must start again without an operator. Needs dnsmasq (dnsmasq-base).
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/dns.sh
. "$rig/lib/dns.sh"

boot alpha beta
vm dns alpha thin
vm web beta
use_dns
enable_ha
protect dns

say 'power cut of both'
for host in alpha beta; do power_off $host; done
sleep 3
for host in alpha beta; do power_on $host; done
wait_for 240 runs_only dns alpha || fail 'the name server stays down'
wait_for 30 runs web || fail 'web stays down'
nobody_fenced || unsafe 'a host was fenced'

say 'beta loses the key of alpha'
must on beta sed -i /xendeck-peer/d /root/.ssh/authorized_keys
must on alpha systemctl restart xendeck-ha-watch # instead of five minutes
wait_for 120 alarmed 'login to beta.*ha enable' || fail 'no alarm'
must deck ha enable --yes
wait_for 120 alarmed 'was: .*login to beta' || fail 'the advice does not help'
not on alpha grep 'login to beta' /run/xendeck-ready || fail 'the finding stays'
finish
