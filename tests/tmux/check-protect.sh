#!/bin/bash
# A VM becomes protected by keys alone, and a console follows its file.
# tier: all
# shellcheck source=tests/tmux/lib.sh
. "$(dirname "$0")/lib.sh"
DEADLINE=150 # guard plans backups once a minute, and skips a VM that is in a job
export HOME=$work EDITOR=/bin/false XENDECK_SIM_QUIET=1
unset XENDECK_DEMO_GUARD # it makes the first copies

confirm() { # TEXT of the question
	keys Enter
	wait_for 'y confirms'
	wait_for "$1"
	keys y
	wait_gone 'y confirms'
	wait_for_jobs
}

start 80 24
run "$xendeck --demo"
wait_for 'hosts 6/6'
keys :web1 Enter p
wait_for '^>web1 .*(no backup|failover is)'
keys a
wait_for 'all VMs in berlin'
wait_for 'future VMs'
keys Escape
wait_gone 'future VMs'
keys Escape
wait_gone 'p Protect '
keys / 'is:unprotected sand' Enter
wait_for sandbox2
keys Escape
wait_for build2
keys p
wait_for 'p Protect '
keys / sandbox2 Enter
wait_for 'its disks. Run :protect sandbox2'
shows 'sandbox2 +never +none +no backup' || fail 'sandbox2 is not unprotected'
keys p
wait_for 'Replicate sandbox2 to spatz'
confirm 'Back up sandbox2 hourly'
wait_for 'sandbox2 +[0-9]+ s ago +to spatz, manual +failover is manual'

keys s
wait_for 'KIND +NAME'
keys / zeisig Enter f
wait_for 'Add a fence device'
keys fence_apc Tab 10.0.9.1 Tab admin Tab s3cret Tab 3
wait_for 'Password +\*{6}( |$)'
wait_for 'Outlet +3'
confirm 'save the device if it reports'
wait_for 'zeisig/2 +fence_apc'
wait_for 'Agent options: ip=10.0.9.1 username=admin plug=3'

keys / 'cluster lab' Enter Enter
wait_for 'Cluster settings'
keys auto
keys Enter
wait_for 'Guard will power a failed host off'
wait_for 'Type "unverified"'
keys unverified Enter
wait_gone 'Type "unverified"'
wait_for_jobs
wait_for 'lab +automatic failover, HA armed'
keys q
wait_for 'p Protect '
keys / sandbox2 Enter
wait_for 'sandbox2 .* to spatz, automatic *$'

keys ':history sandbox2 --since 7d' Enter
wait_for 'done +protect sandbox2'
keys Home Enter
wait_for 'save the settings'
keys ':open sandbox2' Enter
wait_for 'Failover +to spatz, automatic, from a replica .* old'
wait_for 'Disks +xvda .*G in local'
keys ':update --cluster berlin' Enter
wait_for 'Type berlin'
keys Escape
wait_gone 'Type berlin'
keys ':ha hold lab --yes' Enter # or guard would fail spatz over
wait_for 'hosts 6/6 +HA on hold'
keys ':fence spatz off --yes' Enter
keys :spatz Enter
wait_for 'spatz .*power is off'
wait_for_jobs
keys ':fence spatz on --yes' Enter
wait_for 'spatz .*powered on, booting'
quit_after_jobs :quit Enter

echo 'clusters = ( { name = "c"; hosts = ( { name = "a"; transport = "sim"; } ); } );
simulator = { hosts = ( { name = "a"; } ); vms = ( { name = "db"; host = "a"; } ); };' >"$work/conf"
run "clear; $xendeck -c $work/conf"
wait_for 'hosts 1/1'
echo 'nonsense = 1;' >>"$work/conf"
wait_for 'Keeping the old settings'
sed -i /nonsense/d "$work/conf"
wait_for 'settings are in effect'
keys ':host set b --address 127.0.0.1 --port 1'
confirm 'Add the host b'
wait_for 'hosts 1/2'
quit_after_jobs q

run "clear; $xendeck-watch -c $work/conf --quit-key q"
wait_for '1 unprotected'
keys q
wait_for 'ended:0'
