#!/bin/bash
# A store that borg would refuse, and one that cannot be read.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

round='borg judges each location in the same way'
for location in ssh://borg@vault:/srv //nas/backup ssh:///srv ssh://vault:x/srv ssh://::1/srv /a::b '/a{b}' '/a{' '/a}' \
    ssh://vault ssh://b@vault:22/a:b 'ssh://[::1]:22/./a' ssh://vault//a /a:b '/a{{b}}' '/{hostname}' '/{now:%Y}'; do
	# borg parses its arguments in order, so it never reaches a store.
	code=2
	! borg list "$location/c/db" --help >/dev/null 2>&1 || code=0
	deck $code c config set storage.backup_store "$location" --dry-run
	[ $code = 0 ] || says err 'borg does not accept the location'
done
deck 2 c store add vault --location //nas/backup --yes
deck 1 c backup list --store ssh://borg@vault:/srv
says err 'expected ssh://USER@HOST/PATH'

round='a new machine without the passphrase'
printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' | install /dev/fd/0 "$tmp/ssh-to-vault"
export BORG_RSH=$tmp/ssh-to-vault
echo right >"$tmp/secret"
deck 0 c config set storage.backup_store "ssh://vault.invalid$tmp/vault" storage.backup_passphrase_file secret --yes
deck 0 c backup list
scribble /dev/alpha/root 0 16
deck 0 c backup create db
rm -rf "$tmp"/{state,.cache,none}
printf '\xef\xbb\xbfright \r\n' >"$tmp/secret"
deck 0 c backup list
rm -rf "$tmp"/{state,.cache,none}
echo wrong >"$tmp/secret"
deck 1 c backup list
says err 'passphrase in storage.backup_passphrase_file does not open.*carriage return'
rm "$tmp/secret"
deck 1 c backup list
says err 'cannot read .*secret'
deck 0 c config unset storage.backup_passphrase_file --yes
for vm in '' db; do
	deck 1 c backup list $vm
	says err 'the backups are encrypted.*storage.backup_passphrase_file'
done
