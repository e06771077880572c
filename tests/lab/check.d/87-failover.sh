# shellcheck shell=bash disable=SC2034,SC2154
# Failover with fence_ipmilan: by guard, and back again by keys.
guests='check-one check-two'
cleanup() { ha_done; }

xendeck_ready
ha_ready 'on_host_down = "auto";'
for g in $guests; do definition "$g" --memory 88 --disk "$g" --tick 0; done
for h in alpha beta; do on $h sync; done
check "the BMC answers" ends 0 'alpha: power is on' xd fence alpha
check "two guests start" ends 0 'runs on alpha' xd start check-one check-two --on alpha --yes
guard_start
check "guard is armed" armed
lab power alpha off
check "guard fails alpha over" guard_says 'fail over alpha: 2 VMs started'
check "both run on beta" all_run beta
check "alpha stays off" power_is alpha off

check "HA is put on hold" ends 0 'on hold' xd ha hold
check "the console starts" screen_start
check "and shows the hold" eventually 60 screen_says 'HA on hold'
check "alpha is powered on" ends 0 'power is on' xd fence alpha on --yes
lab up alpha # a failover needs its volumes, which it activates last
check "the console notices it" eventually 200 screen_says 'hosts 2/2'
kill -STOP "$(host_pid beta)"
check "beta freezes, and the key is offered" eventually 60 screen_says '^ O Failover'
screen_keys O
check "the plan shows the fence" eventually 30 screen_says 'Fence: cut its power'
check "guard has left it alone" power_is beta on
check "two more keys apply it" screen_does 'Fence beta' Enter
check "both run on alpha" eventually 300 screen_says 'done +fail over beta'
check "really" all_run alpha
all_run alpha || xd history --json # the screen cuts the cause off
check "beta is off" power_is beta off
