#!/bin/bash
# protect --mirror and its undo. tests/prop/check-mirror-faults.sh interrupts them.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

has_no_records() { ! compgen -G "$tmp/*/copies/*" >/dev/null || fail 'a record is left'; }
runs_on() { [[ $(domains "$1") == 'db '* ]] || fail "db does not run on $1"; }

add_queue() { # DEVICE NAME: of a thin LV on beta
	local device=$tmp/beta/root/sys/block/$1
	mkdir -p "$device"/{dm,queue}
	echo "$2" >"$device/dm/name"
	echo $((16 << 30)) >"$device/queue/discard_max_bytes"
}
discards_gib() { says "beta/root/sys/block/$1/queue/discard_max_bytes" "^$(($2 << 30))\$"; } # DEVICE GIB

round='the demo'
expect 0 --demo=pair protect web1 --mirror --yes
says out 'web1 is mirrored on adler and falke'
expect 0 --demo=pair unprotect mail --mirror --yes
says out 'mail has plain volumes on falke'
expect 0 --demo=pair unprotect mail --dry-run
cat "$tmp/err" >>"$tmp/out"
says out 'mail gets no replica when its mirror ends'

round='refusals'
deck 4 c protect db --mirror --yes
says err 'xendeck ha enable'
trust_devices
enable_ha 0
deck 2 c protect db --mirror --every 5m --yes
says err 'leave out --every'

round='the conversion'
touch "$tmp"/{alpha,beta}/drbd/large
scribble /dev/alpha/root 3 20
scribble /dev/alpha/data 5 2
keep_state alpha first
add_queue xdrbd.100 beta-xdrbd.100
at alpha lvcreate -qq -s -kn -n snap.old..root /dev/alpha/root
deck 0 c protect db --mirror --yes
cat "$tmp/err" >>"$tmp/out"
says out 'every write waits for beta'
runs_on alpha
for disk in root data; do
	drbd_is alpha $disk 'Primary/Secondary UpToDate/UpToDate Connected'
	sides_equal $disk
	same "$(side_of beta $disk)" "$tmp/was/first/$disk"
done
same "$tmp"/{alpha,beta}/etc/db.cfg
has_volumes alpha 'snap.old..root xdrbd.100 xdrbd.100.md xdrbd.101 xdrbd.101.md'
has_volumes beta 'xdrbd.100 xdrbd.100.md xdrbd.101 xdrbd.101.md'
has_no_records

round='a resync can discard, also after a boot'
discards_gib xdrbd.100 1
add_queue dm-1 beta-xdrbd.100
add_queue dm-2 beta-other
boot=$(sed -n 's/\$\$/$/g; s/timeout 120/:/g; s/^ExecStart=-//p' "$tmp"/beta/root/etc/systemd/system/drbd.service.d/*)
at beta "$boot" || fail 'drbd.service fails'
discards_gib dm-1 1
discards_gib dm-2 16

round='the undo on a survivor'
power_off beta
handler_answers alpha 7
guest_writes alpha root 7
cp "$(side_of alpha root)" "$tmp/newest"
deck 0 c unprotect db --mirror --yes
runs_on alpha
has_volumes alpha 'data root snap.old..root'
same /dev/alpha/root "$tmp/newest"

round='guard sets the absent side aside'
power_on beta
handler_answers alpha
start_guard alpha
reaches alpha "job WHERE state = 'done' AND key IN (SELECT job FROM step WHERE arg2 = 'mirror_drop')"
stop_guard alpha
[ ! -e "$tmp/beta/etc/db.cfg" ] || fail 'beta still defines db'
has_volumes beta 'deleted.db-mirror..data deleted.db-mirror..root'
exhaustive || exit 0

round='a closed port costs no restart'
stops=$(count alpha 'begin shutdown')
cut_link
deck 1 c protect db --mirror --yes
cat "$tmp/err" >>"$tmp/out"
says out 'cannot connect to'
[ "$(count alpha 'begin shutdown')" = "$stops" ] || fail 'db was shut down'
! compgen -G '/dev/*/xdrbd.*' >/dev/null || fail 'metadata is left'
mend_link

round='a switch that fails is taken back'
touch "$tmp/beta/fail.drbd-up"
deck 1 c protect db --mirror --yes
rm "$tmp/beta/fail.drbd-up"
[ "$(domains alpha)" = 'db -b----,' ] || fail 'db has not come back'
same /dev/alpha/root "$tmp/newest"

round='the same command again, with that replica'
deck 0 c protect db --mirror --yes
same "$(side_of beta root)" "$tmp/newest"

round='on DRBD, it only puts the hosts right'
rm "$tmp/beta/root/usr/local/sbin/xendeck-fence-peer"
stops=$(count alpha 'begin shutdown')
deck 0 c protect db --mirror --yes
[ -x "$tmp/beta/root/usr/local/sbin/xendeck-fence-peer" ] || fail 'beta lacks the handler'
[ "$(count alpha 'begin shutdown')" = "$stops" ] || fail 'db was shut down'

round='the undo with both hosts'
at beta lvcreate -qq -s -kn -n snap.there..root "$(side_of beta root)"
deck 0 c unprotect db --mirror --yes
runs_on alpha
same /dev/alpha/root "$tmp/newest"
has_no_records
for label in db-mirror db-mirror2; do deck 0 c purge $label --yes; done
has_volumes beta '*'
exit $bad
