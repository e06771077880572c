#!/bin/bash
# The recipe for a store's server, and the bad days of its script.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh
export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes

script() { # CODE DAY WORDS
	local code=0
	name="xendeck-store $3"
	on_day "$2" "xendeck-store $3" || code=$?
	[ $code = "$1" ] || fail "exit code $code, not $1"
}
has_copies() { [ "$(cd "$vault/.copies" && echo *)" = "$*" ] || unsafe "the copies are $(ls "$vault/.copies")"; }

round='the recipe'
mkdir "$tmp/.ssh"
echo 'ssh-ed25519 AAAAC3own me@here' >"$tmp/.ssh/id_ed25519.pub"
echo 'clusters = ( { name = "c d"; hosts = ( { name = "alpha"; address = "127.0.0.1"; port = 1; } ); } );' >"$tmp/c.conf"
deck 0 c store add main
says out 'can erase the store main.*store add vault --location'
silent err
deck 0 c store recipe main --json
lacks out erase
deck 0 c store add vault --location 'ssh://borg@vault.invalid/./a "b" 5%' --dry-run
grep -qF "path ~borg/'a \\\"b\\\" 5%'/c%20d\" ssh-ed25519 AAAAC3own " "$tmp/err" || fail 'no line for authorized_keys'
grep -qF "daily ~borg/'a \"b\" 5\\%'" "$tmp/err" || fail 'no line for cron'
says err '^ClientAliveInterval 10$'
says err '^ClientAliveCountMax 9$'
deck 2 c store recipe nowhere
says err "there is no store 'nowhere'"
deck 0 c store add vault --location ssh://vault.invalid/./xen --dry-run
says err 'daily ~USER/xen$'

round='bad input'
script 2 1 ''
says err '^usage: xendeck-store back'
script 2 1 "daily $tmp/nowhere"
mkdir -p "$vault/c"
script 1 1 "daily $vault"
says err 'is its disk mounted'

round='a copy has the last complete transaction, and shares only data'
borg init -e none "$vault/c/db"
echo one | borg create "$vault/c/db::one" -
cp "$vault"/c/db/data/0/{0,99}
printf '#!/bin/sh\n' | install /dev/fd/0 "$tmp/server/borg"
script 0 1 "daily $vault"
rm "$vault/c/db/data/0/99"
copy=$vault/.copies/2030-01-01/c/db
[ ! -e "$copy/data/0/99" ] || fail 'it has an unfinished transaction'
[ -z "$(find "$copy" -type f -links +1 ! -path '*/data/*')" ] || unsafe 'it shares a file that borg rewrites'
[ -z "$(find "$copy/data" -type f -links 1)" ] || fail 'it has its own data'

round='a clock that jumps costs no copy'
script 0 2 "daily $vault"
script 0 400 "daily $vault"
has_copies 2030-01-0{1,2} 2031-02-04

round='copies that are in reach, or unknown'
script 1 3 "back $vault 2030-01-09"
script 1 3 "back $vault 2030-01-01 c/.."
script 1 3 "back $vault 2030-01-01 c/web"
chmod 755 "$vault/.copies"
script 1 3 "daily $vault"
chmod 700 "$vault/.copies"

round='a writer'
mkdir "$vault/c/db/lock.exclusive"
(exec -a borg sleep 60) &
writer=$!
touch "$vault/c/db/lock.exclusive/server@1.$writer-0"
until_true 10 grep -qa '^borg' "/proc/$writer/cmdline"
script 0 3 "daily $vault"
script 1 3 "back $vault 2030-01-01"
says err "process $writer is writing"
kill $writer
wait $writer || :
script 0 3 "back $vault 2030-01-01"
[ "$(borg extract --stdout "$vault/c/db::one")" = one ] || unsafe 'the archive is lost'

round='a repository that cannot be copied keeps its old copies'
for today in {4..14}; do script 0 "$today" "daily $vault"; done
cp -a "$vault/c/db" "$vault/c/"$'-a b\n{x}'
rm "$vault"/c/db/hints.*
script 1 15 "daily $vault"
says err 'cannot copy c/db'
[ -d "$copy" ] || unsafe 'its oldest copy is gone'
[ -d "$vault/.copies/2030-01-15/c/"$'-a b\n{x}/data' ] || fail 'the other one has no copy'
script 0 15 "list $vault"
says out '^2030-01-14$'
says out '^2030-01-15  incomplete: lacks c/db$'
script 0 15 "back $vault 2030-01-15"
says out '^c/db is not in that copy'
says out '^The copy 2030-01-15 is incomplete'
lacks out '^The store is as on'
says out 'Later backups and keep marks are set aside'

round='a second run fills the gap'
cp "$copy"/hints.* "$vault/c/db"
script 0 15 "daily $vault"
script 0 15 "list $vault"
says out '^2030-01-15$'
script 0 15 "back $vault 2030-01-15"
says out '^The store is as on 2030-01-15'
[ "$(borg extract --stdout "$vault/c/db::one")" = one ] || unsafe 'the archive is lost'

# DAY REPOSITORY...: a copy as 0.5.0 made it.
old_copy() {
	mkdir -p "$vault/.copies/$1/c"
	for one in "${@:2}"; do cp -a "$tmp/db" "$vault/.copies/$1/c/$one"; done
}
days_with() { find "$vault/.copies" -path "*[0-9]/c/$1/config" | wc -l; } # REPOSITORY

round='each repository has its own count, also in the copies of 0.5.0'
mv "$vault/c/db" "$tmp/db"
rm -r "$vault"/c/* "$vault"/.copies/*
cp -a "$tmp/db" "$vault/c/db"
cp -a "$tmp/db" "$vault/c/web"
old_copy 2030-01-01 db web removed
old_copy 2030-01-02
for today in {03..17}; do old_copy "2030-01-$today" web; done
script 0 18 "list $vault"
says out '^2030-01-01$'
says out '^2030-01-02  incomplete: lacks c/db, c/web$'
script 1 18 "back $vault 2030-01-02"
says err 'is incomplete'
script 0 18 "daily $vault"
[ "$(days_with db)" = 2 ] || unsafe 'days without db have cost a copy of it'
[ "$(days_with web) $(days_with removed)" = '15 0' ] || fail 'old copies stay'
has_copies 2030-01-01 2030-01-{04..18}
script 0 18 "back $vault 2030-01-01 c/db"
[ "$(borg extract --stdout "$vault/c/db::one")" = one ] || unsafe 'the archive is lost'

round='the server has lost power while it was compacting'
rm -r "$vault"/c/* "$vault/.copies"
borg init -e none "$vault/c/db"
echo kept >"$tmp/kept"
head -c 99999 /dev/urandom >"$tmp/pruned"
borg create "$vault/c/db::both" "$tmp/kept" "$tmp/pruned"
borg create "$vault/c/db::kept" "$tmp/kept"
borg delete "$vault/c/db::both"
mkdir "$tmp/index"
cp "$vault"/c/db/{index,hints,integrity}.* "$tmp/index"
borg compact "$vault/c/db"
rm "$vault"/c/db/{index,hints,integrity}.*
cp "$tmp"/index/* "$vault/c/db"
script 0 1 "daily $vault"
script 0 1 "back $vault 2030-01-01"
[ "$(borg extract --stdout "$vault/c/db::kept")" = kept ] || unsafe 'the copy lacks data'

exhaustive || exit 0

round='the repositories of another user'
if have root runuser; then
	rm -rf "$vault" "$tmp/server/borg"
	ln -s /usr/bin/borg "$tmp/server/borg"
	chmod 755 "$tmp" "$tmp/server"
	mkdir -p "$vault/c"
	BORG_PASSPHRASE=a borg init -e repokey "$vault/c/db" 2>/dev/null
	chown -R nobody: "$vault"
	script 0 1 "daily $vault"
	! runuser -u nobody ls "$vault/.copies" 2>/dev/null || fail 'that user reaches the copies'
	[ -z "$(find "$vault/c" ! -user nobody)" ] || fail 'compacting leaves files of root'
	rm -r "$vault/c"
	script 0 2 "back $vault 2030-01-01"
	[ -z "$(find "$vault/c" ! -user nobody)" ] || fail 'going back leaves files of root'
fi
exit $bad
