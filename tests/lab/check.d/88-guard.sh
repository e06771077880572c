# shellcheck shell=bash disable=SC2034,SC2154
# Guard from a cold start, and under faults that must not lead to two copies.
guests='check-one check-two'
cleanup() {
	guests="$guests check-low"
	ha_done
}

none_on() { not says 'check-(one|two)' on "$1" xl list; }
routes() { for n in 1 2; do in_lan ip route "$1" blackhole 10.77.0.$n; done; }

xendeck_ready
ha_ready 'on_host_down = "auto"; on_host_back = "auto";'
cat >>"$conf" <<'END'
vms = ( { match = "check-one"; autostart = "yes"; priority = 1; },
        { match = "check-two"; autostart = "yes"; priority = 1; home = "beta"; },
        { match = "check-low"; priority = 9; } );
END
definition check-one --memory 88 --tick 0
definition check-two --type pvh --memory 88 --tick 0
definition check-low --memory 340 --tick 0
for h in alpha beta; do on $h sync && lab power $h off; done

guard_start
lab up alpha
check "alpha boots, and its VMs start" guard_says '2 VMs started'
check "after beta was verified off" ends 0 'fence.*verify' xd history --json
lab up beta
check "beta joins, and a VM migrates to it" guard_says '1 VM migrated'
check "live" only_on beta alpha check-two
lab power alpha off
check "alpha loses power" guard_says 'fail over alpha: 1 VM started'
check "and both run on beta" all_run beta

check "one has booted" console_says beta check-one 'sysctl kernel.sysrq=1' 'sysrq = 1'
on beta xl sysrq check-one c
check "a crashed VM is restarted" guard_says '1 VM started'
on beta xl destroy check-one
check "one that xl destroyed is not" guard_says 'check-one: stopped on purpose'
lab up alpha
check "the operator starts it" ends 0 'runs on beta' xd start check-one --on beta --yes
check "and a large unimportant one" ends 0 'runs on alpha' xd start check-low --on alpha --yes

routes add
check "guard is cut off" guard_says 'no quorum'
check "and begins nothing" not eventually 30 grep -q begin: "$tmp/guard.log"
routes del
check "it is armed again" armed
check "with both hosts" eventually 60 xd list
in_lan ip route add blackhole 10.77.0.2
check "a host that only guard cannot reach is an alarm" guard_says 'beta is not fenced: other hosts still reach'
in_lan ip route del blackhole 10.77.0.2
check "which ends" eventually 90 not says ha-blocked xd alarms
check "beta was never fenced" all_run beta

echo wrong >"$tmp/password"
kill -STOP "$(host_pid beta)"
check "beta freezes, and its fence fails" guard_says 'alarm: could not run fence off'
check "that is an alarm" ends 6 'ha-blocked.*fence_ipmilan' xd alarms
check "nothing has started" none_on alpha
check "nor stopped" guest_runs alpha check-low
echo labonly >"$tmp/password"
check "with the fence repaired, the failover follows" guard_says 'fail over beta.*2 VMs started'
check "beta is off" power_is beta off
check "both run on alpha" all_run alpha
check "in place of the unimportant one" not guest_runs alpha check-low
