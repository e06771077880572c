#!/bin/bash
# A store's server is full to the last block. A restore, a compaction and the way back to a
# dated copy still work.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh

kib() { du -sk "$@" | cut -f 1; }
fill_up() {
	mount -o remount,size=$(($(kib /run/vault) + 64))k /run/vault
	cat /dev/zero >>"$vault/log" 2>/dev/null || :
}
holds() { # STATE
	rm -f "$tmp/disk"
	new_machine deck 0 c backup extract db --disk xvda --to "$tmp/disk" --yes
	same "$tmp/disk" "$tmp/was/$1/root"
}
full_day() { # DAY
	fill_up
	! on_day "$1" "$cron" || fail 'cron sends no mail'
	says err 'is full'
	lacks err cannot
}

follow_recipe ''
mkdir /run/vault
mount -t tmpfs -o size=2G none /run/vault
rmdir "$vault"
ln -s /run/vault "$vault"
scribble /dev/alpha/root 0 512
keep_state alpha first
deck 0 c backup create db
first=$(backup_id)
run_cron 1
scribble /dev/alpha/root 0 512
keep_state alpha second
deck 0 c backup create db
deck 0 c backup delete db --backup "$first" --yes

round='a restore needs no space there'
fill_up
holds second
deck 1 c backup create db
says err 'read-only or full.*No space left'

round='the compaction has its reserve'
before=$(kib "$vault/c/db")
full_day 2
(($(kib "$vault/c/db") < before - 1024)) || fail 'nothing is compacted'

round='the days of a full disk push no copy out'
printf '#!/bin/sh\n' | install /dev/fd/0 "$tmp/server/borg"
truncate -s 8M "$vault/.copies/.reserve-daily" # the rest would only cost time
for today in {3..17}; do full_day "$today"; done
[ "$(cd "$vault/.copies" && echo *)" = "$(echo 2030-01-{01,{03..17}})" ] || unsafe "the copies are $(ls "$vault/.copies")"

round='going back has a reserve of its own'
rm "$vault/.copies/.reserve-daily"
fill_up
on_day 17 "xendeck-store back $vault 2030-01-01" || fail 'cannot go back'
fill_up
rm -r "$tmp/new"
holds first

exhaustive || exit 0

round='a verification'
new_machine deck 0 c backup verify db

round='read-only'
mount -o remount,ro /run/vault
holds first
new_machine deck 0 c backup verify db

round='a verification finds damage in an older backup there'
mount -o remount,rw,size=2G /run/vault
oldest=$(find "$vault"/c/db*/data -type f -size +1024k | sort -V | head -n 1)
scribble /dev/alpha/root 0 512
new_machine deck 0 c backup create db
printf decay | dd of="$oldest" bs=1K seek=512 conv=notrunc status=none
fill_up
new_machine deck 1 c backup verify db
says err "damaged backups of db: $first\$"
exit $bad
