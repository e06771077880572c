# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: an iSCSI SAN, with gamma as its storage server.
guests='new-san'
cleanup() {
	xendeck_done
	for h in alpha beta; do on $h 'iscsiadm -m node --logout; iscsiadm -k 0; udevadm control --exit' >/dev/null 2>&1; done
	on gamma 'tgt-admin --force --delete ALL; rm -f /etc/tgt/conf.d/xendeck-*'
	drop_group gamma vgi
	on gamma sync
	lab power gamma off
}

lab up alpha beta gamma
xendeck_ready
storage_ready
sed -i "s|pools = (|& { name = \"san\"; type = \"iscsi\"; location = \"10.77.0.3/vgi\"; initiators = [ \"10.77.0.1\", \"10.77.0.2\" ]; },|
    s|^);|, { name = \"servers\"; role = \"storage\"; hosts = ( { name = \"gamma\"; address = \"10.77.0.3\"; user = \"root\"; \
    key = \"$lab_dir/run/id_ed25519\"; known_hosts = \"$lab_dir/run/known_hosts\"; } ); } );|" "$conf"
local_group gamma vgi
on gamma 'tgtd </dev/null >/dev/null 2>&1'
for h in alpha beta; do
	udev_start $h
	on $h "echo InitiatorName=iqn.2026-01.test.lab:$h >/etc/iscsi/initiatorname.iscsi; modprobe -a iscsi_tcp sd_mod; iscsid" >/dev/null 2>&1
done

check "the server is in the tree" says 'gamma +.*live' xd list hosts
check "a VM is created on the SAN" ends 0 'runs on alpha' xd create -t tiny -i 10.77.0.137/24 -r 160M -f 64M -s 8M --pool san --on alpha new-san
check "and answers" answers 10.77.0.137
check "its target has a LUN per disk" says 'new-san-lun-2' on alpha ls /dev/disk/by-path
check "its volumes are listed" says 'san +new-san-root +64M .*disk of new-san' xd volume list
check "it migrates" ends 0 'arrived on beta' xd migrate new-san --to beta --yes
check "it writes" console_says beta new-san 'echo kept-$((40 + 2)) >/mnt/mark; sync; cat /mnt/mark' kept-42
check "it is backed up on the server" ends 0 'is stored' xd backup create new-san
check "it loses the file" console_says beta new-san 'rm -f /mnt/mark; sync; echo gone-$((40 + 2))' gone-42
check "a LUN in use is not resized" ends 1 'in use' xd volume resize new-san-root +8M --yes
xd kill new-san --yes >/dev/null
check "it is restored" ends 0 . xd backup restore new-san --yes
check "starts" ends 0 'runs on alpha' xd start new-san --on alpha --yes
check "and has the file" console_says alpha new-san 'cat /mnt/mark' kept-42
xd kill new-san --yes >/dev/null
on alpha ip route add blackhole 10.77.0.3
check "a dropped session raises an alarm" eventually 120 says 'health-critical.*iscsi new-san' xd alarms --json
on alpha ip route del blackhole 10.77.0.3
check "and recovers" eventually 120 says 'iscsi new-san +ok' xd health
check "the VM is deleted" ends 0 . xd delete new-san --yes
check "and purged" ends 0 . xd purge --all --yes
check "which leaves no LV or target" not says new-san on gamma 'lvs; tgtadm -m target -o show; ls /etc/tgt/conf.d'
