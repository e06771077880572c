# shellcheck shell=bash disable=SC2034,SC2154,SC2016
# What set gives a running guest is still there after its own reboot, and after a
# start on the other host.
guests='new-set'
cleanup() { storage_done; }

has_disk() { console_says "$1" new-set "echo size-\$(cat /sys/block/xvda/size)" "size-$2"; }
has_data() { console_says "$1" new-set 'head -c 8 /dev/xvda; echo' written-; }

xendeck_ready
echo 'pools = ( { type = "lvm"; location = "vgs"; sole_writer = true; } );' >>"$conf"
check "a PV guest without a disk, defined on both hosts" \
    definition new-set --memory 80 --tick 0 --extra 'maxmem = 112 # room to grow'
check "it starts" ends 0 'new-set runs on alpha' xd start new-set --on alpha --yes
check "and boots" console_says alpha new-set 'echo up-$((40 + 2))' up-42

check "set adds a disk and memory" ends 0 'memory: 80M -> 96M, now' \
    xd set new-set --memory 96M --add-disk 16M --add-nic xenbr0
check "xl shows the memory" eventually 60 memory_is alpha new-set 96
check "the guest has the disk" eventually 120 has_disk alpha 32768
check "and writes to it" console_says alpha new-set \
    'echo written-x | dd of=/dev/xvda conv=fsync; echo wrote-$((40 + 2))' wrote-42
check "the other host's file has it too, and its comment" \
    says 'maxmem = 112 # room to grow' on beta 'grep -q new-set-xvda /etc/xen/new-set.cfg && cat /etc/xen/new-set.cfg'
check "a second vCPU waits for the next start" ends 0 'vCPUs: 1 -> 2, at the next start' \
    xd set new-set --vcpus 2 --yes

before=$(domain alpha new-set)
check "the guest reboots" on alpha xl reboot new-set
check "into a new domain" eventually 180 new_domain alpha new-set "$before"
check "which has the disk" eventually 180 has_data alpha
check "and the memory" eventually 60 memory_is alpha new-set 96

check "it is stopped" ends 0 . xd shutdown new-set --yes
check "and started on the other host" ends 0 'new-set runs on beta' xd start new-set --on beta --yes
check "with the memory" eventually 60 memory_is beta new-set 96
check "the disk and its data" eventually 180 has_data beta
check "the NIC" says /vif/ on beta xl network-list new-set
check "and both vCPUs" says '^new-set +[0-9]+ +96 +2 ' on beta xl list new-set

check "the disk grows" ends 0 'xvda: 16M -> 24M' xd set new-set --grow-disk +8M
check "the guest sees that at its next read" console_says beta new-set \
    'dd if=/dev/xvda of=/dev/null bs=1M; sleep 3; echo size-$(cat /sys/block/xvda/size)' size-49152
check "disk and NIC are removed" ends 0 'is set aside' xd set new-set --remove-disk xvda --remove-nic 0 --lose-unwritten --yes
check "from the guest" not says /vbd/ on beta xl block-list new-set
check "and from the definitions" not on alpha "grep -E 'xvda|mac=' /etc/xen/new-set.cfg"
check "but the volume is kept" says 'deleted.new-set-xvda' on alpha lvs
