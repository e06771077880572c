#!/bin/bash
# A host reads a disk back in batches, while it still writes the rest.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
name=data_write mib=1048576

write() { # CODE [FUNCTION]: that takes the place of a tool
	: >"$tmp/disk"
	sh -c "$(cat backends/observe/sharemounts.sh backends/pool/host_{data,drbd,file}.sh)
	    ${2:-}
	    $(<backends/pool/host.sh)" host write "$tmp/disk" <"$tmp/input" >"$tmp/out" 2>"$tmp/err"
	[ $? = "$1" ] || fail "the exit code is not $1"
}

range() { # OFFSET LENGTH
	echo "$1 $2"
	yes "$1" | head -c "$2" | tee -a "$tmp/data"
}

{
	range 5 10
	range $mib $((64 * mib))
	range $((65 * mib)) 7
	range $((66 * mib)) 4096
	echo end
} >"$tmp/input"
sum=$(cksum <"$tmp/data")
write 0
says out "^$sum\$"

round='the disk changes a byte of the first batch'
write 0 "sync() { printf x | dd of=$tmp/disk bs=1 seek=6 conv=notrunc; }"
lacks out "$sum"

round='the cache hides a changed byte, until it is dropped'
write 0 "dd() {
	case \$* in *'nocache count=0'*) printf x | command dd of=$tmp/disk bs=1 seek=6 conv=notrunc ;; esac
	command dd \"\$@\"
}"
lacks out "$sum"

round='only the first flush fails'
write 1 "sync() { ! mkdir $tmp/once 2>/dev/null || die 'Input/output error'; }"
says err 'Input/output error'

round='the input is cut'
truncate -s -100 "$tmp/input"
write 1
says err 'cut short'

round='a cancelled copy still flushes its volume'
host_says_idle() { # PATH: it is open for the first two looks
	: >"$tmp/looks"
	sh -c "$(cat backends/observe/sharemounts.sh backends/pool/host_{data,drbd,file}.sh)
	    dmsetup() { echo >>$tmp/looks; [ \$(wc -l <$tmp/looks) -gt 2 ] || echo 1; }
	    $(<backends/pool/host.sh)" host idle "$1" >"$tmp/out" 2>"$tmp/err"
}
host_says_idle /dev/vg0/xdtmp.1.root || fail 'the clean-up does not wait'
! host_says_idle /dev/vg0/root || fail "it has waited for a user's volume"
says err 'is in use'
