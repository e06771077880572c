#!/bin/bash
# The everyday jobs by keys alone, at 80x24, from the home screen: on a mock host
# with real files and the real borg.
# tier: all
# shellcheck source=dom0.sh
. "$(dirname "$0")/dom0.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

deck() { "$xendeck" -c "$work/c.conf" "$@"; }
is_done() { [ "$(deck history | grep -cE " done +$1")" = "${2:-1}" ]; }
job_done() { # TITLE [TIMES]
	pause=0.3 until_true is_done "$@" || fail "not done: $1: $(deck history)"
}
defines() { grep -qE "$2" "$work/alpha/etc/$1.cfg" || fail "$1.cfg lacks $2"; }
is_same() { cmp "$1" "$work/raw/$2" || fail "$2 differs from $1"; }

is_found() {
	keys / C-u "$1" Enter
	shows "^> +$1 "
}
act() { # VM ACTION
	pause=0.3 until_true is_found "$1" || fail "$1 is not in the tree"
	keys x
	wait_for "$1: actions"
	keys -l "$2"
	keys Enter
}
field() { # LABEL TEXT, in the rows below the cursor
	local was
	until shows "^>$1"; do
		was=$(screen | grep '^>' | cut -c1-14)
		keys Down
		wait_gone "^$was"
	done
	keys -l "$2"
}
confirm() { # [WORD]
	if [ $# = 0 ]; then
		wait_for 'y confirms'
		keys y
	else
		wait_for "Type .?$1.? to confirm"
		keys "$1" Enter
	fi
}

configure "storage = { backup_store = \"$work/store\"; backup_on_host = false; };
    vms = ( { match = \"*\"; domain_controller = \"no\"; } );"
head -c 1M /dev/urandom >"$work/base.img"
deck template add base "$work/base.img" --type hvm --setup none >/dev/null || fail 'no template'

start 80 24
run "clear; $xendeck -c $work/c.conf"
wait_for 'alpha +live'
wait_for 'A Create'

keys A
wait_for 'Source +base'
field Name shop
field Memory 512
field Pool raw
wait_for '\(\*\) raw +dir, .* free'
keys PageDown Enter
wait_for '^>Cluster'
field 'Do not start' yes
keys Enter
confirm
job_done 'create shop'
defines shop '^memory = 512$'
is_same "$work/base.img" shop-root.img

act shop clone
wait_for '>Name +shop-copy'
field Name twin
keys PageDown Enter
wait_for '^>Gateway'
field 'Do not start' yes
field 'Plain copy' yes
keys Enter
confirm
job_done 'clone shop as twin'
defines twin "$work/raw/twin-root.img"
is_same "$work/base.img" twin-root.img

act twin set
wait_for '>Memory +512M'
keys 1G Enter
confirm
job_done 'change twin'
defines twin '^memory = "?1024'

act twin set
wait_for '>Memory +1G'
field 'Add disk' 2M
keys Enter
confirm
job_done 'change twin' 2
data=twin-xvdb.img
[ "$(stat -c %s "$work/raw/$data")" = 2097152 ] || fail "$data is not 2M"
defines twin "$work/raw/$data"

head -c 2M /dev/urandom | tee "$work/data.img" >"$work/raw/$data"
act twin snapshot
wait_for '>Label +20'
wait_for "Snapshot $data"
keys good Enter
confirm
job_done 'snapshot twin as good'
for disk in twin-root.img "$data"; do
	echo spoilt | dd of="$work/raw/$disk" conv=notrunc status=none
done
act twin rollback
wait_for '\(\*\) good +2 of 2 disks'
keys Enter
confirm twin
job_done 'roll back twin to good'
is_same "$work/base.img" twin-root.img
is_same "$work/data.img" "$data"

act twin 'backup create'
wait_for 'Back up twin'
keys Enter
confirm
job_done 'back up twin'
act twin 'backup restore'
wait_for 'As copy +twin-copy'
field 'As copy' saved
keys Enter
confirm
job_done 'restore saved'
defines saved '^memory = "?1024'
is_same "$work/base.img" saved-root.img
is_same "$work/data.img" saved-xvdb.img

act shop delete
confirm shop
job_done 'delete shop'
[ ! -e "$work/alpha/etc/shop.cfg" ] || fail 'shop is still defined'
is_same "$work/base.img" "$(basename "$work"/raw/deleted.shop-deleted.*..shop-root.img)"

keys H
wait_for '^.twin '
keys / twin Enter T
wait_for 'twin +20[0-9-]{8} [0-9:]{5} +3.0M'
quit_after_jobs q Q
