#!/bin/sh
# What xendeck expects of xl: each form that it issues, with the exit code, the words and
# the effect. It runs on the mock (check-contract.sh) and on real Xen (tests/lab, check 45).
#
#   contract.sh FOLDER DISK DISK KERNEL RAMDISK PEER
#
# xl's logs are in $LOGS. $ON_PEER runs a command on the host PEER, which has the same
# boot files. $IS_BOOTED succeeds once the guest with a given domain ID listens.
# $CMDLINE is the guests' kernel command line, and $POLL the seconds between two looks.
# It prints the title of each part and each wrong answer, and always goes on to the end.
dir=$1 disk1=$2 disk2=$3 kernel=$4 ramdisk=$5 peer=$6
logs=${LOGS:-/var/log/xen}
answers=0 wrong=0 on=

judge() { # CLAIM COMMAND...
	claim=$1 answers=$((answers + 1))
	shift
	"$@" && return
	wrong=$((wrong + 1))
	echo "wrong, after xl $asked: $claim"
	sed 's/^/    /' "$dir/out"
}
answer() { # CODE REGEX ARGUMENT...
	code=$1 words=$2
	shift 2
	asked=$*
	$on xl "$@" >"$dir/out" 2>&1 </dev/null
	got=$?
	judge "exit code $got, not $code" test $got = "$code"
	[ -z "$words" ] || judge "it lacks: $words" grep -qE -- "$words" "$dir/out"
}

guests() { $on xl list | awk '/^dx/ { print $1 ($5 ~ /p/ ? ":paused" : "") }' | sort | xargs; }
are() { [ "$(guests)" = "$1" ]; }
soon() { # COMMAND...
	deadline=$(($(date +%s) + 180))
	until "$@"; do
		[ "$(date +%s)" -lt $deadline ] || return 1
		sleep "${POLL:-0.2}"
	done
}
shows() { judge "the domains are not: $1" are "$1"; }
details() { xl list -l "$id" | tr -d '\n' | tr -s ' '; }
has() { judge "list -l lacks: $1" test -n "$(details | grep -E -- "$1")"; }
lacks() { judge "list -l has: $1" test -z "$(details | grep -E -- "$1")"; }
logs() { judge "xl-$1.log lacks: $2" soon grep -qsE -- "$2" "$logs/xl-$1.log"; } # NAME REGEX
# shellcheck disable=SC2086 # a command
boots() { id=$(xl domid "$1") && judge "$1 does not boot" soon $IS_BOOTED "$id"; } # NAME

# What a wrong answer has left must not spoil the next part.
afresh() { for name in $(guests); do $on xl destroy "${name%:*}"; done; }

define() { # NAME LINE...: later lines win
	printf '%s\n' "name = '$1'" 'type = "pvh"' "kernel = '$kernel'" "ramdisk = '$ramdisk'" \
	    "extra = '${CMDLINE:-}'" 'memory = 96' 'vcpus = 1' 'maxvcpus = 2' >"$dir/$1.cfg"
	file=$dir/$1.cfg
	shift
	printf '%s\n' "$@" >>"$file"
}
rejects() { define dxb "$2" && answer 1 "$1" -N create -q "$file"; } # REGEX LINE
warns() { define dxb "$2" && answer 0 "$1" -N create -q "$file"; }   # REGEX LINE
cannot_start() { define dxb "$2" && answer "${3:-3}" "$1" create -p "$file" && shows dxa; } # REGEX LINE [CODE]
starts_paused() { define dxb "$1" && answer 0 '' create -qp "$file" && shows 'dxa dxb:paused' && answer 0 '' destroy dxb; }
uuid=11111111-2222-4333-8444-555555555555

echo 'The host'
answer 0 '^free_memory +: [0-9]+$' info
answer 0 '^nr_cpus +: [0-9]+$' info -n
answer 0 '^Domain-0 +0 .* 00000000-0000-0000-0000-000000000000 ' list -v
answer 0 '^Pool-0 +[0-9]+ +credit2 +y ' cpupool-list
answer 0 '^Pool-0 +0' cpupool-list -c
answer 1 "Pool 'none' does not exist" cpupool-list none
answer 0 '' dmesg
answer 1 '' pci-assignable-add 0000:fe:1f.7
answer 1 'failed to de-quarantine' pci-assignable-remove -r 0000:fe:1f.7

echo 'The parser'
rejects 'config parsing error near .*syntax error' 'memory 96'
rejects 'config parsing error near .*lexical error' 'extra = "open'
rejects 'config parsing error near' "disk = [ '$disk1,raw,xvda,rw'"
rejects 'config parsing error near' 'type = pvh'
rejects 'unknown value for format' "disk = [ '$disk1,rubbish,xvda,rw' ]"
rejects 'unknown value for access' "disk = [ '$disk1,raw,xvda,rubbish' ]"
rejects 'Unknown on_crash action "reboot"' 'on_crash = "reboot"'
rejects 'Failed to parse UUID: x' 'uuid = "x"'
rejects 'maxvcpus < vcpus' 'vcpus = 3'
rejects 'Contradicting "builder" and "type"' 'builder = "hvm"'
rejects 'Invalid domain type kvm' 'type = "kvm"'
warns "dxb.cfg:9: warning: parameter .memory' is not a valid number" 'memory = "2G"'
warns "parameter .vcpus' is a list but should be a single value" 'vcpus = [ 1 ]'
warns "parameter .disk' is a single value but should be a list" "disk = '$disk1,raw,xvda,rw'"
warns "^Invalid parameter .mac'" "vif = [ 'mac=00:16:3e:zz:00:01' ]"
warns "^unrecognized argument .colour=red'" "vif = [ 'colour=red' ]"
define dxb 'maxmem = 64' "vif = [ 'bridge=nobr', # it is not looked for" ']; unknown = 1'
answer 0 '' -N create -q "$file"
shows ''

echo 'Files from the time of xm'
file=$dir/dxb.cfg
cat >"$file" <<END
kernel = "/usr/lib/xen/boot/hvmloader"
builder = 'hvm'
memory = 128
shadow_memory = 8
name = "dxb"
vif = [ 'type=ioemu, bridge=xenbr0' ]
disk = [ 'phy:$disk1,ioemu:hda,w', ',hdc:cdrom,r' ]
device_model = '/usr/lib/xen/bin/qemu-dm'
boot = "cda"
sdl = 0
vnc = 0
serial = 'pty'
END
answer 0 '^WARNING: ignoring device_model directive' -N create -q "$file"
answer 0 '^WARNING: .* override HVM guest firmware. Ignore that' create -qp "$file"
shows dxb:paused
id=$(xl domid dxb)
lacks hvmloader
afresh
cat >"$file" <<END
kernel      = '$kernel'
ramdisk     = '$ramdisk'
vcpus       = '1'
memory      = '96'
root        = '/dev/xvda2 ro'
disk        = [
                  'phy:$disk1,xvda2,w',
                  'phy:$disk2,sda1,w',
              ]
name        = 'dxb'
vif         = [ 'type=netfront, mac=00:16:3E:00:00:73, bridge=xenbr0' ]
localtime   = 'no'
on_crash    = 'restart'
END
answer 0 "parameter .localtime' is not a valid number" -N create -q "$file"
answer 0 "^Invalid parameter .type'" create -qp "$file"
shows dxb:paused
afresh
warns '^WARNING: Specifying "bootloader_args" as a string is deprecated' 'bootloader_args = "-q"'

echo 'A start'
answer 3 'Failed to read config file' create "$dir/none.cfg"
define dxa "uuid = '$uuid'" "disk = [ 'phy:$disk1,xvda,w' ]" "vif = [ 'bridge=xenbr0,mac=00:16:3E:00:00:71' ]"
answer 0 '^Parsing config from' create -p "$file"
shows dxa:paused
id=$(xl domid dxa)
logs dxa "^Waiting for domain dxa \\(domid $id\\) to die"
answer 0 '' unpause "$id"
answer 0 "^dxa +$id +96 .* $uuid " list -v
answer 0 '^dxa$' domname "$id"
answer 0 "^$uuid +$id +dxa *\$" vm-list
has '"type": "pvh".*"max_vcpus": 2.*"max_memkb": 98304'
has "\"pdev_path\": \"$disk1\", \"vdev\": \"xvda\", \"format\": \"raw\".* \"readwrite\": 1"
has '"mac": "00:16:3e:00:00:71"'
answer 3 'Domain with name "dxa" already exists' create "$file"
cannot_start 'is mounted in a guest domain' "disk = [ '$disk1,raw,xvda,rw' ]"
cannot_start 'is mounted .*in a guest domain' "disk = [ '$disk1,raw,xvda,ro' ]"
cannot_start "failed to stat: $disk1-none" "disk = [ '$disk1-none,raw,xvda,rw' ]"
cannot_start 'Could not find bridge device nobr' "vif = [ 'bridge=nobr' ]"
cannot_start "can't allocate low memory|failed to free memory" 'memory = 99000'
cannot_start "failed to open file '/none'" 'kernel = "/none"'
cannot_start 'Illegal pool specified: none' 'pool = "none"' 6
cannot_start 'device model did not start' "vfb = [ 'vnc=1,vnclisten=192.0.2.8' ]"
# The parser lets these pass.
cannot_start 'too large|Out of memory' 'memory = 8'
cannot_start '' 'memory = "2G"'
cannot_start 'Hard affinity completely outside' 'cpus = "7"'
cannot_start 'already exists in xenstore' "disk = [ '$disk2,raw,xvda,ro', '$disk2,raw,xvda,ro' ]"
cannot_start 'vif-bridge online .* exited with error' "vif = [ 'bridge=xenbr0,vifname=a-name-of-twenty-chars' ]"
starts_paused 'memory = "2G"; maxmem = 96'
# Xen lets a domain with the same UUID be a second writer.
starts_paused "uuid = '$uuid'; disk = [ '$disk1,raw,xvda,rw' ]"

echo 'No such domain'
answer 1 "Can't get domid" domid dxnone
for command in list 'list -l' destroy shutdown reboot domname; do
	# shellcheck disable=SC2086 # several words
	answer 1 '' $command 999
done
answer 0 'No such process' pause 999
answer 0 '' unpause 999

echo 'Pauses are counted'
answer 0 '' unpause "$id"
answer 0 '' pause "$id"
answer 0 '' pause "$id"
answer 0 '' unpause "$id"
shows dxa:paused
answer 0 '' unpause "$id"
shows dxa

echo 'Hardware'
boots dxa
answer 1 'memory_dynamic_max must be less than' mem-set "$id" 262144k
answer 0 '' mem-set "$id" 94208k
has '"max_memkb": 98304, "target_memkb": 94208'
answer 0 '' mem-set "$id" 98304k
answer 1 'however maxcpus is 2!' vcpu-set --ignore-host "$id" 3
answer 0 '' vcpu-set --ignore-host "$id" 1
answer 0 '' vcpu-pin "$id" all 0
answer 1 'Setting vcpu affinity: Invalid argument' vcpu-pin "$id" 0 7
answer 1 'Setting vcpu affinity: Invalid argument' vcpu-pin "$id" 5 0
answer 0 '^libxl: error: .*Setting vcpu affinity' vcpu-pin "$id" all 7
answer 0 '' vcpu-pin "$id" all all
answer 0 '' sched-credit2 -d "$id" -w 512 -c 0
answer 1 'Cpu cap out of range, valid range is from 0 to 200' sched-credit2 -d "$id" -c 500
answer 1 '' sched-credit -d "$id"
answer 1 '' sched-rtds -d "$id" -v all -p 10000 -b 4000 -e 0
answer 0 "Send trigger 'reset' failed" trigger "$id" reset
answer 0 "Send trigger 'init' failed" trigger "$id" init
answer 0 '' sysrq "$id" s
answer 0 '' block-attach "$id" "$disk2,raw,xvdb,rw"
has '"vdev": "xvdb"'
answer 1 'already exists' block-attach "$id" "$disk2,raw,xvdb,rw"
answer 1 'failed to stat' block-attach "$id" "$disk2-none,raw,xvdc,rw"
answer 0 '' block-detach "$id" xvdb
answer 1 'unsupported virtual disk identifier disk2' block-attach "$id" "$disk2,raw,disk2,rw"
lacks '"vdev": "xvd[bc]"'
answer 1 'Device xvdz not connected' block-detach "$id" xvdz
answer 1 'requires an HVM domain' cd-insert "$id" hdc "$ramdisk"
answer 1 'requires an HVM domain' cd-eject "$id" hdc
answer 0 '' network-attach "$id" bridge=xenbr0 mac=00:16:3e:00:00:72
has '"mac": "00:16:3e:00:00:72"'
answer 1 "unrecognized argument .colour=red'" network-attach "$id" bridge=xenbr0 colour=red
answer 1 "Invalid parameter .mac'" network-attach "$id" bridge=xenbr0 mac=00:16:3e:zz:00:01
answer 1 'Unknown device 7' network-detach "$id" 7
answer 0 '' network-detach "$id" 00:16:3e:00:00:72
lacks 00:00:72
answer 1 'is not assignable' pci-attach "$id" 0000:fe:1f.7
answer 1 '' pci-detach "$id" 0000:fe:1f.7
answer 1 'already exists' rename "$id" Domain-0
answer 0 '' rename "$id" dxc
answer 1 'core dump failed' dump-core "$id" "$dir/none/core"

echo 'A reboot is a new start'
# The monitor keeps its log, and the domain its new name.
answer 0 '' reboot "$id"
logs dxa "^Domain $id has shut down, reason code 1 0x1"
logs dxa '^Done. Rebooting now'
logs dxa '^Waiting for domain dxc '
shows dxc
boots dxc

# It fails on the NIC that a failed attachment has left.
answer 1 'Could not find bridge device nobr' network-attach "$id" bridge=nobr
has '"bridge": "nobr"'
answer 0 '' reboot "$id"
logs dxa 'unable to add vif devices'
judge 'a domain is left' soon are ''

echo 'A paused guest answers nothing'
afresh
define dxa "disk = [ '$disk1,raw,xvda,rw' ]" "vif = [ 'bridge=xenbr0,mac=00:16:3e:00:00:71' ]"
answer 0 '' create -q "$file"
boots dxa
answer 0 '' pause "$id"
answer 1 'unable to remove device' block-detach "$id" xvda
has '"vdev": "xvda"'
answer 0 '' network-detach "$id" 0
answer 0 '' sysrq "$id" s
answer 1 "guest didn't acknowledge suspend" save "$id" "$dir/unsaved"
judge 'it leaves no file' test -s "$dir/unsaved"
answer 1 "guest didn't acknowledge control request" shutdown "$id"
shows dxa:paused

echo 'A shutdown'
afresh
define dxa 'memory = 80'
answer 0 '' create -q "$file"
boots dxa
answer 0 '' shutdown -F "$id"
logs dxa "^Domain $id has shut down, reason code 0 0x0"
logs dxa '^Done. Exiting now'
shows ''

echo 'Saving'
afresh
answer 0 '' create -q "$file"
boots dxa
answer 1 'Failed to open temp file' save "$id" "$dir/none/saved"
answer 1 "Can't open restore file" restore "$dir/none.saved"
answer 0 '' save -c "$id" /dev/null
shows dxa
answer 0 '' save "$id" "$dir/saved"
shows ''
answer 0 '' restore -p "$dir/saved"
shows dxa:paused
answer 0 '' unpause dxa
id=$(xl domid dxa)

echo 'A migration'
answer 1 'truncated reading banner' migrate -s '' "$id" false
shows dxa
answer 0 'Migration successful' migrate -s 'ssh -o BatchMode=yes' -p "$id" "$peer"
shows ''
on=$ON_PEER
shows dxa:paused
answer 0 '' unpause dxa

echo 'A reboot then brings back the name of the arrival'
answer 0 '' rename dxa dxc
answer 0 '' reboot dxc
judge 'it keeps its new name' soon are dxa
answer 0 '' destroy dxa
shows ''

echo "$wrong of $answers answers are wrong"
[ $wrong = 0 ]
