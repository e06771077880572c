#!/bin/bash
# A shortage costs no backup. Only the reserve does: the older hours, and it says so.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

store=/srv/xendeck-backups/store
mount -t tmpfs none /srv
mkdir -p $store/c "$tmp/health"
ln -s /srv "$tmp/health"
printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' | install /dev/fd/0 "$tmp/rsh"
printf '#!/bin/sh\nHEALTH_ROOT=%s exec /bin/sh "$@"\n' "$tmp/health" | install /dev/fd/0 "$tmp/alpha/bin/sh"
export BORG_RSH=$tmp/rsh BORG_RELOCATED_REPO_ACCESS_IS_OK=yes TZ=UTC
truncate -s 341M /dev/alpha/xendeck-backups
configure 'stores = ( { name = "on-alpha"; location = "ssh://root@alpha'$store'"; } );
    backups = ( { match = "*"; at = "02:30"; hourly = true; verify_every = "0 s"; stores = [ "on-alpha" ]; } );'
left() { borg list --short -a '*.manifest' $store/c/db | cut -c 10-11 | xargs; }

borg init -e none $store/c/db
for hour in 01 02 03 04 15 20 21 22; do
	borg create --comment '1 crash' "$store/c/db::20200103T${hour}0000Z.manifest" - <<<$'format\t1'
done

round='a shortage'
echo 85 >"$tmp/alpha/used"
deck 0 c backup prune db --yes
[ "$(left)" = '01 02 03 04 15 20 21 22' ] || unsafe "only these hours are left: $(left)"

round='the reserve'
echo 91 >"$tmp/alpha/used"
deck 1 c backup run --yes
says err 'has deleted 3 of the older hourly backups of db early.*over 90 % full'
[ "$(left)" = '01 15 20 21 22' ] || unsafe "these hours are left: $(left)"
exit $bad
