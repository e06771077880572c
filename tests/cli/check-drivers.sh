#!/bin/bash
# One contract for all pool drivers: the script that hostcall.c sends to a host, run
# against the mocks in tests/fixtures/storage. The lab checks the real tools. The drivers
# write under /dev, /etc and /run and read /sys, so the check has its own of each.
# shellcheck source=tests/lib/need.sh
. "$(dirname "$0")/../lib/need.sh"
isolate "$0" "$@"
XENDECK_BUILD=. # no program is needed
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

set -e
mount -t tmpfs none /run
mkdir /run/{dev,etc,sys}
for node in null zero urandom; do
	: >/run/dev/$node
	mount --bind /dev/$node /run/dev/$node
done
ln -s /proc/self/fd /run/dev/fd
cp -RP /etc/{alternatives,ld.so.cache,passwd,group} /run/etc
for top in dev etc sys; do mount --rbind /run/$top /$top; done
mkdir -p /dev/{vg,zvol/tank,drbd/by-res,disk/by-path} /etc/{drbd.d,tgt/conf.d} /sys/{block,dev/block}

export FAKE=$tmp/host THIN_GROUP=vg LOCKS_DIR=/run/locks UPDATE_ROOT=$tmp
mkdir -p "$FAKE"/{dm,tank} "$tmp"/{bin,broken} /run/images
echo vg-pool >"$FAKE/dm/name"
mock() { for tool in "${@:2}"; do ln -s "$PWD/tests/fixtures/storage/$1" "$tmp/bin/$tool"; done; }
mock lvm vgs lvs lvcreate lvremove lvrename lvresize lvchange lvconvert blkdiscard
mock thin dmsetup thin_delta thin_dump
mock zfs zfs zpool zstream
mock drbd drbdadm drbdsetup modprobe udevadm
mock tgt tgtadm tgt-admin
mock host xenstore-ls xl ip
PATH=$tmp/bin:$PATH
# In the order of start_drivers in hostcall.c.
script=$(cat core/commands/connect.sh backends/observe/sharemounts.sh backends/pool/host{_{crypt,drbd,iscsi,lvm,lvm_changes,lvm_stamp,file,zfs,data,move,record,update,lock},}.sh)
set +e

t=$'\t' small=4096 large=8192 # KiB

run() { name=$* && sh -c "$script" xendeck-host "$@" >"$tmp/out" 2>"$tmp/err"; }
ok() { run "$@" || fail "exit code $?"; }
refused() { # REGEX OPERATION...
	! run "${@:2}" || fail 'it succeeded'
	says err "$1"
}
answers() { [ "$(<"$tmp/out")" = "$1" ] || fail "the answer is not: $1"; }
is_absent() { ok look "$1" "$format" && answers absent; }
is_present() { # PATH KIB [IDENTITY]: sets identity
	ok look "$1" "$format"
	says out "^present$t$(($2 * 1024))$t${3:-[^$t]+}${t}[^$t]*${t}ok$t"
	identity=$(cut -f 3 "$tmp/out")
}
listing() { ok list <<<"$pool" && says out '^listed$'; }

# As drbd.c does it: each resource has its own minor, and drbd_finish follows a change.
minor=100
finish() { [ "$driver" != drbd ] || ok drbd_finish "$@"; }
create_words() {
	words=("$1" "$small" "$option" "$format")
	[ "$driver" != drbd ] || words=("$1" "$small" - $((minor++)) plain "$(uname -n)" 192.0.2.1 vg peer 192.0.2.2 other)
}
create() { create_words "$1" && ok create "${words[@]}" <<<5ec2e7 && finish "$1" create; }

scribble() { dd if=/dev/urandom of="$1" bs=64K seek="$2" count=1 conv=notrunc,nocreat status=none; } # PATH BLOCK
keep() { cp "$1" /run/kept; }
is_kept() { cmp -s -n "$(stat -c %s /run/kept)" /run/kept "$1" || fail "$1 has other data"; }
is_zero() { # PATH FROM-KIB
	[ "$format" != raw ] || cmp -s -i "$2K:0" -n $((small * 1024)) "$1" /dev/zero || fail "$1 has old data"
}

creates() {
	is_absent "$disk"
	create "$disk"
	ok clear "$disk"
	is_zero "$disk" 0
	is_present "$disk" $small
	id=$identity
	listing
	says out "^pool$t$listed_pool${t}[1-9][0-9]*${t}[1-9]"
	case $driver in
	qcow2) says out "^image$t$disk$t$small\$" && says out "^volume$t$disk$t" ;;
	iscsi) says out "^volume$t/dev/iscsi/192.0.2.9/db-root$t$small$t" && lacks out xdlun ;;
	*) says out "^volume$t$disk$t$small$t" && lacks out xdrbd ;;
	esac
	[ "$driver" != drbd ] || grep -q 'cram-hmac-alg sha256; shared-secret "5ec2e7"' /etc/drbd.d/xendeck-db-root.res ||
	    fail 'the resource has no secret'
	scribble "$disk" 16
	keep "$disk"
	create_words "$disk"
	refused 'exists already' create "${words[@]}"
	is_kept "$disk"
}

# Nobody reads its standard error, as after a lost connection.
unheard() {
	name="$* without a listener"
	exec 5> >(:)
	wait $!
	sh -c "$script" xendeck-host "$@" >"$tmp/out" 2>&5 || fail "exit code $?"
	exec 5>&-
}

grows() {
	unheard grow "$disk" $large "$format"
	finish "$disk" grow
	is_present "$disk" $large "$id"
	[ "$format" != raw ] || is_kept "$disk"
	is_zero "$disk" $small
}

renames() {
	create "$other"
	refused 'exists already' rename "$disk" "$other"
	is_present "$other" $small
	[ "$identity" != "$id" ] || fail 'two volumes have one identity'
	ok remove "$other"
	ok rename "$disk" "$other"
	finish "$other" rename
	is_absent "$disk"
	is_present "$other" $large "$id"
	ok rename "$disk" "$other" # a repeat after a lost connection
	ok rename "$other" "$disk"
	finish "$disk" rename
}

spares_attached() {
	echo "$disk" >"$FAKE/attached"
	refused 'in use by a VM' rename "$disk" "$other"
	refused 'in use by a VM' remove "$disk"
	rm "$FAKE/attached"
	broken xenstore-ls 'cannot read xenstore' remove "$disk"
	is_present "$disk" $large "$id"
}

snapshots() {
	local snapshot=${prefix}snap.one..db-root
	keep "$disk"
	ok snapshot "$disk" "$snapshot" 20
	is_present "$snapshot" $large
	scribble "$disk" 16
	refused 'exists already' snapshot "$disk" "$snapshot" 20
	if [ "$driver" = drbd ]; then # no rollback, and the snapshot is of the LV below
		is_kept "/dev/vg/${snapshot##*/}"
		ok remove "$snapshot"
	else
		ok rollback "$disk" "$snapshot"
		is_kept "$disk"
	fi
	is_absent "$snapshot"
	is_present "$disk" $large
}

broken() { # TOOL REGEX OPERATION...: is refused while that tool fails
	printf '#!/bin/sh\necho "Input/output error" >&2\nexit 5\n' >"$tmp/broken/$1"
	chmod +x "$tmp/broken/$1"
	PATH=$tmp/broken:$PATH refused "${@:2}"
	rm "$tmp/broken/$1"
	lacks out 'absent|present'
}

reports_failures() {
	broken "$query" Input/output look "$disk" "$format"
	broken "$query" Input/output look "$other" "$format"
	broken "$query" Input/output remove "$disk"
	[ "$format" = raw ] || broken qemu-img Input/output look "$disk" "$format"
}

removes() {
	ok remove "$disk"
	is_absent "$disk"
	ok remove "$disk"
	listing
	lacks out '^volume'
	left=$(find /dev/{vg,zvol/tank,drbd/by-res} /etc/{drbd.d,tgt/conf.d} /sys/block /run/images "$FAKE/tank" -mindepth 1)
	[ -z "$left" ] || fail "left behind: $left"
}

changes_are() { # PATH BASE RANGES
	ok changes "$1" "$2"
	sed -i "/^free $((large * 1024)) /d" "$tmp/out" # beyond the end
	answers "$((large * 1024))"$'\n'"$3"$'\nend'
}

marks() {
	local old=${prefix}xdrep.1..db-root new=${prefix}xdrep.2..db-root
	ok track "$disk" "$old" 20 && answers marked
	scribble "$disk" 2 && scribble "$disk" 3 && scribble "$disk" 40
	changes_are "$disk" "$old" $'131072 131072\n2621440 65536'
	ok track "$disk" "$new" 20 && answers marked
	scribble "$disk" 50
	changes_are "$new" "$old" $'131072 131072\n2621440 65536'
	changes_are "$old" '' '1048576 65536'
	ok names "$disk"
	for volume in "$disk" "$old" "$new"; do says out "(^| )${volume##*/} $((large * 1024)) "; done
	ok remove_alone "$old" another-identity && says out ^present
	is_present "$old" $large
	ok remove_alone "$old" "$identity" && answers absent
	ok remove_alone "$new" && answers absent
	ok remove_alone "$new" && answers absent
}

# TOOL FIRST-WORD OPERATION...: that command hangs until the guest is unpaused.
expires() {
	printf '#!/bin/sh\n[ "$1" != %s ] || until grep -q unpause %s; do sleep 0.05; done\nexec %s "$@"\n' \
	    "$2" "$FAKE/calls" "$tmp/bin/$1" | install /dev/fd/0 "$tmp/broken/$1"
	: >"$FAKE/calls"
	PATH=$tmp/broken:$PATH "${@:3}"
	rm "$tmp/broken/$1"
	answers expired
	[ "$(tail -n 1 "$FAKE/calls")" = 'xl unpause 3' ] || fail 'the guest stays paused'
}

pauses() {
	local mark=${prefix}xdrep.1..db-root
	: >"$FAKE/calls"
	ok snapshot_all 3 600 20 "$disk" "$mark" && says out '^taken [1-9][0-9]*$'
	[ "$(xargs <"$FAKE/calls")" = "xl pause 3 xl unpause 3 lvchange -qq -y -ay $mark" ] || fail "$(<"$FAKE/calls")"
	ok remove "$mark"
	: >"$FAKE/calls"
	broken lvcreate Input/output snapshot_all 3 600 20 "$disk" "$mark"
	says host/calls unpause
	# The guest has rebooted, so its domain is gone.
	printf '#!/bin/sh\necho "libxl: error: libxl_domain.c:598:libxl_domain_pause: Domain 3:Pausing domain: No such process" >&2\n' |
	    install /dev/fd/0 "$tmp/broken/xl"
	PATH=$tmp/broken:$PATH refused 'cannot pause' snapshot_all 3 600 20 "$disk" "$mark"
	rm "$tmp/broken/xl"
	expires xl pause ok snapshot_all 3 0.2 20 "$disk" "$mark"
	expires lvcreate --config unheard snapshot_all 3 0.5 20 "$disk" "$mark"
	ok remove "${prefix}inactive.${mark##*/}"

	ok hold_paused 3 600 <<<'' && in_order '^paused$' '^taken '
	: >"$FAKE/calls"
	! run hold_paused 3 600 </dev/null || fail 'a lost connection counts as success'
	says host/calls unpause
}

# The volume is dm-7, with the files that Linux 6.12 has for it.
sysfs=/sys/block/dm-7
counted() { printf '%8s' 91 0 4160 12 "$1" 0 "$2" 40 0 64 52 "$3" 0 "$4" 0 0 0 $'\n' >$sysfs/stat; } # WRITES SECTORS DISCARDS SECTORS
plug() { # PATH
	rm -rf $sysfs "$tmp"/bin/{dmsetup,gnudd}
	mock thin dmsetup
	mkdir -p $sysfs/{queue,slaves}
	ln -f "$1" /dev/dm-7
	ln -s ../../dm-2 $sysfs/slaves
	echo 31 >$sysfs/diskseq
	echo 1 >$sysfs/queue/iostats
	echo '       0        0' >$sysfs/inflight
	counted 5 640 0 0
}
# shellcheck disable=SC2317 # the rows call these
{
	relink() { ln -s ../../dm-2 /sys/link && mv -T /sys/link $sysfs/slaves/dm-2; }
	script_as() { rm -f "$tmp/bin/$1" && printf '#!/bin/sh\n%s\n' "$2" | install /dev/fd/0 "$tmp/bin/$1"; } # TOOL TEXT
	retable() { mkdir -p "$tmp/plain" && mv "$tmp/bin/dmsetup" "$tmp/plain" && script_as dmsetup "$tmp/plain/dmsetup \"\$@\" | sed '/^0 .* thin /$1'"; }
	no_iostats() { echo 0 >$sysfs/queue/iostats && script_as gnudd "${1:-}"; }
}

# Each row writes behind the kernel's back, which only a walk finds. So the answer shows
# whether the stamp was believed. Columns: that, and what happens before and after the mark.
stamps() {
	local copy=${prefix}replica.db..two n=0 believed before after mark
	create "$copy"
	while IFS=% read -r believed before after; do
		round="a stamp, with $before and then $after" mark=${prefix}xdrep.$((++n)).a..two
		plug "$copy"
		eval "$before"
		ok track "$copy" "$mark" 20
		scribble "$copy" 1
		eval "$after"
		ok unchanged "$copy" "$mark"
		if [ "$believed" = yes ]; then answers "$mark"; else [ "$(<"$tmp/out")" = - ] || unsafe 'a write is missed'; fi
		ok remove_marks "$mark" && answers absent
	done <<-'END'
		yes%%
		no%%counted 6 648 0 0
		no%%counted 5 640 1 128
		no%%echo '       0        1' >$sysfs/inflight
		no%echo '       0        1' >$sysfs/inflight%echo '       0        0' >$sysfs/inflight
		no%%echo 32 >$sysfs/diskseq
		no%rm $sysfs/diskseq%
		no%: >$sysfs/stat%
		no%%relink
		no%%retable 's/$/0/'
		no%retable 's/$/ 253:9/'%
		no%%rm /run/locks/stamp.*
		no%%ok track "$copy" "${prefix}xdrep.99.a..two" 20; ok remove_marks "${prefix}xdrep.99.a..two"
		no%%no_iostats
		no%no_iostats%
		yes%no_iostats "sed -i s/91/92/ $sysfs/stat"%
	END

	round='the marks of an idle disk'
	plug "$disk"
	for n in 1 2 3 4; do
		scribble "$disk" $n
		ok snapshot_all 0 run 20 "$disk" "${prefix}xdrep.$n.b..db-root"
	done
	changes_are "$prefix"xdrep.{4,2}.b..db-root "$((3 << 16)) $((2 << 16))"
	ok changes "$prefix"xdrep.{4,3}.b..db-root && answers "$((large * 1024))"$'\nend'
	counted 6 648 0 0
	changes_are "$prefix"xdrep.{4,3}.b..db-root "$((4 << 16)) 65536"
	listing
	says out "^update${t}walk$t$disk${t}[0-9]+\$"
	ok remove_marks "$prefix"xdrep.{1,2,3,4}.b..db-root && answers absent
	is_absent "${prefix}xdrep.1.b..db-root"
	ok remove_marks "$prefix"xdrep.{1,2}.b..db-root && answers absent
	ok remove "$copy"
	rm -r /dev/dm-7 $sysfs
}

zfs_traits() {
	ok create "$other" $small 16384 raw
	listing
	says out "^volume$t$other$t.*${t}0${t}16384$t${t}[0-9]+\$"
	echo $((5 << 20)) >"$FAKE/tank/db-swap/refreservation"
	echo $((2 << 20)) >"$FAKE/tank/db-swap/usedbyrefreservation"
	echo aes-256-gcm >"$FAKE/tank/db-swap/encryption"
	listing
	says out "^volume$t$other$t.*${t}3072${t}16384${t}encrypted reserved${t}[0-9]+\$"
}

zfs_together() {
	local one=${prefix}xdtmp.1..db-root two=${prefix}xdtmp.1..db-swap
	: >"$FAKE/calls"
	ok snapshot_all 3 600 20 "$disk" "$one" "$other" "$two"
	[ "$(grep -E '^(zfs snapshot|xl) ' "$FAKE/calls")" = "zfs snapshot tank/db-root@${one##*/} tank/db-swap@${two##*/}" ] ||
	    fail "not one snapshot without a pause: $(<"$FAKE/calls")"
	is_present "$one" $large
	is_present "$two" $small
	for volume in "$one" "$two" "$other"; do ok remove "$volume"; done
}

zfs_hold() {
	local mark=${prefix}xdrep.3..db-root
	ok track "$disk" "$mark" 20
	zfs snapshot "tank/${mark##*/}@auto" && zfs hold 'a tag' "tank/${mark##*/}@auto" || fail 'no hold'
	ok remove_alone "$mark" && answers absent
}

zfs_unchanged() {
	local copy=${prefix}replica.db..two mark=${prefix}xdrep.4.a..two
	create "$copy"
	ok track "$copy" "$mark" 20 && answers marked
	ok unchanged "$copy" "$mark" && answers "$mark"
	ok unchanged "$copy" "${mark/4/5}" && answers -
	zfs hold 'a tag' "${copy#/dev/zvol/}@${mark##*/}" || fail 'no hold'
	ok remove_alone "$mark" && answers absent
	zfs release 'a tag' "${copy#/dev/zvol/}@${mark##*/}" || fail 'no release'
	ok track "$copy" "$mark" 20
	keep "$copy"
	scribble "$copy" 1
	ok unchanged "$copy" "$mark" && answers -
	ok cow "$mark" "$other" # as a restore test does
	is_kept "$other"
	for volume in "$other" "$mark" "$copy"; do ok remove_alone "$volume" && answers absent; done
	: >"$copy" # udev is late
	is_absent "$copy"
	rm "$copy"
}

# A tool such as sanoid snapshots every dataset, and so the operator's snapshots too.
zfs_foreign() {
	local snapshot=${prefix}snap.two..db-root
	ok snapshot "$disk" "$snapshot" 20
	zfs snapshot "tank/${snapshot##*/}@auto" || fail 'no snapshot'
	ok rollback "$disk" "$snapshot"
	is_absent "$snapshot"
}

# A purge destroys such snapshots only if its plan has named them all.
zfs_named() {
	local old=${prefix}replaced.1..db-root
	local dataset=tank/${old##*/}
	keeps_both() { [ -d "$FAKE/$dataset@a" ] && [ -d "$FAKE/$dataset@b c" ] || unsafe 'a snapshot is gone'; }
	create "$old"
	is_present "$old" $small
	zfs snapshot "$dataset@a" "$dataset@b c" tank/db-root@{x,y} || fail 'no snapshot'
	listing
	says out "^depends$t$old@b c$t$old${t}snapshot\$"
	[ "$(grep -c "${t}snapshot\$" "$tmp/out")" = 3 ] || fail 'it does not list two, and the first of a disk in use'
	zfs destroy tank/db-root@x,y || fail 'they stay'

	refused 'has children' remove_alone "$old"
	refused 'b c is newer than' remove_snapshots "$old" "$identity" <<<"$old@a"
	keeps_both
	printf '%s\n' "$old@a" "$old@b c" >"$tmp/named"
	ok remove_snapshots "$old" 1 <"$tmp/named"
	keeps_both
	echo "$old" >"$FAKE/attached"
	refused 'is in use' remove_snapshots "$old" "$identity" <"$tmp/named"
	rm "$FAKE/attached"
	zfs hold keep "$dataset@a" || fail 'no hold'
	refused 'zfs release' remove_snapshots "$old" "$identity" <"$tmp/named"
	keeps_both
	zfs release keep "$dataset@a" || fail 'the hold stays'
	ok remove_snapshots "$old" "$identity" <"$tmp/named"
	ok remove_alone "$old" && answers absent
}

# A guest is not paused while the pool of its second disk is busy.
zfs_beside_lvm() {
	local pairs=(/dev/vg/{,xdtmp.1..}boot "$disk" "${prefix}xdtmp.1..db-root")
	ok create /dev/vg/boot $small pool raw
	: >"$FAKE/calls"
	name='snapshot_all in a busy pool'
	! flock -o $LOCKS_DIR/pool.tank timeout -s KILL 60 sh -c "$script" xendeck-host snapshot_all 3 600 20 "${pairs[@]}" \
	    2>"$tmp/err" || fail 'it succeeded'
	says err '^xendeck-busy: /dev/zvol/tank$'
	lacks host/calls '^xl'
	is_absent "${pairs[1]}"
	ok snapshot_all 3 600 20 "${pairs[@]}"
	says host/calls '^xl unpause'
	for volume in "${pairs[1]}" "${pairs[3]}"; do ok remove "$volume"; done
	ok snapshot_all 3 600 20 "${pairs[@]:2}" "${pairs[@]::2}" # ZFS first
	is_present "${pairs[1]}" $small
	for volume in "${pairs[1]}" "${pairs[3]}" /dev/vg/boot; do ok remove "$volume"; done
}

drbd_pair() {
	drbdadm down db-root
	ok adopt "$disk"
	[ "$(drbdadm role db-root)" = Secondary/Secondary ] || fail 'grow left it Primary'
	: >"$FAKE/alone"
	refused 'does not connect to its peer' drbd_finish "$disk" rename
	refused disconnected snapshot "$disk" "${prefix}xdtmp.1..db-root" 20
	rm "$FAKE/alone"
}

# Each of these operations can be repeated.
drbd_over_volume() {
	local path=${prefix}web lv=/dev/vg/web file=/etc/drbd.d/xendeck-web.res
	local layout=(200 fenced peer 192.0.2.2 other "$(uname -n)" 192.0.2.1 vg)
	ok create $lv $small pool
	scribble $lv 3
	keep $lv
	refused 'secret .* did not arrive' drbd_draft "$path" $small "${layout[@]}"
	ok drbd_draft "$path" $small "${layout[@]}" <<<5ec2e7
	is_absent "$path"
	refused 'has the minor 200' drbd_draft "$other" $small "${layout[@]}" <<<5ec2e7
	echo $lv >"$FAKE/attached"
	refused 'in use' drbd_cover "$path" $lv
	rm "$FAKE/attached"
	for _ in 1 2; do ok drbd_cover "$path" $lv && ok drbd_finish "$path" create && ok drbd_discard "$path"; done
	[ "$(grep -c 'create-md.* web$\|new-current-uuid /dev/drbd200 ' "$FAKE/calls")" = 2 ] || fail 'it began again'
	[ "$(stat -c %a $file)" = 600 ] && grep -q '"5ec2e7"' $file || fail 'the secret is not kept private'
	is_kept "$path"
	is_absent $lv
	listing
	says out "^mirror$t$path$t$small$t.*${t}vg/pool$t/dev/vg/xdrbd.200\$"
	lacks out "^volume$t.*(web|xdrbd)"
	: >"$FAKE/alone"
	ok read "$path" && says err "xendeck-read: ok" && is_kept "$tmp/out"
	for _ in 1 2; do ok drbd_uncover "$path" $lv; done
	rm "$FAKE/alone"
	is_kept $lv

	ok rename $lv /dev/vg/xdrbd.200 # as on a reinstalled host
	for _ in 1 2; do ok drbd_create "$path" $small pool "${layout[@]}" <<<5ec2e7; done
	is_kept /dev/vg/deleted.drbd200-lost..web
	ok remove /dev/vg/deleted.drbd200-lost..web
	ok drbd_uncover "$path"
}

iscsi_target() {
	local iqn=iqn.2026-12.invalid.xendeck:db file=/etc/tgt/conf.d/xendeck-db.conf text
	ok iscsi_describe none vg 192.0.2.1 && answers ''
	ok iscsi_describe db vg '192.0.2.1 192.0.2.2'
	in_order "^<target $iqn>" "<backing-store $disk>" ' lun 1$' 'scsi_id [0-9a-f]{16}$' 'bsoflags direct' \
	    'initiator-address 192.0.2.1$' 'initiator-address 192.0.2.2$' '^</target>'
	text=$(<"$tmp/out")
	ok iscsi_store db "$text" standby
	[ "$(<$file)" = "$text" ] && [ ! -e "$FAKE/target" ] || fail 'not just stored'
	ok iscsi_store db "$text" active
	says host/target "^$iqn\$"

	echo iqn.alpha >"$FAKE/session.1"
	echo iqn.beta >"$FAKE/session.2"
	refused 'still active' iscsi_withdraw db iqn.alpha
	says host/session.2 iqn.beta
	broken tgtadm Input/output iscsi_withdraw db iqn.beta
	ok iscsi_withdraw db 'iqn.alpha iqn.beta'
	[ ! -e "$FAKE/target" ] || fail 'the target is still there'
	ok iscsi_withdraw db ''
	ok iscsi_store db '' active

	ln -s "$disk" "/dev/disk/by-path/ip-192.0.2.9:3260-iscsi-$iqn-lun-1"
	ok iscsi_idle db
	echo /dev/disk/by-path/* >"$FAKE/attached"
	refused 'is in use' iscsi_idle db
	rm "$FAKE/attached"
	pool=iscsi:192.0.2.90/vg listing # another server has that portal
	lacks out iscsi
}

# DRIVER PREFIX FORMAT CREATE-OPTION POOL QUERY-TOOL [STEP...]. It stops at the first
# step that fails, as the later ones and the next driver build on what it leaves.
contract() {
	driver=$1 prefix=$2 format=$3 option=$4 pool=$5 query=$6
	listed_pool=${pool/:/$t} disk=${prefix}db-root other=${prefix}db-swap
	[ "$format" = raw ] || disk+=.$format other+=.$format
	for step in creates grows renames spares_attached snapshots reports_failures "${@:7}" removes; do
		round="$driver $step"
		$step
		[ ! -e "$FAKE/unknown" ] || fail "a mock does not know: $(<"$FAKE/unknown")"
	done
}

contract thick /dev/vg/          raw   -    lvm:vg             lvs
contract thin  /dev/vg/          raw   pool thin:vg/pool       lvs     marks pauses stamps
contract dir   /run/images/      raw   -    dir:/run/images    stat
contract qcow2 /run/images/      qcow2 -    qcow2:/run/images  stat
contract zfs   /dev/zvol/tank/   raw   -    zfs:tank           zfs     marks zfs_traits zfs_together zfs_hold zfs_unchanged zfs_foreign zfs_named zfs_beside_lvm
contract drbd  /dev/drbd/by-res/ raw   -    drbd:vg            drbdadm drbd_pair drbd_over_volume
contract iscsi /dev/vg/xdlun.    raw   -    iscsi:192.0.2.9/vg lvs     iscsi_target
