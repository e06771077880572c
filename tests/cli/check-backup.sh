#!/bin/bash
# Backups with the real borg, by both data paths, and how they fail.
export uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/storage.sh
. tests/lib/storage.sh

store() { # SETTINGS
	configure "storage = { backup_store = \"$tmp/store\"; backup_passphrase_file = \"secret\"; $1 };
	    backups = ( { match = \"db\"; every = \"1d\"; keep_last = 1; keep_daily = 0; keep_weekly = 0; keep_monthly = 0; } );"
}
backups() { # COUNT
	deck 0 c backup list db --json
	[ "$(wc -l <"$tmp/out")" = "$1" ] || fail "not $1 backups"
}
copying() { grep -ls xendeck-progress "$tmp"/state/xendeck/journal.db-run-* >"$tmp/run"; }
task_group() { cat "$(<"$tmp/run").pid"; }

echo 'two words' >"$tmp/secret"
guest alpha db
echo "disk = [ 'file:$tmp/raw/db-root.img,xvda,w' ]" >>"$tmp/alpha/etc/db.cfg"
head -c 3M /dev/urandom | tee "$tmp/first" >"$tmp/raw/db-root.img"

store 'backup_on_host = false;'
deck 6 c alarms
says out 'db: its backup is overdue'
deck 0 c backup run
in_order 'is stored' intact pruned
says store/c/db/config '^additional_free_space = 64M$'
deck 0 c backup run
says err 'Nothing to do'
deck 0 c alarms

store 'backup_on_host = true;'
head -c 3M /dev/urandom | tee "$tmp/second" >"$tmp/raw/db-root.img"
deck 0 c backup create 'd*'
[ -d "$tmp/alpha/borg" ] || fail 'borg did not run on the host'
backups 2
mapfile -t ids < <(grep -oE '[0-9]{8}T[0-9]{6}Z' "$tmp/out")

# Only the store is needed.
rm -r "$tmp/state"
deck 0 c backup restore db --as copy
cmp "$tmp/second" "$tmp/raw/copy-root.img" || fail 'the copy differs'
lacks alpha/etc/copy.cfg "db-root|$(grep uuid "$tmp/alpha/etc/db.cfg")"
rm "$tmp"/{raw,alpha/etc}/copy*
deck 0 c backup restore db --backup "${ids[0]}" --yes
cmp "$tmp/first" "$tmp/raw/db-root.img" || fail 'not restored'
cmp "$tmp/second" "$tmp"/raw/deleted.*-replaced.* || unsafe 'the old disk is lost'
deck 0 c purge --all --yes
deck 0 c backup extract db --to "$tmp/image"
cmp "$tmp/second" "$tmp/image" || fail 'the image differs'
deck 0 c backup key db --to "$tmp/exported"
says exported BORG_KEY
deck 0 c backup settings --to "$tmp/old.conf"
says old.conf 'name = "alpha"'
deck 0 c backup keep db "${ids[0]}"
deck 0 c backup prune --yes
says out 'pruned 0 '
deck 0 c backup keep db "${ids[0]}" --release --yes

runs alpha db
deck 4 c backup restore db --yes
says err 'is running'
rm "$tmp"/alpha/doms/*

exhaustive || exit 0

echo wrong >"$tmp/secret"
deck 1 c backup create db
says err passphrase
deck 6 c alarms
says out 'db: could not back up'
echo 'two words' >"$tmp/secret"

# A second job is refused, and the job clears up after kill -9 of its step.
store 'backup_on_host = false; backup_bandwidth = "16K";'
begin -c "$tmp/c.conf" backup restore db --as slow
until_true 60 copying || fail 'no restore'
compgen -G "$tmp/raw/xdtmp.*" >/dev/null || fail 'no scratch volume'
group=$(task_group)
deck 1 c backup create db
says err 'another backup job'
kill -9 -- "-$group"
ends 7
pool_has raw db-root.img

begin -c "$tmp/c.conf" backup create db
until_true 60 copying || fail 'no progress'
kill -INT "$pid"
ends 1
pool_has raw db-root.img

# A host that sends too little, and a store that is full.
store 'backup_on_host = false;'
printf '#!/bin/sh\nexec head -c 1M "$@"\n' >"$tmp/alpha/bin/cat"
chmod +x "$tmp/alpha/bin/cat"
deck 1 c backup create db
says err incomplete
rm "$tmp/alpha/bin/cat"
borg config "$tmp/store/c/db" additional_free_space 900T
deck 1 c backup create db
says err 'free space'
borg config "$tmp/store/c/db" additional_free_space 0
backups 2

# One flipped byte in the newer backup's data.
python3 - "$tmp/store/c/db/data/0" <<'END'
import pathlib, sys
large = [p for p in pathlib.Path(sys.argv[1]).iterdir() if p.stat().st_size > 3 << 20]
path = max(large, key=lambda p: int(p.name))
data = bytearray(path.read_bytes())
data[1 << 20] ^= 1
path.write_bytes(data)
END
deck 1 c backup verify
says err "damaged backups of db: ${ids[1]}$"
deck 1 c backup restore db --backup "${ids[1]}" --yes
cmp "$tmp/first" "$tmp/raw/db-root.img" || fail 'a failed restore has changed the disk'
pool_has raw db-root.img
deck 0 c backup prune --yes
backups 2
exit $bad
