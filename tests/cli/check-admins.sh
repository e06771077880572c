#!/bin/bash
# Several administrators share a journal. Only root can change the user, so
# for anybody else this checks the modes of the files, and no second user.
# tier: all
export LOGINS=real # a second user logs in
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

shared=$tmp/shared
use() { # JOURNAL-DIRECTORY [STORAGE-SETTINGS]
	local conf
	for conf in down c; do
		if [ $conf = down ]; then alpha_port=1 configure; else configure; fi
		sed -i "s#storage = .*#storage = { ${2:-} }; journal = \"$1/journal.db\";#
		    s#name = \"alpha\";#& fence = ( { agent = \"$tmp/fence\"; password_file = \"$tmp/password\"; } );#" "$tmp/c.conf"
		[ $conf = c ] || mv "$tmp"/{c,down}.conf
		sed -E "s#$tmp/(alpha|beta)/key#$tmp/member/\1.key#g" "$tmp/$conf.conf" >"$tmp/member-$conf.conf"
	done
}
member() { # CODE CONF ARGS...
	build=$tmp/as-member deck "$1" "member-$2" "${@:3}"
}
all_shared() { # PATH...
	find "$@" \( -type d ! -perm 2770 -o -type f ! -perm -040 -o -perm /007 \) -ls >"$tmp/out"
	silent out
}
as_released() { find "$@" -type d -exec chmod 2700 {} + -o -exec chmod 600 {} +; }
follow_advice() { sh -c "$(sed -n 's/.*run as root: //p' "$tmp/err" | head -n 1)" || fail 'the advice fails'; }

cat >"$tmp/fence" <<X
#!/bin/sh
! grep -q action=off || : >"$tmp/member/fenced"
[ -e "$tmp/member/fenced" ] || { echo Status: ON; exit 0; }
[ -e "$tmp/member/told" ] || { : >"$tmp/member/told"; exit 0; }
echo Status: OFF
exit 2
X
chmod 755 "$tmp/fence"
install -m 600 <(echo secret) "$tmp/password"
scribble /dev/alpha/root 0 64
head -c 1M /dev/urandom >"$tmp/image.raw"
add_template=(template add base "$tmp/image.raw" --setup none --type pv)

round=private
use "$tmp/private"
deck 0 c backup create db --yes
deck 0 c "${add_template[@]}"
find "$tmp/private" -perm /077 ! -path '*/journal.db-*' -ls >"$tmp/out"
silent out

round=shared
mkdir -m 2770 "$shared"
[ "$(id -u)" != 0 ] || chgrp users "$shared"
use "$shared"
deck 0 c replicate db --to beta --yes
deck 0 c backup create db --yes
deck 0 c "${add_template[@]}"
all_shared "$shared"/{replica-cache,backup-cache,backups,templates}
[ "$(stat -c %a "$tmp/.cache/borg")" = 700 ] || fail "borg's cache is not private"

round='files of an earlier version'
as_released "$shared"/{replica-cache,backup-cache,backups,templates}
install -m 600 /dev/null "$tmp/outside"
ln -s "$tmp/outside" "$shared/backup-cache/symbolic"
ln "$tmp/outside" "$shared/backup-cache/hard"
deck 0 c backup list
[ "$(stat -c %a "$tmp/outside")" = 600 ] || fail 'a link was followed'
rm "$shared"/backup-cache/{symbolic,hard}
all_shared "$shared"/{replica-cache,backup-cache,backups,templates}

need root
chmod 755 "$tmp" /dev
install -d -o nobody "$tmp/member"
for h in alpha beta; do install -o nobody -m 600 "$tmp/$h/key" "$tmp/member/$h.key"; done
install -D -m 755 "$build/xendeck" "$tmp/as-member/real/xendeck"
install -m 644 tests/lib/libssh2.supp "$tmp/as-member"
cat >"$tmp/as-member/xendeck" <<X
#!/bin/sh
cd "$tmp/member" && umask 077 && exec env -u XDG_STATE_HOME -u XDG_CONFIG_HOME HOME="$tmp/member" \\
    LSAN_OPTIONS=suppressions=$tmp/as-member/libssh2.supp:print_suppressions=0 \\
    setpriv --reuid nobody --regid nogroup --groups users "$tmp/as-member/real/xendeck" "\$@"
X
chmod 755 "$tmp/as-member/xendeck"

round='in turns'
for who in member deck member; do
	scribble /dev/alpha/root 16 16
	$who 0 c replicate db --to beta --yes
	says out 'sent 64K'
	$who 0 c backup create db --yes
done
keep_state alpha "$(backup_id)"
backup=$(backup_id)
deck 0 c backup verify db --yes
member 0 c backup verify db --yes
member 0 c backup restore db --as copy --on alpha --yes
same /dev/alpha/copy-xvda "$tmp/was/$backup/root"
member 0 c create new --template base --on alpha --bridge lo --no-start --yes
member 0 c template delete base --yes
member 0 c "${add_template[@]}"
all_shared "$shared"/{replica-cache,backup-cache,backups,templates}

round=guard
for program in "$build" "$tmp/as-member"; do
	build=$program begin -c "$tmp/member-c.conf" guard
	until_true 30 grep -q connected "$tmp/out" || fail 'it does not start'
	kill "$pid"
	ends 0
done

round="root's borg holds the lock"
mkdir -m 700 "$shared/backups/c/db/lock.exclusive"
: >"$shared/backups/c/db/lock.exclusive/elsewhere.1-0"
member 0 c backup list db
says out "$backup"
member 1 c backup create db --yes
says err 'locked by another user'
rm -r "$shared/backups/c/db/lock.exclusive"

round="root's unfinished job"
mv "$tmp/alpha/bin/lvremove" "$tmp/lvremove"
ln -s /bin/false "$tmp/alpha/bin/lvremove"
deck 1 c backup create db --yes
mv "$tmp/lvremove" "$tmp/alpha/bin/lvremove"
as_released "$shared"/task-*
member 4 c volume repair --yes
follow_advice
member 0 c volume repair --yes
[ -z "$(find "$shared" -name 'task-*')" ] || fail 'the task has left its directory'

round='no access'
for part in backups/c/db backups backup-cache; do
	as_released "$shared/$part"
	member 1 c backup list
	says err 'Permission denied'
	member 4 c backup create db --dry-run
	follow_advice
	member 0 c backup create db --dry-run
done
as_released "$shared/templates"
member 0 c volume list
member 1 c template list
says err 'Permission denied'
member 1 c create other --template base --on alpha --yes
says err 'Permission denied'
follow_advice
member 0 c template list
says out base

round='a store elsewhere'
use "$shared" "backup_store = \"$tmp/store\"; backup_passphrase_file = \"$tmp/password\";"
rm -r "$shared/backup-cache"
member 4 c backup create db --yes
deck 0 c backup create db --yes
all_shared "$tmp/store"
member 4 c backup create db --yes
says err "cannot read $tmp/password"

round='a remote store'
printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' >"$tmp/rsh"
chmod 755 "$tmp/rsh"
mkdir -m 700 "$tmp/vault"
use "$shared" "backup_store = \"ssh://vault$tmp/vault\";"
BORG_RSH=$tmp/rsh member 1 c backup list
says err 'cannot read the backup store .*Permission denied'

round=failover
use "$shared"
deck 0 c replicate db --to beta --yes
journal=$shared/journal.db store_reports
rm "$tmp"/alpha/doms/*
ln -sf /bin/false "$tmp/alpha/bin/ping"
member 4 down failover alpha --unverified --yes
says err "cannot read $tmp/password"
chgrp users "$tmp/password"
chmod 640 "$tmp/password"
as_released "$shared/replica-cache"
member 4 down failover alpha --unverified --yes
follow_advice
chmod 0 "$tmp/member/beta.key"
build=$tmp/as-member
"$build/xendeck" -c "$tmp/member-down.conf" failover alpha --unverified --yes >"$tmp/out" 2>"$tmp/err" && fail 'a failover without a key'
says err 'beta'
chmod 600 "$tmp/member/beta.key"
[ ! -e "$tmp/member/fenced" ] || fail 'a refused failover has fenced'
member 0 down failover alpha --unverified --yes
domains beta | grep -q 'db -b----,' || fail 'db does not run on beta'
exit $bad
