# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# Optional profile: the recipe for NFS in storage.md, with Linux's server on gamma. A VM
# lives on the share. Then the server freezes, and a VM on local disks must not suffer.
guests='on-share check-local'
cleanup() {
	guard_stop
	kill "${bmcs[@]}"
	for h in alpha beta gamma; do lab power $h off; done
	lab down
	eventually 60 rm -rf "$tmp"
	lab up --fresh alpha beta
}

# The server cannot export dom0's root, which is an overlay. A short lease ends its
# grace period soon.
serve() {
	on gamma sh -e <<-'END'
	modprobe nfsd
	mount -t nfsd nfsd /proc/fs/nfsd
	mkdir -p /export
	mke2fs -q -t ext4 /var/export.img 2G
	mount -o loop /var/export.img /export
	mkdir /export/xen
	echo '/export 10.77.0.0/24(rw,sync,no_root_squash,no_subtree_check,fsid=0)' >/etc/exports
	exportfs -ra
	rpc.mountd -N 3 >/dev/null 2>&1
	rpc.nfsd -N 3 --grace-time 10 --lease-time 30 4
	END
}

mount_share() { # HOST
	on "$1" 'echo "gamma:/xen /srv/nas nfs4 hard,_netdev,nofail 0 0" >/etc/fstab
	    mkdir -p /srv/nas && sync && mount /srv/nas'
}

files_match() { console_says "$1" on-share 'cd /mnt && md5sum -c sums' 'data: OK'; } # HOST
count_hung() { on alpha 'grep -ls "^State:.D" /proc/[0-9]*/status | wc -l'; }

lab up gamma
check "gamma serves NFS" serve
for h in alpha beta; do check "$h mounts the share" mount_share $h; done
xendeck_ready
ha_ready ''
cat >>"$conf" <<-END
pools = ( { name = "nas"; type = "dir"; location = "/srv/nas"; } );
storage = { backup_store = "$tmp/store"; };
END
tiny_root
check "a template is added" ends 0 added xd template add tiny "$tmp/tiny.tar" --setup debian
check "health shows the share" ends 0 'beta .*/srv/nas +ok' xd health

check "a VM is created on it" ends 0 'on-share runs on alpha' \
    xd create -t tiny -i 10.77.0.131/24 -r 88M -f 64M --pool nas --on alpha on-share \
    --type pvh --kernel /boot/guest/vmlinux --ramdisk /boot/guest/initrd --extra "root=/dev/xvda console=hvc0 quiet $(emulated_arguments pvh)"
check "its disk is on the server" says on-share on gamma ls /export/xen
check "it writes" console_says alpha on-share \
    'cd /mnt; [ -e sums ] || { head -c 500000 /dev/urandom >data; md5sum data >sums; sync; }; echo wrote-$((40 + 2))' wrote-42
check "it counts in its memory" count_begin alpha on-share
check "it migrates live" ends 0 'on-share is no longer paused on beta' xd migrate on-share --to beta --yes
check "no count is lost" count_whole beta on-share 0
check "it is backed up, with a shutdown" ends 0 'is stored' xd backup create on-share --mode stop --yes
check "it runs again" only_on beta alpha on-share
check "it loses a file" console_says beta on-share 'rm -f /mnt/data; sync; echo lost-$((40 + 2))' lost-42
check "it is stopped" ends 0 . xd shutdown on-share --yes
check "and restored" ends 0 . xd backup restore on-share --overwrite --yes
check "it starts" ends 0 'runs on beta' xd start on-share --on beta --yes
check "its file is back" files_match beta

lab power beta off
check "beta loses power, and the VM fails over" ends 0 'fail over beta: 1 VM started' xd failover beta --yes
check "with its files" files_match alpha

lab up beta
agent_to beta
check "beta returns, and mounts the share" mount_share beta
for h in alpha beta; do pool_ready $h thin; done
disk=/dev/vgl/local
on beta 'lvcreate -qq -V 32M -T vgl/pool -n local'
check "another guest writes to a local disk there" writer_start beta check-local 10.77.0.141 pvh $disk
on beta sync
guard_start

kill -STOP "$(host_pid gamma)"
check "the server freezes, and an alarm names the share" guard_says '/srv/nas.*answer'
guard_stop
check "so does status" says '/srv/nas.*answer' xd status
hung=$(count_hung)
replicated=$(eventually 120 seen)
check "the local guest is still replicated" ends 0 'sent .* to the replica of check-local on alpha' \
    xd replicate check-local --to alpha
lab power beta off
check "its host loses power, and it fails over" ends 0 'fail over beta: 1 VM started' xd failover beta --yes
check "it runs on alpha" guest_runs alpha check-local
check "with every record up to the replica's time" has_records alpha $disk "$replicated"
check "hung probes have not piled up" test "$(count_hung)" -le $((hung + 2))

kill -CONT "$(host_pid gamma)"
check "the server returns, and the share is well again" eventually 300 says 'alpha .*/srv/nas +ok' xd health
check "so is its VM" files_match alpha
