#!/bin/bash
# A passphrase is what its owner sees, and a repository that has the exact bytes of its line keeps them.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
given() { (umask 077 && printf %b "$1" >"$tmp/pw"); }
name_it() { deck "$1" c config set storage.backup_passphrase_file "$tmp/pw" --yes; }
borg_with() { BORG_BASE_DIR=$tmp/elsewhere BORG_PASSPHRASE=$1 borg "${@:2}" "$tmp/store/c/db" >/dev/null 2>&1; } # PASSPHRASE WORDS...

given '# for the backups\nhorse\n'
name_it 4
says err 'pw: line 2 would be ignored'
given 'correct\xc2\xa0horse\n'
name_it 4
says err 'pw: line 1 has an invisible character'
printf 'horse\r\n' | iconv -t UTF-16 >"$tmp/pw"
name_it 0
deck 0 c backup create db
borg_with horse list || unsafe 'the typed passphrase does not open the backups'

round='a repository of 0.5.0'
exact=$'\xef\xbb\xbfhorse\r'
BORG_NEW_PASSPHRASE=$exact borg_with horse key change-passphrase || fail 'borg keeps the passphrase'
given "$exact\n# a remark\n"
scribble /dev/alpha/root 0 16
deck 0 c backup create db
deck 0 c backup extract db --disk xvda --to "$tmp/image"
cmp "$tmp/image" /dev/alpha/root || unsafe 'the backup differs'
borg_with "$exact" list || unsafe 'the exact passphrase no longer opens the backups'
exit $bad
