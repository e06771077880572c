#!/bin/bash
# Guard's host reboots with VMs running. It stays reachable for long after they
# have stopped, so that the next guard sees them go. They must run again.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

vms_are_back() { runs web && runs_only db alpha; }

post_s=60
boot alpha beta
vm web alpha
vm db alpha thin
enable_ha
protect db
must on alpha systemd-run --unit=slow-stop --remain-after-exit -p Before=xendomains.service \
    -p 'After=ssh.service systemd-user-sessions.service' -p 'ExecStop=/bin/sleep 45' true

say 'alpha reboots'
on alpha systemctl reboot
must wait_for 200 not runs web
wait_for 300 vms_are_back || fail 'VMs stay down'
nobody_fenced || unsafe 'a host was fenced'
not alarmed 'Pacemaker failure' || fail 'guard has crashed'
must wait_slowly 200 is_armed

say 'alpha is shut down, and stays off'
on alpha systemctl poweroff
wait_for 300 runs_only db beta || fail 'db does not fail over'
wait_for 60 runs_only web beta || fail 'web does not fail over'
finish
