#!/bin/bash
# Each command that takes --if-needed runs twice with it, in the sandbox.
# test_if_needed fails if such a command has no line here.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

XENDECK_CLOCK+=' speed=200'
cd "$tmp" || exit 1
mkdir .ssh && echo 'ssh-ed25519 AAAA twice' > .ssh/id_ed25519.pub
truncate -s 1M disk.img
{ head -c 32768 /dev/zero && printf '\1CD001' && head -c 2042 /dev/zero; } > disc.iso
mac=00:16:3e:00:00:07

sandbox() { "$build/xendeck" --demo=sandbox "$@" 2> /dev/null || :; }

run() { # CODE ARGS..., ten minutes after the last
	pass_demo_time 600
	expect "$1" --demo=sandbox "${@:2}" --yes
}

state() {
	cat state/xendeck/sandbox/xendeck.conf
	sandbox list --format csv | cut -d , -f 1-3 | sed 's/ (.* ago)//'
	sandbox volume list --format csv | cut -d , -f 1-4
	sandbox def "$vm"
	sandbox info "$vm" --json | grep -oE '"(mac|vdev)": "[^"]*"' || :
}

# The second run ends with that code, and changes nothing.
once() { # CODE ARGS...
	local first
	run 0 "${@:2}" --if-needed
	first=$(state)
	run "$@" --if-needed
	diff <(echo "$first") <(state) || fail 'the second run has changed something'
}

same() { once 0 "$@"; }

# The option cannot be true.
refused() {
	run 2 "$@" --if-needed
	says err '^xendeck: .*--if-needed cannot tell'
}

# It leads to no state, and does its work each time.
again() {
	run 0 "$@" --if-needed
	run 0 "$@" --if-needed
}

vm=web1
refused set web1 --add-disk 1G
refused set web1 --add-nic xenbr0
refused set web1 --remove-nic 0
refused set web1 --grow-disk +1G
refused set web1 --grow-disk 'xvda by 1G'
refused set web1 --grow-disk-by xvda=1G
refused nic attach web1 bridge=xenbr0
refused nic detach web1 0
refused volume resize web1 +1G
refused rewind web1 --undo
refused backup rekey
same set web1 --add-disk xvdc=1G --add-nic xenbr0,mac=$mac
state > "$tmp/out"
says out 'web1-xvdc,.*xvdc'
says out "mac=$mac"
run 4 set web1 --add-disk xvdc=1G
run 2 set web1 --add-disk /dev/sda=1G
same set web1 --add-disk xvdc=1G --grow-disk xvda=9G
state > "$tmp/out"
says out 'web1,9437184'
same set web1 --remove-disk xvdc --lose-unwritten --remove-nic $mac
state > "$tmp/out"
lacks out "mac=$mac|,xvdc"
exhaustive || exit 0

same set web1 --memory 1G --vcpus 2 --description shop --priority 2 --autostart yes
same mem-set web1 768M
same vcpu-set web1 1
same vcpu-pin web1 0-3
same sched web1 weight=512
same volume create extra 1G --on adler --pool local
same volume resize extra 2G
same disk attach web1 phy:/dev/vg0/extra,xvdd,w
same disk detach web1 xvdd --lose-unwritten
same nic attach web1 bridge=xenbr0,mac=$mac
same nic detach web1 $mac
same volume snapshot extra old
same volume clone extra more
same volume rename more most
same volume delete most
again volume rollback extra old --overwrite
same volume repair
same pause web1
same unpause web1
once 1 save web1
same restore web1
same stop web1
same start web1
again reboot web1
again sysrq web1 s
again dump-core web1
same snapshot create web1 old
again snapshot rollback web1 old --stop
same snapshot delete web1 old
again backup create web1
again backup verify web1
again backup test web1
again backup run
again backup restore web1 --stop
again rewind web1 --to 1s
same backup prune web1
same backup keep web1
same backup missing web1
same backup repair web1
once 1 backup delete web1 --backup "$(sandbox backup list web1 | grep -oE -m 1 '[0-9]{8}T[0-9]{6}Z')"
same backup restore web1 --as copy
same rewind web1 --to 1s --as other
same backup restore --all
again replicate web1
again replica test web1
same migrate web1 falke
same move web1 --to adler
same unprotect web1 --replica
same replica delete web1
same protect web1 --replica auto
same protect web1
same protect --all
same check add web1 --tcp 22
run 0 check add web1 --tcp 23
refused check remove 1
refused config unset check.1
same check remove 2
same check remove 1
same rule set web1 --start-order 2
same rule delete web1
same autostart disable web1
same kill web1
same rename web1 shop
vm=shop
same clone shop twin --no-start
same delete twin
same undelete twin
run 0 delete twin
same purge twin
same create new -t debian12 --on adler
run 0 stop new
once 4 move new --to falke --pool local
same template add own disk.img --setup none
same template delete own
same import disk.img imported --keep-identity --setup none --type hvm --on adler
vm=imported
same iso add disc.iso
same iso copy disc.iso
again trigger imported nmi
same set imported --cd disc.iso
same cd insert imported hdc /var/lib/xendeck-isos/disc.iso
same cd eject imported hdc
same set imported --cd none
same iso delete disc.iso
same config set cluster.berlin.on_host_back auto
same config unset cluster.berlin.on_host_back
same cluster set berlin --fence-delay 30s
same host set adler --reserve 1G
same store add attic --location /mnt/attic
same store set attic --keep-daily 3
same store remove attic
same network add dmz --subnet 192.0.2.0/24
same network set dmz --dns 192.0.2.53
same network remove dmz
run 0 config set group.pair.vms web1,web2 group.pair.keep apart
same group delete pair
same notify add --mail twice@example.org
once 1 notify remove twice@example.org
same fence add adler --agent fence_apc --ip 192.0.2.9 --plug 3
again silence db1
same unsilence db1
same ha hold
same ha resume
same job cancel web1
same balance
again fence falke off
same failover falke --stale
same fence falke on
refused fence remove falke
same fence remove falke/2
same fence remove falke
run 0 replicate db2
same failback falke
same evacuate falke
same maintenance falke on
same maintenance falke off
same update adler
same cluster start
