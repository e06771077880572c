#!/bin/bash
# A file that a setting names reaches all hosts, or is reported. The mock hosts share
# one file system, so "~" and /proc/self/cwd stand for a path that each has by itself.
# tier: all
# shellcheck source=tests/lib/ha.sh disable=SC2088
. "$(dirname "$0")/../lib/ha.sh"

copies() { grep -rlx "$2" "$(dirname "$(settings "$1")")" | wc -l; } # HOST LINE
report() { # HOST
	on "$1" 0 ha-node ready
	cp "$tmp/$1/root/run/xendeck-ready" "$tmp/out"
}

mkdir -p "$tmp"/{alpha,beta}/root/run

round='ha enable'
echo 'User probe' >"$tmp/probe.ssh"
hosts_only='{ name = "y"; type = "service"; service = "y"; machines = [ "y.invalid" ]; ssh_config = "/proc/self/cwd/own.ssh"; }'
touch "$tmp"/{alpha,beta}/own.ssh
echo "checks = ( $hosts_only, { name = \"x\"; type = \"service\"; service = \"x\"; machines = [ \"x.invalid\" ]; ssh_config = \"$tmp/probe.ssh\"; } );" >>"$tmp/c.conf"
enable_ha 0
[ "$(copies beta 'User probe')" = 1 ] || fail "beta lacks the check's ssh_config"
report beta
lacks out 'file of'

round='a new passphrase'
deck 4 c config set storage.backup_passphrase_file '~/backup.pw' --yes
says err 'on alpha: cannot read .*backup.pw: No such file.*Create the file there'
deck 4 c config set storage.backup_passphrase_file backup.pw --yes
printf 'a\0b' >"$tmp/alpha/backup.pw"
deck 4 c config set storage.backup_passphrase_file '~/backup.pw' --yes
says err 'is no text file'
echo 'correct horse' | tee "$tmp/alpha/other.pw" >"$tmp/alpha/backup.pw"
deck 4 c config set storage.backup_passphrase_file '~/backup.pw' fence.beta/1.password_file '~/other.pw' --yes
says err 'only one file'
deck 0 c config set storage.backup_passphrase_file '~/backup.pw' --dry-run
says err 'Copy .*backup.pw to all hosts'
[ "$(copies alpha 'correct horse')" = 0 ] || fail 'a dry run or a refusal has copied it'
deck 0 c config set storage.backup_passphrase_file '~/backup.pw' --yes
deck 0 c ha sync alpha --yes
[ "$(copies beta 'correct horse')" = 1 ] || fail 'beta lacks the passphrase'
! grep -rq 'correct horse' "$tmp/alpha/state" "$tmp/alpha/root/var" || fail 'the journal has the passphrase'
deck 0 c config set refresh 2s --yes
[ "$(copies alpha 'correct horse')" = 1 ] || fail 'another change has copied it again'

round='a file that an editor has named'
sed -i 's|backup_passphrase_file = "[^"]*"|backup_passphrase_file = "~/backup.pw"|' "$(settings alpha)" "$(settings beta)"
report beta
says out 'file of storage.backup_passphrase_file.*warning .*beta/backup.pw is missing'
report alpha
lacks out 'file of'

round='a sendmail that cannot deliver'
printf '#!/bin/sh\necho "$*" >>%s\necho ops is undeliverable\nexit 2\n' "$tmp/exim.log" >"$bin/exim4"
chmod +x "$bin/exim4"
ln -sf exim4 "$bin/sendmail"
report beta
lacks out 'alarm mail'
echo 'actions = ( { type = "mail"; to = "ops@example.net"; } );' | tee -a "$(settings alpha)" >>"$(settings beta)"
report beta
says out 'alarm mail.warning .*undeliverable.*--smtp.*notify add --mail ops@example.net$'
[ "$(<"$tmp/exim.log")" = '-bt -- ops@example.net' ] || fail 'it has sent a mail'
sed -i 's/exit 2/exit 0/' "$bin/exim4"
report beta
lacks out 'alarm mail'

round='a script'
deck 0 c config set 'backup.db.freeze' '/proc/self/cwd/freeze now' --yes
deck 0 c ha sync alpha --yes
echo one >"$tmp/alpha/freeze"
report beta
says out 'file of backup.db.freeze.*warning /proc/self/cwd/freeze is missing'
echo two >"$tmp/beta/freeze"
report beta
says out 'freeze differs on alpha'
cp "$tmp/alpha/freeze" "$tmp/beta"
report beta
lacks out freeze
