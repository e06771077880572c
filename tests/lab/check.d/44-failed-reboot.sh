# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# A guest whose kernel is damaged reboots itself, and an incident names xl's reason.
# A guest that powers itself off raises none. It needs only alpha, and no agent.
guests='check-boots check-halts'
kernel=/var/check-kernel
cleanup() {
	guard_stop
	for g in $guests; do drop_guest alpha "$g"; done
	on alpha "rm -f $kernel /var/log/xen/xl-check-*"
	rm -rf "$tmp"
}

build=$(cd "$lab_dir/../.." && cd "${B:-build}" && pwd)
tmp=$(mktemp -d)
conf=$tmp/xendeck.conf
cat >"$conf" <<END
clusters = ( { name = "lab"; hosts = ( { name = "alpha"; address = "10.77.0.1"; user = "root"; observer = "shell";
    key = "$lab_dir/run/id_ed25519"; known_hosts = "$lab_dir/run/known_hosts"; } ); } );
END

mend_kernel() { on alpha "ln -sf /boot/guest/vmlinux $kernel"; }
damage_kernel() { on alpha "rm $kernel; head -c 65536 /dev/urandom >$kernel"; }
# The shell prefers busybox's own poweroff and reboot, which need an init.
inside() { console_says alpha "$1" "(sleep 1; /sbin/$2) & "'echo done-$((40 + 2))' done-42; } # GUEST COMMAND
is_up() { console_says alpha "$1" 'echo up-$((40 + 2))' up-42; }
has_no_incident() {
	xd alarms --incidents >"$tmp/incidents" || [ $? = 6 ] || return
	not grep "$1" "$tmp/incidents"
}

for g in $guests; do lab guest alpha "$g" --memory 88 --tick 0 --no-start; done
on alpha "sed -i 's|/boot/guest/vmlinux|$kernel|' /etc/xen/check-boots.cfg"
mend_kernel
guard_start
check "both guests start" ends 0 'run' xd start check-boots check-halts --yes
check "one powers itself off" inside check-halts poweroff
check "and is gone" eventually 100 not guest_runs alpha check-halts

damage_kernel
check "the other reboots itself" inside check-boots reboot
check "an incident names xl's reason" eventually 200 says 'check-boots failed to reboot.*Invalid kernel' xd alarms --incidents
check "guard reports that VM" eventually 100 grep -q 'check-boots is down: its reboot failed' "$tmp/guard.log"
check "status has the reason" ends 6 'Invalid kernel' xd status
check "the power-off has raised none" has_no_incident check-halts
sed 's/^/# /' "$tmp/incidents" "$tmp/guard.log"

mend_kernel
check "with its kernel, it starts again" ends 0 'check-boots runs' xd start check-boots --yes
check "and boots" is_up check-boots
check "the incident keeps the reason" says 'Invalid kernel' xd alarms --incidents
damage_kernel
check "the reboot command fails with that reason" ends 1 'could not reboot.*Invalid kernel' xd reboot check-boots --yes
check "and so does a start" ends 1 'Invalid kernel' xd start check-boots --yes
