#!/bin/bash
# The store and the catalog that f95c8ac8 made keep working. Never regenerate the
# fixture. store.tar.gz has a backup of old, which was then deleted, and one of db,
# whose disks are in was/.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

tar -C "$tmp" --no-same-owner -xzf tests/fixtures/released/f95c8ac8/store.tar.gz
rm -r /dev/alpha/* "$tmp"/alpha/{etc,doms}/*
deck 0 c backup settings --to "$tmp/old.conf"
says old.conf '^# deleted old$'
deck 0 c backup restore --all --yes
says err 'Skip old'
same "$tmp/was/root" /dev/alpha/db-xvda
same "$tmp/was/data" /dev/alpha/db-xvdb
deck 0 c backup create db
deck 0 c backup verify db
deck 0 c backup settings --to "$tmp/new.conf"
says new.conf '^# repository old$'
says new.conf '^# deleted old$'
says out 'Those of earlier machines follow'
sed -n '/^# --- /,$s/^# //p' "$tmp/new.conf" | tail -n +2 | cmp - <(sed -n '/^[^#]/,$p' "$tmp/old.conf") ||
    unsafe 'the old settings are lost'
exit $bad
