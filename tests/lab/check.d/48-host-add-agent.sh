# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: host add alone gives a server that runs Xen its agent. Check 64
# begins without Xen.
guests=check-added
cleanup() {
	lab down
	rm -rf "$tmp"
	lab up --fresh alpha beta
}

build=$(cd "$lab_dir/../.." && cd "${B:-build}" && pwd)
tmp=$(mktemp -d)
conf=$tmp/xendeck.conf
use_lab_ssh

on alpha rm -f /usr/local/sbin/xendeck-agent
check "alpha has no agent" on alpha '! command -v xendeck-agent'
check "it is added" ends 0 'Added the host alpha' xd host add root@alpha --yes
check "its metrics come from libxenstat" ends 0 '^stats +libxenstat$' xd info alpha
check "a guest starts there" lab guest alpha check-added --memory 88 --tick 0
check "list has its CPU and memory" eventually 60 \
    says '"name": "check-added", .*"cpu_percent": [0-9.]+, "memory_kb": [1-9][0-9]{4},' xd list --format json
