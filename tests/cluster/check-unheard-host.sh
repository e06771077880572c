#!/bin/bash
# The first "armed" means that every journal has the hosts' reports. Should one
# be missing all the same, the confirmation that the status advises must work.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

boot alpha beta
vm web alpha
must deck ha enable --yes
pass_devices
must wait_for 300 is_armed
knows_all_hosts beta || fail 'HA is armed before the standby has the reports'
must has_guard alpha

say 'power cut, with the BMC'
touch $R/alpha/bmc-dead
power_off alpha
must on beta sqlite3 /var/lib/xendeck/journal.db 'DELETE FROM heard'
must wait_slowly 200 status_says 'failover alpha --confirm-down alpha'
must wait_slowly 200 deck failover alpha --confirm-down alpha --yes
wait_for 200 has_guard beta || fail 'no guard starts'
finish
