#!/bin/bash
# crm_mon always times out, as on a saturated dom0. That must not disarm HA, raise
# an alarm or stop a failover. A Pacemaker that is frozen or stopped must disarm.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

signal_pacemaker() { must on beta systemctl kill -s "$1" pacemaker; }

boot alpha beta
vm web alpha
enable_ha
must has_guard alpha
status_says 'dead power supply needs a PDU' || fail 'the status is silent about the limit of a BMC'

say 'Pacemaker is stopped'
must on beta systemctl stop pacemaker
wait_slowly 120 status_says 'not armed: Pacemaker does not run on beta' || fail 'that does not disarm'
must on beta systemctl start pacemaker
must wait_slowly 300 is_armed
must wait_slowly 120 deck alarms

say 'crm_mon is slow'
for host in alpha beta; do
	must on $host sh -c 'printf "#!/bin/sh\nexec sleep 60\n" >/usr/sbin/slow &&
	    chmod +x /usr/sbin/slow && mv /usr/sbin/slow /usr/sbin/crm_mon'
done
since=$(date +%s)

say 'Pacemaker is frozen on beta'
signal_pacemaker STOP
wait_slowly 300 status_says 'not armed: Pacemaker does not answer on beta' || fail 'that does not disarm'
signal_pacemaker CONT
must wait_slowly 120 is_armed
if on alpha journalctl -u xendeck-ha-guard --since "@$since" | grep -E ' (not armed|warning|alarm): ' | grep -v beta; then
	fail 'the slow crm_mon on alpha counted as a fault'
fi

say 'power cut'
power_off alpha
wait_for 200 runs_only web beta || fail 'no failover'
finish
