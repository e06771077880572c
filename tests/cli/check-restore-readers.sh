#!/bin/bash
# Restores for which several real borgs share a disk, from an encrypted store on a server.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh
export XENDECK_TEST_READERS=3

# While $tmp/cut exists, the second borg loses its output within its second segment.
install -D /dev/fd/0 "$tmp/admin/borg" <<END
#!/bin/bash
[[ \$* != *' extract '*.xvda* ]] || echo >>$tmp/readers
[[ -e $tmp/cut && \$* == *'(00|02|'* ]] || exec $(command -v borg) "\$@"
$(command -v borg) "\$@" | head -c 1500K
exit 2
END
PATH=$tmp/admin:$PATH

restores() { # STATE NAME [OPTION...]
	: >"$tmp/readers"
	deck 0 c backup restore db --as "${@:2}" --on alpha --yes
	same "/dev/alpha/$2-xvda" "$tmp/was/$1/root"
	[ "$(wc -l <"$tmp/readers")" = 3 ] || fail "$(wc -l <"$tmp/readers") borgs have read it"
	! compgen -G "$vault/c/db/lock.*" || fail 'a lock is left'
}

follow_recipe ''
truncate -s 105M /dev/alpha/root
scribble /dev/alpha/root 0 $((20 * 256))
scribble /dev/alpha/root $((98 * 256)) $((4 * 256))
keep_state alpha first
deck 0 c backup create db
first=$(backup_id)

round='all of a disk with holes'
restores first whole --full

round='a borg dies'
touch "$tmp/cut"
deck 1 c backup restore db --as cut --full --on alpha --yes
says err 'cannot read the backup'
[ ! -e /dev/alpha/cut-xvda ] || unsafe 'a part of the disk counts as restored'
rm "$tmp/cut"

round='the changes'
scribble /dev/alpha/root 256 $((7 * 256))
deck 0 c backup create db
restores first changes --backup "$first"
says out 'fetched the changed 7M'
exit $bad
