#!/bin/bash
# Values for new VMs, volumes and backups as people type them, and those that
# cannot be meant.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

try() { # CODE ARGS...
	expect "$1" --demo "${@:2}" --dry-run
}
refused() { # CODE TEXT ARGS...
	try "$1" "${@:3}"
	says err "$2"
}
new=(create -t debian12 --cluster berlin new)

try 0 "${new[@]}" -i 192.0.2.30/24
says err 'without an SSH key'
says err 'without a gateway'
echo 'ssh-ed25519 AAAA' >"$tmp/own.pub"
try 0 "${new[@]}" --verbose -r 2048 -i '192.0.2.30/255.255.255.0' --dns '192.0.2.1, 192.0.2.2' \
    --gateway 192.0.2.1 --ssh-key "$tmp/own.pub"
says out 'address=192.0.2.30/24'
says out 'dns=192.0.2.1,192.0.2.2'
[ "$(cat "$tmp/err")" = 'Nothing starts new at boot until you run:
  xendeck set new --autostart yes && systemctl enable --now xendeck-guard
No backup rule covers new; see xendeck protect.' ] || fail 'a warning'
try 0 "${new[@]}" --verbose -i DHCP
says out "'address=dhcp'"

refused 2 '--memory: 1\.0M of memory is too little' "${new[@]}" -r 1
refused 2 '--vcpus: 500 vCPUs are too many' "${new[@]}" -c 500
refused 2 '--disk: .*20' "${new[@]}" -f 20
refused 2 '--address: 192.0.2.255 is the broadcast address' "${new[@]}" -i 192.0.2.255/24
refused 2 '--on: spatz is not in cluster berlin' "${new[@]}" --on spatz
refused 1 'needs 60G of memory, [0-9.]+G is free' "${new[@]}" -r 60G
refused 1 'too full: [0-9.]+T free, 9T needed' "${new[@]}" -f 9T
refused 1 "the image: cannot read $tmp/missing.qcow2" template add x "$tmp/missing.qcow2"
refused 1 "--ssh-key: cannot read $tmp/missing.pub" "${new[@]}" --ssh-key \~/missing.pub

try 0 create -t debian12 --cluster lab web1 -i 192.0.2.30/24 --gateway 10.0.0.1 --bridge xenbr
says err 'gateway 10.0.0.1 is outside 192.0.2.30/24'
says err 'cluster berlin has a VM called web1 too'
says err 'bridge xenbr; did you mean "xenbr0"'

refused 1 '--template: .*did you mean "debian12"' create -t Debian12 new
refused 1 '--pool: cluster berlin has no pool .vg.; did you mean "vgs"' "${new[@]}" --pool vg
refused 1 'did you mean "vgs"' volume create data 1G --cluster berlin --pool vsg
refused 1 'did you mean "web2-data"' volume resize web2-dta +1G
refused 1 'no volume is called' volume resize web2-data +1G --cluster lab
refused 1 'web9 has no backup; did you mean "web."' backup restore web9

try 0 snapshot web2 now
says err 'cannot migrate or fail over'
says out 'snapshot the disks of web2'
lacks out 'remove the snapshots'
try 0 backup create web4 --cluster berlin
try 1 backup create web4 --cluster lab
exit $bad
