# shellcheck shell=bash disable=SC2034,SC2154
# Hosts as Debian installs them: dom0 autoballoons and xendomains starts guests.
guests='check-auto check-twin check-drbd'

reboot_both() {
	for h in alpha beta; do on $h sync && lab power $h off; done
	lab up alpha beta
}

cleanup() {
	xendeck_done
	for h in alpha beta; do on $h 'rm -rf /etc/xen/auto/* /etc/xen/auto.disabled /var/r0.img'; done
	reboot_both
}

drbd_up() {
	on "$1" 'cat >/etc/drbd.d/r0.res' <<-END
	resource r0 {
	  device /dev/drbd0; disk /dev/loop7; meta-disk internal;
	  net { protocol C; allow-two-primaries yes; ping-timeout 50; timeout 150; ping-int 20; connect-int 20; }
	  on alpha { address 10.77.0.1:7788; }
	  on beta { address 10.77.0.2:7788; }
	}
	END
	on "$1" 'echo "global { usage-count no; }" >/etc/drbd.d/global_common.conf
	    truncate -s 64M /var/r0.img && losetup /dev/loop7 /var/r0.img &&
	    modprobe drbd && drbdadm create-md --force r0 && drbdadm up r0'
}

# Of a paused guest, whose CPU seconds and memory stand still.
agrees_with_xentop() { # SOURCE
	local seconds kb
	read -r seconds kb < <(on alpha 'xentop -bfi1' | awk '$1 == "check-auto" { print $3, $5 }')
	says "\"stats\":\"lib$1\".*\"check-auto\"[^}]*\"mem_kb\":$kb,[^}]*\"cpu_ns\":${seconds#0}[0-9]{9}," \
	    on alpha "xendeck-agent --once --stats $1"
}

XENDECK_LAB_DOM0=all check "both hosts boot without dom0_mem" reboot_both
for h in alpha beta; do check "DRBD is up on $h" drbd_up $h; done
check "and in sync" on alpha 'drbdadm wait-connect r0 && drbdadm new-current-uuid --clear-bitmap r0/0'
xendeck_ready
sed -i 's/user = "root";/& dom0_min_memory = "400M";/; /"beta"/,$ s/"agent"/"shell"/' "$conf"
definition check-auto --type pvh --memory 128 --disk check-auto --tick 0
definition check-twin --memory 88 --extra "disk = [ '/dev/mapper/vgs-check--auto,,xvda' ]"
definition check-drbd --type pvh --memory 88 --tick 0 --extra "disk = [ 'drbd:r0,xvda,w' ]"
on alpha ln -s ../check-auto.cfg /etc/xen/auto/

check "Xen has less free memory than the guest needs" on alpha '[ "$(xl info free_memory)" -lt 128 ]'
check "it starts all the same" ends 0 'runs on alpha' xd start check-auto --on alpha --yes
check "a second writer is refused, even when confirmed" ends 4 'in use by check-auto' \
    xd start check-twin --on beta --yes --confirm-down check-twin
check "the details have per-vCPU times" ends 0 '^vcpu-seconds +[0-9]+' xd info check-auto
on alpha xl pause check-auto
for source in xenstat xenctrl; do check "lib$source agrees with xentop" agrees_with_xentop $source; done
on alpha xl unpause check-auto
check "a trigger that Xen lacks fails" ends 1 . xd trigger check-auto init --yes

check "an evacuation shows the migration's progress" ends 0 'check-auto .* [1-9][0-9]% ' \
    in_lan env TERM=xterm XDG_STATE_HOME="$tmp/state" script -qec "$build/xendeck -c $conf evacuate alpha --yes" /dev/null
check "xendomains runs" on alpha /etc/init.d/xendomains start
check "and starts no second copy" only_on beta alpha check-auto
check "the way back enables the entry" ends 0 'enable the autostart' xd migrate check-auto --to alpha --yes
on alpha 'xl destroy check-auto; /etc/init.d/xendomains start' >/dev/null
check "so that xendomains starts it again" guest_runs alpha check-auto

check "a guest on DRBD starts" ends 0 'runs on alpha' xd start check-drbd --on alpha --yes
check "it may migrate while DRBD is connected" ends 0 ': ok' xd preflight check-drbd
on beta drbdadm disconnect r0
check "but not after that" ends 4 'needs DRBD connected' xd migrate check-drbd --to beta --yes
