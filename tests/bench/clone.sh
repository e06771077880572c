#!/bin/bash
# A thin clone of a 256 MiB volume full of data, beside `ssh lvcreate -s`.
# Both are whole commands in the lab (tests/lab, which must be up).
# shellcheck source=tests/bench/lab.sh
. "$(dirname "$0")/lab.sh"
trap '$lab ssh alpha "vgremove -qq -y bench; losetup -d /dev/loop5; lvremove -qq -y vgs/bench-pv"; rm -rf "$work"' EXIT

conf agent >"$work/conf"
push_agents
$lab ssh alpha 'set -e; lvcreate -qq -y -L 1G -n bench-pv vgs; losetup /dev/loop5 /dev/vgs/bench-pv
    vgcreate -qq -y bench /dev/loop5
    lvcreate -qq -y -T -L 384M bench/pool -V 256M -n thin
    yes | dd of=/dev/bench/thin bs=1M count=256 iflag=fullblock conv=fsync status=none'
for n in 1 2 3; do
	timed peer $lab exec ssh -F tests/lab/run/ssh_config alpha lvcreate -s -kn -n peer$n bench/thin
	timed thin xd volume clone thin clone$n
done
beside 'thin clone' thin 'ssh lvcreate -s' peer
steps 1
