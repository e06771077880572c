#!/bin/bash
# Single files of a backup in segments, with the real borg and libguestfs, from the
# shell and in the console. tests/guests has the other file systems and the faults.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
need fuse

# This machine's KVM seems to hang. libguestfs itself does not search the PATH.
mkdir "$tmp/kvm"
printf '#!/bin/sh\necho >>%s/kvm/tried\nexec sleep 600\n' "$tmp" >"$tmp/kvm/qemu-system-x86_64"
chmod +x "$tmp"/kvm/*
PATH=$tmp/kvm:$PATH
unset LIBGUESTFS_BACKEND_SETTINGS
XENDECK_CLOCK+=' stretch=1'

# shellcheck disable=SC2317 # the exit trap calls it
at_end() { tm kill-server 2>/dev/null; unserve; }
shows() { tm capture-pane -p | grep -qE -- "$1"; }
press() { # REGEX KEY...: the screen then shows that
	tm send-keys "${@:2}"
	until_true "${patience:-30}" shows "$1" && return
	fail "never shown: $1"$'\n'"$(tm capture-pane -p)"
}

site=$tmp/tree/srv/site
mkdir -p "$site/sub" "$tmp/outside"
head -c 3M /dev/urandom >"$site/large"
echo odd >"$site/"$'tab\there\xff'
echo root >"$site/sub/setuid"
chmod 4750 "$site/sub/setuid"
touch -d '2020-02-03 04:05' "$site/sub/setuid"
ln -s "$tmp/outside" "$site/link"
ln -s ../../../../outside "$site/sub/up"
mke2fs -qF -t ext4 -d "$tmp/tree" /dev/alpha/root >/dev/null
deck 0 c backup create db

deck 2 c backup get db 'C:\Users' --to "$tmp/got"
says err 'separate directories with /'
deck 1 c backup ls nobody
says err 'nobody has no backup'

# libguestfs builds and boots its VM in emulation, beside the other checks.
deck 0 c backup ls db /srv/
says out '^drwxr-xr-x .* site *$'
deck 0 c backup get db /srv/site/large --to "$tmp/single"
says out '^warning: KVM does not work'
says out 'copy /srv/site/large from backup [0-9]{8}T[0-9]{6}Z'
[ "$(wc -l <"$tmp/kvm/tried")" = 1 ] || fail 'KVM was not tried just once'
deck 0 c backup ls db srv/site --json
says out '"size_bytes": 3145728,.*"name": "large"'
says out '"name": "tab\\\\x09here\\\\xff"'
says out "\"name\": \"link\", \"target\": \"$tmp/outside\""

name=console
tm new-session -d -x 80 -y 24 "$build/xendeck -c $tmp/c.conf; sleep 600"
press 'alpha' ''
press 'f Files' ':backup list' Enter
press 'Z /srv$' ':backup ls db /srv' Enter
press 'Z /srv/site$' Enter
press 'Z /srv$' Left
press 'Copy out of a backup' c
press 'Copy /srv/site from backup' "$tmp/got"
press 'y confirms' Enter
patience=500 press 'wrote .*: 5 files' y
tm kill-server

rm "$site/sub/up" "$site/link"
[ "$(readlink "$tmp/got/site/link")" = "$tmp/outside" ] || fail 'the link is not kept'
rm "$tmp/got/site/"{link,sub/up}
diff -r "$site" "$tmp/got/site" || fail 'the files differ'
[ "$(stat -c '%a %y' "$tmp/got/site/sub/setuid" | cut -c 1-20)" = '750 2020-02-03 04:05' ] || fail 'wrong mode or time'
[ -z "$(ls -A "$tmp/outside")" ] || fail 'a link was followed'
until_true 30 [ ! -e "$tmp/got/".xendeck-* ] || fail 'it left its staging directory'
deck 1 c backup get db /srv/site --to "$tmp/got"
says err 'got/site exists already'

round=damage
scribble "$(find "$tmp/store/c/db/data" -type f -size +1M)" 400 1
deck 1 c backup get db /srv/site/large --to "$tmp/damaged"
deck 6 c alarms
says out 'found its backup damaged'

round='a listing finds damage'
rm "$XDG_STATE_HOME"/xendeck/backup-cache/c/db/{files,*.verified}
scribble "$(find "$tmp/store/c/db/data" -type f -size +1M)" 1 1
deck 1 c backup ls db /srv
deck 6 c alarms
says out 'a listing found its backup damaged'
exit $bad
