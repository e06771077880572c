#!/bin/bash
# After each borg command that the restricted login allows, a new machine restores the backup
# with only the sheet. borg's help gives the commands, and each gets its worst arguments.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh

commands_of() { # [GROUP]
	local word
	for word in $(borg "$@" --help | sed -n '/^  <command>/,$s/^    \([a-z][a-z-]*\).*/\1/p'); do
		case $word in
		key | debug | benchmark) commands_of "$word" ;;
		*) echo "${1:+$1 }$word" ;;
		esac
	done
}

# COMMAND REPOSITORY. Any of them may fail, as the server refuses some.
run_on() {
	local repository=$2 manifest archive
	manifest=$(printf %064d 0)
	archive=$repository::$(<"$tmp/archive.${2##*/}")
	run() { as_intruder "$@" >/dev/null 2>>"$tmp/history" || :; }
	case $1 in
	benchmark\ crud) ;; # create and delete, with gigabytes of data
	mount | umount | serve | debug\ info | debug\ convert-profile) ;; # they send the server no change
	config) run config "$repository" append_only 0 ;;
	compact | break-lock | info | list | upgrade | version | key\ export | key\ migrate-to-repokey | debug\ dump-repo-objs)
		# shellcheck disable=SC2086 # the command's words
		run $1 "$repository" ;;
	debug\ dump-archive-items) run debug dump-archive-items "$archive" ;;
	debug\ dump-archive) run debug dump-archive "$archive" dump ;;
	debug\ dump-manifest | debug\ dump-hints | debug\ id-hash) run debug "${1#* }" "$repository" dump ;;
	debug\ search-repo-objs) run debug search-repo-objs "$repository" str:BORG ;;
	debug\ refcount-obj) run debug refcount-obj "$repository" "$manifest" ;;
	debug\ get-obj) run debug get-obj "$repository" "$manifest" dump ;;
	debug\ put-obj) run debug put-obj "$repository" "$manifest" junk ;;
	debug\ delete-obj) run debug delete-obj "$repository" "$manifest" ;;
	extract) run extract --dry-run "$archive" ;;
	export-tar) run export-tar "$archive" dump ;;
	diff) run diff "$archive" "${archive##*::}" ;;
	init) run init -e none "$repository" && run init -e none "$repository"$' *\n-' ;;
	create) run create --comment 1 "$repository::29990101T000000Z.manifest" junk ;;
	import-tar) run import-tar "$repository::99999999.settings" junk.tar ;;
	rename) run rename "$archive" gone ;;
	recreate) run recreate --exclude '*' "$repository" ;;
	prune) run prune --keep-last 1 "$repository" ;;
	delete) run delete --force "$repository" && run delete --glob-archives '*' "$repository" && run compact "$repository" ;;
	check) BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES run check --repair "$repository" &&
	    BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES run check --repair --archives-only "$repository" ;;
	with-lock) run with-lock "$repository" cp -a "$vault/c/${2##*/}/lock.exclusive" lock &&
	    mv lock "$vault/c/${2##*/}/lock.exclusive" && mv "$vault/c/${2##*/}"/lock.exclusive/{*,gone.1-0} ;;
	key\ change-passphrase) BORG_NEW_PASSPHRASE=another run key change-passphrase "$repository" ;;
	key\ import) { as_intruder key export "$repository" - 2>/dev/null | head -n 2; } | run key import "$repository" - ;;
	*) fail "borg has a new command: add its worst arguments" ;;
	esac
}

fingerprint() { (cd "$vault" && find "$1" -type f -print0 | sort -z | xargs -0 cksum); }

restores() {
	rm -rf /dev/alpha/* "$tmp"/alpha/{etc,doms}/* "$tmp/new"
	configure ''
	new_machine sh -e "$tmp/steps" >"$tmp/out" 2>"$tmp/err" && cmp -s /dev/alpha/db-xvda "$tmp/was/good/root"
}

go_back() { on_day 2 "$(sed -n 's/^ *# //p' "$tmp/sheet" | sed s/DATE/2030-01-01/)" || fail 'cannot go back'; }

try() { # COMMAND
	round="after borg $1"
	rm -rf "$vault" "$tmp/intruder" "$tmp/history"
	cp -a "$tmp/saved" "$vault"
	for folder in db .xendeck .xendeck-keys; do
		(cd "$tmp/work" && run_on "$1" "$url/c/$folder") </dev/null
	done
	[ "$(fingerprint .copies)" = "$copies" ] || unsafe 'the dated copy has changed'
	if [ "$(fingerprint c)" = "$store" ]; then
		result='changes nothing'
	elif restores; then
		result='restores'
	else
		[[ $1 != key* ]] || fail 'the copy of the key is not used'
		go_back
		restores || unsafe 'the sheet does not restore the backup'
		result='restores from the dated copy'
	fi
	echo "borg $1: $result"
}

round='the recipe'
follow_recipe ''
scribble /dev/alpha/root 0 64
keep_state alpha good
deck 0 c backup create db
deck 0 c backup sheet --to "$tmp/sheet"
run_cron 1
{
	echo "xendeck() { \"$build/xendeck\" -c \"$tmp/c.conf\" \"\$@\"; }"
	sed -n 's/^ *\$ //p' "$tmp/sheet" | sed -E '/^(ssh|xendeck (host add|list|backup list|backup settings|protect))/d
	    s/ --start//; /config|restore/s/$/ --yes/'
} >"$tmp/steps"
for folder in db .xendeck .xendeck-keys; do
	as_intruder list --short --first 1 "$url/c/$folder" >"$tmp/archive.$folder"
done
mkdir "$tmp/work"
echo junk >"$tmp/work/junk"
tar -C "$tmp/work" -cf "$tmp/work/junk.tar" junk
cp -a "$vault" "$tmp/saved"
store=$(fingerprint c) copies=$(fingerprint .copies)
! as_intruder list "$url/.copies/2030-01-01/c/db" 2>"$tmp/err" || unsafe 'the login reaches the copies'
says err 'not allowed'

try 'key change-passphrase'
[ "$result" = restores ] || fail 'nothing was changed'
try delete
[ "$result" = 'restores from the dated copy' ] || fail 'nothing was deleted'

exhaustive || exit 0

commands_of >"$tmp/commands"
says commands '^key import$'
while read -r -u 3 command; do try "$command"; done 3< <(grep -vxE 'delete|key change-passphrase' "$tmp/commands")
exit $bad
