# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# A VM's whole life on shared LVM: created, backed up while it writes, deleted, and
# restored on the other host from the store alone.
guests='new-one'
cleanup() { storage_done; }

xendeck_ready
check "a shared group must be declared" ends 4 sole_writer xd volume create new-x 8M
storage_ready
echo "storage = { backup_store = \"$tmp/store\"; };" >>"$conf"
check "one line creates a VM" ends 0 'new-one runs on alpha' \
    xd create -t tiny -i 10.77.0.131/24 -r 160M -f 64M -s 8M -c 1 -d 'test "server"' --on alpha new-one
check "it answers at its address" answers 10.77.0.131
check "it writes" console_says alpha new-one \
    'cd /mnt; [ -e sums ] || { head -c 2000000 /dev/urandom >data; md5sum data >sums; sync; (while sleep 1; do date >>log; sync; done) & }; echo busy-$((40 + 2))' busy-42
check "and is backed up meanwhile" ends 0 'is stored \(consistency: crash' xd backup create new-one
check "no snapshot is left" leaves_nothing xdtmp
check "it is killed" ends 0 . xd kill new-one --yes
check "deleted" ends 0 new-one-swap xd delete new-one --yes
check "and purged" ends 0 . xd purge new-one --yes
check "which leaves nothing" leaves_nothing 'new--?one'
rm -rf "$tmp/state"
check "it is restored on beta, with an empty journal" ends 0 'created /dev/vgs/new-one-root' xd backup restore new-one --on beta
check "and starts" ends 0 'runs on beta' xd start new-one --on beta --yes
check "its files match" console_says beta new-one 'cd /mnt && md5sum -c sums' 'data: OK'
