#!/bin/bash
# A VM whose mirror ended while the peer was away leaves no side there when it is deleted.
# tier: all
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

end_on_survivor() {
	mirror_db
	guest_writes alpha root 0 && guest_writes alpha data 0 || fail 'db cannot write'
	power_off beta
	handler_answers alpha 7
	deck 0 c unprotect db --mirror --confirm-down beta --yes
	deck 0 c kill db --yes
}

delete_all() {
	deck 0 c delete db --yes
	drbd_is beta root down
	has_volumes beta 'deleted.db-mirror..data deleted.db-mirror..root'
	deck 0 c purge --all --yes
	has_volumes beta '*'
}

cp "$tmp/alpha/etc/db.cfg" "$tmp"
end_on_survivor
power_on beta
delete_all

round='it is deleted before the peer returns'
cp "$tmp/db.cfg" "$tmp/alpha/etc"
truncate -s 4M /dev/alpha/{root,data}
end_on_survivor
deck 0 c delete db --yes
power_on beta
prints 'xendeck delete db' doctor || fail 'doctor does not advise to delete it'
lacks out 'xendeck (replicate|replica choose) db'
delete_all
