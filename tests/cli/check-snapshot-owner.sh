#!/bin/bash
# A snapshot that stayed behind never goes to another VM whose disk has the same name.
thin_hosts='alpha beta gamma'
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

new_vm() { # HOST NAME
	guest "$1" "$2"
	echo "disk = [ '/dev/$1/root,raw,xvda,rw' ]" >>"$tmp/$1/etc/$2.cfg"
	scribble "/dev/$1/root" 0 256
}
owns_none() { # CONF VM
	deck 1 "$1" snapshot delete "$2" one --yes
	says err "$2 has no snapshot 'one'"
	deck 1 "$1" snapshot rollback "$2" one --yes
	says err "$2 has no snapshot 'one'"
}

deck 0 c snapshot db one --yes
deck 0 c move db --to gamma --with-disks --yes
deck 0 c move db --to beta --with-disks --yes
deck 0 c purge --all --yes
lose_journal
deck 0 c snapshot list
says out '^db +one .* alpha +VM is away'

round='a volume that was made by hand'
new_vm alpha other
owns_none c other
deck 0 c delete other --yes
has_volumes alpha 'deleted.other-deleted.TIME..root snap.one..data snap.one..root'
deck 0 c purge other --yes

round='its VM is unreachable'
new_vm alpha other
for h in alpha gamma; do
	echo "{ \"pdev_path\": \"/dev/$h/root\", \"vdev\": \"xvda\", \"readwrite\": 1 }" >"$tmp/$h/disks.other"
done
runs alpha other
deck 0 c move other --to gamma --with-disks --yes
without beta
owns_none no-beta other
deck 4 no-beta volume create root 4M --on alpha --yes
says err 'would inherit the snapshot'
deck 4 no-beta replicate other --to alpha
says err 'would inherit the snapshot'
deck 4 no-beta migrate other --to alpha --with-disks --yes
says err 'would inherit the snapshot'
deck 0 no-beta volume delete /dev/alpha/snap.one..root --on alpha --dry-run
deck 0 no-beta volume clone /dev/alpha/snap.one..root root --on alpha --dry-run
exhaustive || exit 0

round='its name was taken while its VM was deleted'
stop_all beta
deck 0 c delete db --yes
deck 0 c move other --to alpha --with-disks --yes
deck 0 c undelete db --yes
volumes alpha | grep -qF deleted.db-deleted.TIME..snap.one..root || fail "alpha has $(volumes alpha)"
owns_none c other
deck 0 c snapshot list db
says out '^db +one .* VM is away +data$'
exit $bad
