#!/bin/bash
# A failed job prints its error once, then the state and the way on.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

create() { deck "$1" c create web --image "$tmp/disk.img" --setup none --type hvm --pool raw -r 128M --keep-identity --yes "${@:2}"; }
once() { [ "$(grep -c -- "$1" "$tmp/err")" = 1 ] || fail "not once: $1"; }
ln -s /bin/true "$tmp/alpha/bin/ovs-vsctl" # it has the bridge
seq 200000 >"$tmp/disk.img"
truncate -s 2M "$tmp/disk.img"

printf '#!/bin/sh\necho the disk is broken >&2; exit 1\n' | install /dev/fd/0 "$tmp/alpha/bin/truncate"
create 1
once 'disk is broken'
lacks err 'not started'
says err '^xendeck: create web.*web was not created; temporary data is removed$'
says err '^Next: .*run the command again'
create 1 --verbose
says err 'start web.*not started because'
rm "$tmp/alpha/bin/truncate"

echo 'the hypervisor refuses' >"$tmp/alpha/fail.create"
create 1
once 'hypervisor refuses'
says err 'web is down'
says err '^Next: .*xendeck start web$'
rm "$tmp/alpha/fail.create"
deck 0 c start web
