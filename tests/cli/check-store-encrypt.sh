#!/bin/bash
# A server with the unencrypted backups of an earlier release gets encrypted ones, and
# the old ones age out. Then the passphrase changes.
# shellcheck source=tests/lib/thin.sh
thin_hosts=alpha
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh

look() { "$build/xendeck" -c "$tmp/c.conf" status >"$tmp/out" || [ $? = 6 ]; }
extracts() { # FILE [OPTION...]
	rm -f "$tmp/disk"
	deck 0 c backup extract db --disk xvda --to "$tmp/disk" --yes "${@:2}"
	same "$tmp/disk" "$1"
}
opens() { BORG_BASE_DIR=$tmp/stranger BORG_PASSPHRASE=$1 borg list "$tmp/store/c/$2" >/dev/null 2>&1; } # PASSPHRASE FOLDER
is_readable() { grep -rqaF "$1" "$tmp/store"; }                                                       # TEXT
write() { { echo "$1" && head -c 4096 /dev/urandom; } | head -c 4096 | put /dev/alpha/root "$2" 1; }  # TEXT BLOCK
text() { head -c 48 /dev/urandom | base64; }

configure 'backups = ( { match = "db"; exclude = [ "xvdb" ]; keep_last = 1; keep_hourly = 0; keep_daily = 0;
    keep_weekly = 0; keep_monthly = 0; } );'
use_vault --append-only
scribble /dev/alpha/root 0 64
old=$(text) new=$(text)
write "$old" 8
cp /dev/alpha/root "$tmp/first"
deck 0 c backup create db
first=$(borg list --short -a '*.manifest' "$repository")
is_readable "$old" || fail 'the check cannot see unencrypted data'

round='status names the server'
look
lacks out unencrypted
sed -i 's/backup_encrypt = "no"; //' "$tmp/c.conf"
look
says out '^problem +protection +the store main gets unencrypted backups'
says out 'store set main --encrypt'
deck 4 c backup rekey --yes
says err 'have no passphrase'

round='--encrypt is true from the next backup on'
deck 2 c store set main --encrypt --no-encrypt
deck 0 c store set main --encrypt
look
lacks out 'gets unencrypted'
says out '^problem +protection +no emergency sheet'
write "$new" 9
deck 0 c backup create db
! is_readable "$new" || unsafe 'the server can read the new data'
extracts /dev/alpha/root
extracts "$tmp/first" --backup "${first%.*}"

round='a new passphrase'
file=$(echo "$tmp"/backup-*.password)
was=$(<"$file")
chmod 644 "$file"
look
says out '^problem +protection +all users can read a secret'
deck 0 c backup rekey --yes
[ "$(stat -c %a "$file")" = 640 ] || unsafe 'all users can read the new passphrase'
now=$(head -n 1 "$file")
for folder in db+encrypted .xendeck+encrypted; do
	! opens "$was" $folder || unsafe "the old passphrase opens $folder"
	opens "$now" $folder || unsafe "the new passphrase does not open $folder"
done
! grep -rqF "$now" "$tmp"/{state,out,err} || fail 'the passphrase is out'
[ "$(borg list --short "$tmp/store/c/.xendeck-keys" | wc -l)" = 2 ] || fail 'copies of the old keys remain'

round='the old backups age out'
deck 0 c backup prune db --yes
[ -z "$(borg list --short -a '2*' "$repository")" ] || fail 'the unencrypted backup remains'
echo "$now" >"$file" # as on the sheet
elsewhere extracts /dev/alpha/root

round='a store that is down gets the passphrase later'
BORG_RSH=false deck 1 c backup rekey --yes
says err 'old passphrase may still open'
opens "$now" db+encrypted || unsafe 'the key has changed'
BORG_RSH=false "$build/xendeck" -c "$tmp/c.conf" backup sheet >"$tmp/out" 2>"$tmp/err" || says out 'KEEP ANY EARLIER SHEET'
sed -n '/printf/s/^ *\$ //p' "$tmp/out" | HOME=$tmp sh
cmp -s "$tmp/backup.pw" "$file" || unsafe 'the new sheet does not open that store'
deck 0 c backup create db
opens "$(head -n 1 "$file")" db+encrypted || fail 'the key has the old passphrase'

round='a passphrase of your own locks no backup away'
printf mine >"$tmp/own"
deck 4 c config set storage.backup_passphrase_file "$tmp/own" --yes
sed -n 's/.* run: \(.*\)FILE$/\1own/p' "$tmp/err" | (cd "$tmp" && sh)
chmod 644 "$tmp/own"
deck 0 c config set storage.backup_passphrase_file "$tmp/own" --yes
[ "$(stat -c %a "$tmp/own")" = 640 ] || unsafe 'all users can read that passphrase'

exhaustive || exit 0

deck 0 c backup create db
opens mine db+encrypted || fail 'the key has the old passphrase'

round='a verification reads both repositories'
deck 0 c backup verify db

round='a machine without the passphrase'
deck 0 c config unset storage.backup_passphrase_file --yes
elsewhere deck 1 c backup list db
says err 'the backups are encrypted'
exit $bad
