# shellcheck shell=bash
# What is changed on VMs that run, on beta: processors, devices, names, keys. xl, or
# the guest itself, is asked whether it is true.

guests="check-set check-renamed check-cd"
image=/root/check.iso core=/root/check.core

cleanup() {
	on beta "rm -f $image $core"
	xendeck_done
}

xl_says() { says "$1" on beta "xl ${*:2}"; }
guest_says() { console_says beta "$1" "$2" "$3"; }
mac_of() { on beta xl network-list check-renamed | grep -oE '([0-9a-f]{2}:){5}[0-9a-f]{2}' | tail -n 1; }

xendeck_ready
on beta "rm -f $core; head -c 1M /dev/zero >$image"
check "a PV guest with two vCPUs, and a disk for later" eval '
	lab guest beta check-set --memory 80 --tick 0 --vcpus 2 --disk check-set --no-start &&
	on beta "sed -i /^disk/d /etc/xen/check-set.cfg"'
check "an HVM guest with a CD drive" lab guest beta check-cd --type hvm --tick 0 \
	--extra "disk = [ 'format=raw,vdev=hdc,access=ro,devtype=cdrom,target=$image' ]" --no-start
check "both start" ends 0 'check-set runs on beta' xd start check-set check-cd --on beta --yes

check "one vCPU" ends 0 done xd vcpu-set check-set 1 --yes
check "xl says so" eventually 60 xl_says 'check-set .* 1 +- +--p' vcpu-list check-set
check "pinned to a processor" ends 0 done xd vcpu-pin check-set 0 0 --yes
check "one that is not there is refused" ends 1 'xl vcpu-pin|processor|affinity' \
	xd vcpu-pin check-set 0 63 --yes
check "weight and cap" ends 0 done xd sched check-set weight=512 cap=50 --yes
check "xl says so" xl_says 'check-set +[0-9]+ +512 +50' sched-credit2 -d check-set
check "a new name" ends 0 done xd rename check-set check-renamed --yes
check "xl says so" xl_says '^check-renamed ' list

check "a disk" ends 0 done xd disk attach check-renamed phy:/dev/vgs/check-set,xvdb,w --yes
check "the guest has it" guest_says check-renamed \
	'[ -b /dev/xvdb ] && echo disk-$((40 + 2))' disk-42
check "it goes" ends 0 done xd disk detach check-renamed xvdb --lose-unwritten --yes
check "xl says so" eventually 60 not xl_says '/vbd/' block-list check-renamed
check "a network interface" ends 0 done xd nic attach check-renamed bridge=xenbr0 --yes
check "the guest has it" guest_says check-renamed \
	'[ -e /sys/class/net/eth0 ] && echo nic-$((40 + 2))' nic-42
check "it goes, by its address" ends 0 done xd nic detach check-renamed "$(mac_of)" --yes
check "xl says so" eventually 60 not xl_says '/vif/' network-list check-renamed

check "a SysRq key" ends 0 done xd sysrq check-renamed h --yes
check "the guest heard it" guest_says check-renamed \
	'dmesg | grep -qi "sysrq.*help" && echo key-$((40 + 2))' key-42
check "its memory as a file" ends 0 done xd dump-core check-renamed $core --yes
check "it is all there" on beta "[ \$(stat -c %s $core) -gt 80000000 ]"
check "what is there is not written over" ends 1 'there already' xd dump-core check-renamed $core --yes

check "the CD goes" ends 0 done xd cd eject check-cd hdc --yes
check "xenstore says so" not on beta \
	"xenstore-ls /local/domain/0/backend | grep -q 'params = .*$image'"
check "and comes" ends 0 done xd cd insert check-cd hdc $image --yes
check "xenstore says so" on beta \
	"xenstore-ls /local/domain/0/backend | grep -q 'params = .*$image'"
check "a trigger" ends 0 done xd trigger check-cd power --yes
