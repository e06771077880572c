#!/bin/bash
# The empty space of a thin disk is neither read nor unpacked, also after the disk has grown.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

# $tmp/unpacked gets all that borg extracts.
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
[[ \$* = *' extract '* ]] || exec $(command -v borg) "\$@"
set -o pipefail
$(command -v borg) "\$@" | tee -a $tmp/unpacked
END
with_spy() { PATH=$tmp/bin:$PATH "$@"; }
has_files() { # NAME...
	local names
	names=$(borg list --short "$repository::$id.xvda" | sed 's,.*/0*\(.\),\1,' | xargs)
	[ "$names" = "$*" ] || fail "the archive has $names"
}
back_up() { # REGEX
	deck 0 c backup create db
	says out "$1"
	id=$(backup_id)
	borg extract --stdout "$repository::$id.xvda" | same - /dev/alpha/root
}

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; compare_every = "1 s"; } );'
truncate -s $((70 * 1024 + 512))K /dev/alpha/root
scribble /dev/alpha/root $((3 * 256 + 200)) 100
scribble /dev/alpha/root $((70 * 256)) 1
back_up 'read all of xvda'
has_files 0 1.zeros 3 4 5.zeros 64.zeros 70 71

round='a growth, a discard, and a write into a run of zeros'
truncate -s 80M /dev/alpha/root
discard /dev/alpha/root $((4 * 256)) 256
for block in $((10 * 256)) $((70 * 256 + 200)) $((75 * 256)); do scribble /dev/alpha/root $block 1; done
back_up 'read the changed'
has_files 0 1.zeros 3 4.zeros 10 11.zeros 64.zeros 70 71.zeros 75 76.zeros 80

with_spy deck 0 c backup restore db --as copy --yes
same /dev/alpha/{copy-xvda,root}
[ "$(stat -c %s "$tmp/unpacked")" -lt $((6 << 20)) ] || fail 'empty space was unpacked'

round='a template, for which the host reads only the data'
stop_all alpha
deck 1 c template add gold --vm db --root-only --yes
says err 'could all start with the same name and address'
deck 0 c template add gold --vm db --root-only --setup none --yes
same "$(find "$tmp" -path '*/gold/disk.raw')" /dev/alpha/root

round='a lost file does not pass for zeros'
borg recreate --exclude 're:/00000010$' "$repository::$id.xvda"
deck 1 c backup extract db --backup "$id" --to "$tmp/image"
says err 'does not match its checksum'
[ ! -e "$tmp/image" ] || unsafe 'wrong data was given out'
exhaustive || exit 0

round='the next backup repairs that'
back_up 'read all of xvda'

round='the comparison finds data that the list of changes lacks'
: >"$tmp/blind"
scribble /dev/alpha/root $((40 * 256)) 1
deck 1 c backup create db
says err 'differs from the disk'
exit $bad
