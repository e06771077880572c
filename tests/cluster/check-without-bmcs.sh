#!/bin/bash
# A pair in manual mode is quiet, and outlasts a split, reboots and a power cut. When
# guard's host dies, an alarm comes and the console fails it over. Devices arm it.
# shellcheck disable=SC2317 # wait_for calls the functions
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

await() { # REGEX
	wait_for 200 shows "$1" || fail "the screen lacks '$1'"
	screen capture-pane -p
}
add_device() { must deck fence add "$1" --agent fence_rig --plug "$1" --yes; }
has_restarted() { [ "$(starts_of "$1")" = "$2" ] && runs_only "$1" "$3"; } # VM STARTS HOST
settle() {
	must wait_slowly 300 status_says 'HA manual'
	must find_guard
}

cluster_more='fence_verified_only = false;'
boot alpha beta
vm db alpha thin
vm web beta
must on laptop sed -i /fence_rig/d .config/xendeck/xendeck.conf
deck ha enable --yes && fail 'manual mode came unasked'
must deck ha enable --manual --yes
settle
protect db
deck status | tee $R/status
grep -E '^ *ok .*manual' $R/status && ! grep -E 'fence|PROBLEM +(HA|protection)' $R/status || fail 'the status nags'
[ ! -s $R/xen/alarms.tsv ] || fail 'a healthy pair has sent a message'

say 'a split'
cable down beta
wait_for 200 alarmed 'failover beta --confirm-down beta' || fail 'no alarm names the command'
cable up beta
settle
has_restarted web 1 beta && has_restarted db 1 alpha || fail 'the split has restarted a VM'

say "guard's host dies"
must has_guard alpha
: >$R/xen/alarms.tsv
power_off alpha
wait_for 400 grep 'alpha.*unreachable' $R/xen/alarms.tsv || fail 'no message'
cat $R/xen/alarms.tsv
! runs db || fail 'db started without a confirmation'
screen new -d -x 80 -y 24 nsenter --all --target "$(init_of laptop)" "${confined[@]}" \
    env HOME=/root TERM=xterm LANG=C.UTF-8 script -qc xendeck /dev/null
await 'alpha is down with'
screen send-keys O
await 'from its replica'
screen send-keys Enter
await 'Type "?alpha'
screen send-keys alpha Enter
must wait_for 200 runs_only db beta
must wait_for 200 has_guard beta
screen kill-server
power_on alpha
must wait_slowly 400 status_says 'beta fails: once you confirm, .*db.* would restart'

say "guard's host reboots"
on beta systemctl reboot
must wait_for 300 has_restarted db 3 beta
must wait_for 120 runs web
settle

say 'power cut of both'
power_off alpha
power_off beta
power_on alpha
power_on beta
must wait_for 300 runs web
must wait_for 120 has_restarted db 4 beta
nobody_fenced || unsafe 'a host was fenced'

say 'one device, then two'
add_device beta
must wait_slowly 300 status_says 'beta fails: (web, )?db.* would restart'
must status_says 'HA manual'
power_off beta
must wait_for 300 runs_only db alpha
must deck fence beta on --yes
must wait_slowly 300 status_says 'beta fails: no VM'
add_device alpha
must wait_slowly 300 is_armed
finish
