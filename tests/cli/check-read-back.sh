#!/bin/bash
# copy.pl, the one writer of raw disks on a host: what it writes, frees and reads back.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
name=copy.pl mib=1048576 disk=$tmp/disk
mkdir "$tmp/bin"
PATH=$tmp/bin:$PATH

mock() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/fd/0 "$tmp/bin/$1"; } # TOOL SCRIPT
same() { cmp -s "$1" "$2" || unsafe "$1 differs from $2"; }
kib() { du -k "$1" | cut -f 1; }

host() { # 0|1 OPERATION...
	local code=0
	sh -c "$(cat backends/observe/sharemounts.sh backends/pool/host{_{data,drbd,file},}.sh)" \
	    host "${@:2}" "$(<backends/pool/copy.pl)" >"$tmp/out" 2>"$tmp/err" || code=1
	[ $code -ge "$1" ] || unsafe 'it succeeded'
	[ $code = "$1" ] || fail 'it failed'
}
write() { : >"$disk" && host "$1" write "$disk" <"$tmp/input"; } # 0|1
range() { # OFFSET LENGTH
	echo "$1 $2"
	yes "$1" | head -c "$2" | tee -a "$tmp/data" | tee "$tmp/range"
	dd if="$tmp/range" of="$tmp/wanted" bs=1M seek="$1" oflag=seek_bytes conv=notrunc status=none
}

{
	range 5 10
	range $mib $((16 * mib))
	range $((17 * mib)) 7
	range $((18 * mib)) 4096
	echo end
} >"$tmp/input"
write 0
says out "^$(cksum <"$tmp/data")\$"
same "$disk" "$tmp/wanted"

for byte in 6 $((18 * mib)); do
	round="the cache hides a changed byte at $byte, until it is dropped"
	mock dd "[ \$(stat -c %s $disk) -le $byte ] || printf x | /bin/dd of=$disk bs=1 seek=$byte conv=notrunc status=none"
	write 1
	says err 'differs from what was written'
done
round='the cache cannot be dropped'
mock dd false
write 1
rm "$tmp/bin/dd"

round='the input lacks its end'
truncate -s -4 "$tmp/input"
write 1
says err 'cut short'
round='the input is cut within a range'
truncate -s -100 "$tmp/input"
write 1
says err 'cut short'

round='a copy within the host'
truncate -s 2M "$tmp/source" "$tmp/new"
yes | dd of="$tmp/source" bs=64K seek=17 count=1 iflag=fullblock conv=notrunc status=none
host 0 copy "$tmp/source" "$tmp/new" $((2 * mib))
says out "^$(cksum <"$tmp/source")\$"
same "$tmp/new" "$tmp/source"
[ "$(kib "$tmp/new")" -lt 256 ] || fail 'it wrote zeros'
round='its new volume has old data'
echo old | dd of="$tmp/new" conv=notrunc status=none
host 1 copy "$tmp/source" "$tmp/new" $((2 * mib))

send() { # LETTER: the whole source goes to a copy that is full of old data
	yes old | head -c 2M >"$disk"
	printf '%s\n' "d 0 $((2 * mib)) $tmp/source" "$1 0 $mib" "$1 $mib $mib" 's 0 0' |
	    perl backends/pool/copy.pl send A=1 perl backends/pool/copy.pl receive A=1 "$disk" >"$tmp/out" 2>"$tmp/err" ||
	    fail 'it failed'
	same "$disk" "$tmp/source"
}
round='zeros are written'
send w
[ "$(kib "$disk")" -ge 2048 ] || unsafe 'the copy has holes'
round='zeros are freed'
send f
[ "$(kib "$disk")" -lt 256 ] || fail 'the copy has no holes'
for result in true false; do
	round="a discard leaves data, and returns $result"
	mock fallocate $result
	send f
done

rm "$tmp/bin/fallocate"

# REGEX SECTOR-SIZE [PERL]: the receiver gets 512 bytes for a disk of 1 MiB, and fails. The
# Perl takes the place of a part of its host.
refuses() {
	: >"$disk"
	perl -e 'print pack "(a Q> Q> L>)2 A512 a Q> Q> L>", "d", 0, 1 << 20, shift, "w", 0, 512, 0, "data", "s"' "$2" >"$tmp/input"
	! perl -MIO::Handle -e "BEGIN { ${3:-} } do './backends/pool/copy.pl'; die \$@ if \$@" receive A=1 "$disk" \
	    <"$tmp/input" >"$tmp/out" 2>"$tmp/err" || unsafe 'it succeeded'
	says err "$1"
	lacks out s
}
round='the receiver refuses'
refuses 'the guest expects 4096' 4096
[ ! -s "$disk" ] || unsafe 'it has written'
refuses 'grown beyond its copy' 512 '*CORE::GLOBAL::truncate = sub { 1 }'
[ ! -s "$disk" ] || unsafe 'it has written'
for failing in 1 2; do refuses 'cannot flush' 512 "*IO::Handle::sync = sub { ++\$n != $failing }"; done
mock dd "printf x | /bin/dd of=$disk conv=notrunc status=none"
refuses 'differs from what was written' 512
rm "$tmp/bin/dd"

round='the source is shorter than its ranges'
! printf '%s\n' "d 0 0 $tmp/source" "w $((2 * mib - 1)) 2" | perl backends/pool/copy.pl send A=1 >/dev/null 2>"$tmp/err" ||
    unsafe 'it succeeded'
says err '^xendeck-unreadable$'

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
