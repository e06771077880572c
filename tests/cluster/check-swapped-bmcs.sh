#!/bin/bash
# The addresses of the two BMCs are swapped. ha enable must refuse if the hosts have
# UUIDs. Otherwise the survivor must keep its power, also in a manual failover.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"
# shellcheck source=tests/cluster/lib/ipmi.sh
. "$rig/lib/ipmi.sh"

cluster_more='fence_verified_only = false;'
boot alpha beta
vm db alpha
vm web beta
use_ipmi
must on laptop sed -i 's/=9001/=x/; s/=9002/=9001/; s/=x/=9002/' .config/xendeck/xendeck.conf

must on alpha /bin/mount -t tmpfs none /sys/class
must on alpha mkdir -p /sys/class/dmi/id
must on alpha tee /sys/class/dmi/id/product_uuid <<<a1234567-89ab-cdef-a123-456789ab9001
deck ha enable --yes 2>&1 | tee $R/enable
grep -q 'device of beta is the BMC of alpha' $R/enable || fail 'ha enable does not notice'
must on alpha umount /sys/class
deck ha enable --yes 2>&1 | tee $R/enable
grep -q 'was the BMC of another host' $R/enable || fail 'ha enable forgets the swap'

say 'hosts that never had UUIDs'
must on alpha rm /var/lib/xendeck/journal.db-ha-device-beta
enable_ha

power_off beta
must wait_for 180 on alpha test -e /var/lib/xendeck/journal.db-ha-swapped
deck failover beta --yes 2>&1 | tee $R/failover
grep -q 'may be swapped' $R/failover || fail 'failover does not name the cause'
must deck failover beta --confirm-down beta --yes
wait_for 120 runs_only web alpha || fail 'web stays down'
is_on alpha && nobody_fenced || unsafe 'alpha has cut its own power'
finish
