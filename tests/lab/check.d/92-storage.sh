# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# The wizard, clones, volumes on thick and thin LVM, and backups that go wrong.
guests='new-wiz new-twin new-cow'
cleanup() {
	storage_done
	on alpha 'vgremove -qq -y thin; losetup -d /dev/loop6; rm -rf /var/thin.img /var/pool'
}

ends_behind() { # CODE REGEX
	[ "$status" = "$1" ] && says "$2" cat "$tmp/out"
}
copying() { grep -ls xendeck-progress "$tmp"/state/xendeck/journal.db-run-* >"$tmp/run"; }
slow_backup() {
	xd backup create new-wiz >"$tmp/out" 2>&1 &
	verb=$!
	eventually 200 copying
}
by_hand() {
	local repo=$tmp/state/xendeck/backups/lab/new-wiz id
	export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
	id=$(borg list --short -a '*.manifest' --last 1 "$repo") &&
	    on alpha lvcreate -y -L 80M -n new-hand vgs &&
	    borg extract --stdout "$repo::${id%.*}.xvda" | on alpha dd of=/dev/vgs/new-hand bs=4M conv=fsync &&
	    says '^new-wiz$' on alpha 'debugfs -R "cat /etc/hostname" /dev/vgs/new-hand'
}

xendeck_ready
storage_ready
screen_ready
screen_keys ':create --on alpha -i 10.77.0.132/24' Enter new-wiz Tab tiny Tab 160M Tab Tab 64M F2
check "the wizard previews the definition" eventually 120 screen_says 'memory = 160'
check "and creates the VM" screen_does 'allocate .*new-wiz-root' Enter
check "which answers" answers 10.77.0.132 400
screen_end TERM

check "its disk grows" ends 0 . xd volume resize new-wiz-root +16M --yes
check "as the guest sees" console_says alpha new-wiz 'date >/mnt/x; sync; cat /sys/block/xvda/size' '^163840'
check "and the other host" says '^83886080$' on beta blockdev --getsize64 /dev/vgs/new-wiz-root
check "a snapshot is taken" ends 0 . xd volume snapshot new-wiz-root a --yes
check "it blocks migration" ends 4 snapshot xd migrate new-wiz --to beta --yes
check "a running VM is not rolled back" ends 4 'is running' xd volume rollback new-wiz-root a --yes
xd kill new-wiz --yes >/dev/null
check "a stopped one is" ends 0 . xd volume rollback new-wiz-root a --overwrite --yes
check "and beta has the volume again" on beta test -b /dev/vgs/new-wiz-root
check "it is cloned" xd clone new-wiz new-twin -i 10.77.0.135/24 --on beta --no-start --yes
check "the clone starts" ends 0 'new-twin runs on beta' xd start new-twin --on beta --yes
check "and starts beside the clone" ends 0 'runs on alpha' xd start new-wiz --on alpha --yes
check "which has booted" console_says beta new-twin 'cat /mnt/etc/hostname' '^new-twin'
drop_guest beta new-twin
check "and so has its origin" answers 10.77.0.132 400

check "a backup by --mode stop" ends 0 'new-wiz runs on alpha' xd backup create new-wiz --mode stop --yes
check "boots in its test" ends 0 boots xd backup test new-wiz
check "which leaves nothing" leaves_nothing 'backup--?test'
check "and it can be restored by hand" by_hand

cat >>"$conf" <<END
storage = { snapshot_percent = 1; backup_bandwidth = "1M"; };
backups = ( { match = "*"; freeze = "touch $tmp/frozen"; thaw = "rm -f $tmp/frozen"; } );
END
slow_backup
kill -9 -- "-$(cat "$(<"$tmp/run").pid")"
wait "$verb"
slow_backup
console_says alpha new-wiz 'dd if=/dev/zero of=/mnt/big bs=1M count=12 conv=fsync' 'records out' >/dev/null
wait "$verb" && status=0 || status=$?
check "a snapshot that overflows fails the backup" ends_behind 1 overflowed
check "no snapshot is left, not even after kill -9" leaves_nothing xdtmp
check "the guest is thawed" not test -e "$tmp/frozen"
on alpha sync
slow_backup
lab power alpha off
lab up alpha
wait "$verb" && status=0 || status=$?
check "a lost host fails the backup" ends_behind 1 'during the backup|timed out|closed|No route'
check "none of those is listed" [ "$(xd backup list --json | wc -l)" = 1 ]

on alpha 'mkdir /var/pool; truncate -s 200M /var/thin.img; losetup /dev/loop6 /var/thin.img
    vgcreate -qq thin /dev/loop6; lvcreate -qq -T -L 128M thin/pool'
check "a thin volume is created" ends 0 created xd volume create a 1G --pool thin/pool
check "which removes the last snapshot" leaves_nothing xdtmp
check "it is cloned" ends 0 created xd volume clone a b
check "by copy-on-write" says '^ *a *$' on alpha lvs --noheadings -o origin thin/b
on alpha lvchange -an thin/a
check "an inactive one shrinks" ends 0 . xd volume resize a 512M --shrink --yes
check "as LVM says" says '^ *512.00m *$' on alpha lvs --noheadings --units m -o lv_size thin/a
sed -i 's|pools = (|& { type = "qcow2"; location = "/var/pool"; },|' "$conf"
check "a VM is created on qcow2" ends 0 'runs on alpha' xd create -t tiny -i 10.77.0.133/24 -r 160M --pool /var/pool new-cow
check "and answers" answers 10.77.0.133
