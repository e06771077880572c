# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: a DRBD pair.
guests='new-drbd'
res=new-drbd-root
cleanup() {
	ha_done
	for h in alpha beta; do
		on $h 'drbdadm down all; rm -f /etc/drbd.d/xendeck-*'
		drop_group $h vgd
	done
}
in_sync() { eventually 200 says "^$1 +drbd $res +ok " xd health; }

xendeck_ready
storage_ready
ha_ready ''
sed -i 's|pools = (|& { name = "mirror"; type = "drbd"; location = "vgd"; },|' "$conf"
for h in alpha beta; do
	on $h 'echo "global { usage-count no; } common { net { ping-timeout 100; timeout 150; ping-int 20; connect-int 20; } }" >/etc/drbd.d/global_common.conf'
	local_group $h vgd
done

check "a VM is created on DRBD" ends 0 'runs on alpha' xd create -t tiny -i 10.77.0.136/24 -r 160M -f 64M --pool mirror --shared-link --on alpha new-drbd
check "and answers" answers 10.77.0.136
check "its resource is healthy" in_sync alpha
check "it is backed up from the LV below" ends 0 'is stored' xd backup create new-drbd
check "which leaves no snapshot" leaves_nothing xdtmp
check "its disk grows" ends 0 . xd volume resize $res +8M --yes
check "on the peer too" says '^147456$' on beta 'cat /sys/block/drbd100/size'
check "and is in sync again" in_sync beta
for h in alpha beta; do on $h "drbdadm net-options --allow-two-primaries=no $res"; done
check "live migration needs two primaries" ends 4 allow-two-primaries xd migrate new-drbd --to beta --yes
for h in alpha beta; do on $h "drbdadm adjust $res; sync"; done
check "then it migrates" ends 0 'arrived on beta' xd migrate new-drbd --to beta --yes
check "it writes and syncs" console_says beta new-drbd 'echo kept-$((40 + 2)) >/mnt/mark; sync; cat /mnt/mark' kept-42

lab power beta off
check "beta is failed over" ends 0 'runs on alpha' xd failover beta --stale --yes
check "with the synced data" console_says alpha new-drbd 'cat /mnt/mark' kept-42
check "the lost peer raises an alarm" says "health-warning.*drbd $res" xd alarms --json
check "it is killed" ends 0 . xd kill new-drbd --yes
on alpha "drbdadm disconnect $res"
lab up alpha beta
local_group beta vgd
on beta "modprobe drbd; drbdadm up $res"
check "a start on the old data is refused" ends 4 'DRBD.*(newer data|not UpToDate)' xd start new-drbd --on beta --yes
check "and nothing runs" not guest_runs beta new-drbd

on beta "drbdadm primary --force $res; dd if=/dev/zero of=/dev/drbd100 bs=4k count=1 oflag=direct status=none; drbdadm secondary $res"
on alpha "drbdadm connect $res"
check "a split brain raises an alarm with the remedy" eventually 120 says 'split brain.*replica choose new-drbd' xd alarms --json
on beta "drbdadm disconnect $res 2>/dev/null; drbdadm secondary $res; drbdadm connect --discard-my-data $res"
on alpha "drbdadm connect $res"
check "which works" in_sync beta

check "the disk of a stopped VM grows too" ends 0 '80 MiB' xd volume resize $res +8M --yes
check "the backup is restored over it" ends 0 . xd backup restore new-drbd --yes
check "it starts" ends 0 'runs on alpha' eventually 240 xd start new-drbd --on alpha --yes
check "and boots" answers 10.77.0.136
check "it moves to shared LVM" ends 0 'runs on beta' xd move new-drbd --to beta --pool vgs --yes
check "and boots there" answers 10.77.0.136
xd kill new-drbd --yes >/dev/null
check "it is deleted" ends 0 . xd delete new-drbd --yes
check "and purged" ends 0 . xd purge --all --yes
check "which leaves nothing" leaves_nothing 'xdrbd|new--?drbd'
