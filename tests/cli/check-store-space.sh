#!/bin/bash
# A store that fills up, and one that would die with the VM's host.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

rule='match = "db"; exclude = [ "xvdb" ]; keep_last = 1; keep_hourly = 0; keep_daily = 0; keep_weekly = 0; keep_monthly = 0;'
mkdir /run/store "$tmp/vault-bin"
ln -s /run/store "$tmp/store"
mount -t tmpfs -o size=2G none /run/store
install /dev/fd/0 "$tmp/ssh-to-vault" <<END
#!/bin/sh
[ ! -e "$tmp/quota" ] || exec borg serve --storage-quota 10M
shift
PATH=$tmp/vault-bin:\$PATH exec sh -c "\$*"
END
export BORG_RSH=$tmp/ssh-to-vault
unset XENDECK_STORE_PERCENT
resize() { mount -o "remount,size=$1" /run/store; }
back_up() {
	scribble /dev/alpha/root 0 3072
	deck "$1" c backup create db "${@:2}"
}

round='a warning comes first'
configure "backups = ( { $rule } );"
back_up 0
deck 0 c alarms
resize 900M
for _ in 1 2 3; do back_up 0; done
deck 6 c alarms
says out 'the backup store main has only 8[0-9.]+M free'

round='only a scheduled backup prunes first'
resize 600M
back_up 1
lacks out pruned
deck 6 c status
says out 'store main is full'
says out 'xendeck backup prune'
configure "backups = ( { $rule every = \"1 s\"; verify_every = \"0 s\"; } );"
deck 0 c backup run
in_order 'pruned 3 ' 'is stored' 'pruned 1 '
configure "backups = ( { $rule } );"
resize 2G
deck 0 c backup prune --yes
deck 0 c alarms

round='a remote store'
deck 0 c store add vault --location ssh://vault.invalid/run/store/vault
printf '#!/bin/sh\necho Filesystem\necho /dev/sda 104857600 99614720 5242880 95%% /\n' | install /dev/fd/0 "$tmp/vault-bin/df"
for _ in 1 2; do back_up 0 --store vault; done
deck 6 c alarms
says out 'vault has only 5G free \(95 % used\)'
ln -sf /bin/false "$tmp/vault-bin/df"
back_up 0 --store vault
deck 6 c alarms
rm "$tmp/vault-bin/df"
deck 0 c backup prune --store vault --yes
deck 0 c alarms

round='a login that shows no space'
touch "$tmp/quota"
back_up 1 --store vault
deck 6 c alarms
says out 'store vault is full'
sed -i 's/--storage-quota 10M/--append-only/' "$tmp/ssh-to-vault"
deck 0 c backup prune db --store vault --yes
deck 6 c alarms
says out 'store vault is full'
back_up 0 --store vault
deck 0 c alarms

round='xendeck on its only host'
export FAKE=$tmp/alpha PATH=$tmp/alpha/bin:$PATH COPIES_DIR=$tmp/alpha/copies HEALTH_ROOT=/nonexistent XENDOM_CONFIG=/nonexistent
echo "clusters = ( { name = \"c\"; hosts = ( { name = \"alpha\"; transport = \"local\"; sudo = \"no\";
    observer = \"shell\"; definitions = [ \"$tmp/alpha/etc\" ]; } ); } );
    backups = ( { $rule every = \"daily\"; } );" >"$tmp/c.conf"
back_up 0
deck 0 c protection
says out '^db +no .*only backup store is on its own host'
"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out" || :
says out 'only backups are on their own'
