#!/bin/bash
# Hourly backups reach back a day, and lose none that the other rules keep.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

prune_to() { # FILE
	deck 0 c backup prune db --yes
	borg list --short -a '*.manifest' "$tmp/store/c/db" | sort >"$tmp/$1"
}

if exhaustive; then
	deck 0 c protect db --backup hourly --dry-run
	says err 'Keep the last 3, 24 hourly, 7 daily'
	deck 0 c protect db --backup hourly --keep-hourly 48 --dry-run
	says err 'Keep the last 3, 48 hourly'
	deck 0 c protect --all --backup 6h --dry-run
	says err 'Keep the last 3, 4 hourly'
	deck 0 c protect db --backup daily --dry-run
	says err 'Keep the last 3, 7 daily'
	configure 'stores = ( { name = "vault"; location = "/vault"; } );'
	deck 0 c protect db --backup hourly --store vault --dry-run
	says err 'in vault. Keep the last 3, 24 hourly'
fi

borg init --make-parent-dirs -e none "$tmp/store/c/db"
for hour in 01T{10,11,12} 02T{18..23} 03T{00..23}; do
	borg create --comment '1 crash' "$tmp/store/c/db::202001${hour}0000Z.manifest" - <<<$'format\t1'
done
cp -a "$tmp/store" "$tmp/whole"
configure 'backups = ( { match = "db"; every = "hourly"; } );'
prune_to day
[ "$(grep -c ^20200103 "$tmp/day")" = 24 ] || fail 'hours of the last day are gone'
lacks day ^20200102T19

rm -r "$tmp"/{store,state,.cache,none}
mv "$tmp/whole" "$tmp/store"
configure 'backups = ( { match = "db"; every = "hourly"; keep_hourly = 0; } );'
prune_to few
[ "$(grep -c ^20200103 "$tmp/few")" = 3 ] || fail 'keep_hourly = 0 keeps hours'
[ -z "$(comm -13 "$tmp"/{day,few})" ] || unsafe 'the hours have cost another backup'
