#!/bin/bash
# Backups that read only what has changed, with the real borg, and each doubt
# that makes them read everything.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

back_up() { # REGEX
	deck 0 c backup create db
	says out "$1"
	id=$(backup_id)
	keep_state alpha "$id"
	backup_is_whole "$id"
	has_volumes alpha 'data root xdbase..data xdbase..root'
}

# More segments than wait for borg at once.
far=70000
if exhaustive; then truncate -s 300M /dev/alpha/root; else far=2000; fi
scribble /dev/alpha/root 0 1024
scribble /dev/alpha/data 630 10
back_up 'read all of xvda: this machine has no record'
first=$id

rm "$tmp"/alpha/doms/*
scribble /dev/alpha/root $far 1
discard /dev/alpha/root 256 256
back_up 'read the changed 2M of xvda'
deck 0 c backup delete db --backup "$first" --yes
deck 0 c backup restore db --as copy
same /dev/*/copy-xvda /dev/alpha/root
rm /dev/*/copy-* "$tmp"/*/etc/copy.cfg

exhaustive || exit 0

# Without its cache, borg would store zeros for all unchanged segments.
rm -r "$tmp/.cache/borg"
back_up 'read all of xvd[ab]: borg has lost its cache'

: >"$tmp/blind"
scribble /dev/alpha/root 5 1
configure 'backups = ( { match = "db"; compare_every = "1 s"; } );'
deck 1 c backup create db
says err 'differs from the disk'
rm "$tmp/blind"
deck 0 c backup list db --json
[ "$(wc -l <"$tmp/out")" = 2 ] || fail 'the wrong backup counts'
deck 0 c backup create db
in_order 'read all of xvda' 'read all of xvdb: a comparison has found a difference'

rm /dev/alpha/xdbase*data
echo 95 >"$tmp/alpha/used"
deck 0 c backup create db
in_order 'read all of xvdb: alpha lacks the snapshot' 'is stored.*over 90 % full'
has_volumes alpha 'data root'
exit $bad
