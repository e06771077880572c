#!/bin/bash
# A check of a backup is good, bad or unknown. Only evidence about the data makes it bad.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/vault.sh
. tests/lib/vault.sh
# shellcheck source=tests/lib/badborg.sh
. tests/lib/badborg.sh

configure 'backups = ( { match = "db"; every = "daily"; exclude = [ "xvdb" ]; } );'
truncate -s 4M /dev/alpha/root
scribble /dev/alpha/root 600 3
deck 0 c backup create db
old=$(backup_id)
scribble /dev/alpha/root 600 1
deck 0 c backup create db
new=$(backup_id)
save_store
disk=("backup=$new" vdev=xvda bytes=$((4 << 20)) "sum=$(cksum </dev/alpha/root)")
extracts() {
	step 0 extract "${disk[@]}" "file=$tmp/image"
	same "$tmp/image" /dev/alpha/root
	rm "$tmp/image"
}

round='a dropped link is reported, and the next backup tries again'
lose_journal
reset_store
once '* check *' "$link_drops"
deck 1 c backup verify db
deck 6 c alarms
says out 'db: could not verify .*Connection closed'
deck 0 c backup run
in_order 'is stored' pruned 'are intact'
deck 0 c alarms
once '* check *' "$link_drops"
deck 1 c backup verify db
deck 0 c protection
says out 'could not verify .* xendeck backup verify db'

round='no failure of borg is damage, unless borg says so'
reset_store
while IFS='|' read -r when script; do
	once "$when" "$script"
	step_fails 'cannot verify' verify
	is_unmarked
done <<END
* list *|$link_drops
* check *|exit 0
* check *|echo ImportError >&2; exit 1
* check *|$(borg_error LockTimeout)
*.manifest *|$link_drops
*.manifest *|printf 'format\t2\n'
*.xvda *|$link_drops
*.xvda *|borg "\$@" | head -c 1M; $link_drops
END

round="a read that differs once"
for script in 'borg "$@" | head -c 1M' 'borg "$@" | tr a b'; do
	once '*.xvda *' "$script"
	step 0 verify
	rm "$cache/settled"
done
once '*.manifest *' 'exit 0'
step 0 verify
once '*.xvda *' 'borg "$@" | tr a b'
step_fails 'does not match its checksum' extract "${disk[@]}" "file=$tmp/image"
says out 'A second read found .* intact'
[ ! -e "$tmp/image" ] || unsafe 'wrong data was given out'
rm "$tmp/image.1" # as the job's recovery would
is_unmarked

round="the user's settings of borg"
once '*.xvda *' "env >$tmp/env; borg \"\$@\""
BORG_LOGGING_CONF=$tmp/log.conf BORG_EXIT_CODES=modern BORG_JSON_INDENT=x BORG_NEW_PASSPHRASE=x extracts
lacks env '^BORG_(LOGGING_CONF|EXIT_CODES=modern|JSON_INDENT|NEW_PASSPHRASE)'

round='a wrapper of borg hides its log'
always '*' 'borg "$@" 2>/dev/null'
extracts
step_fails 'reported no result' verify
is_unmarked

round='damage counts, although the link drops afterwards'
reset_store
rot 600
always "*$old.manifest *" "$link_drops"
step_fails "is damaged: cannot verify backup $old" verify
says out '^xendeck-verdict: failed'
is_marked "$new"
[ ! -e "$cache/$old.verified" ] || fail 'the unread backup has a result'

# Reading /proc/self/mem at 0 fails as a bad sector does, or a wrong checksum in ZFS.
round='a file of the store cannot be read, twice'
behave
reset_store
ln -sf /proc/self/mem "$(find "$repository/data" -type f -printf '%s %p\n' | sort -n | sed -n '$s/.* //p')"
once '* list *' "borg \"\$@\" 2>$tmp/traceback; cat $tmp/traceback >&2; exit 2"
step_fails 'Input/output error' verify
says out '^xendeck-verdict: failed'

round='the same error, but then the link is gone'
reset_store
always '* list *' "[ -s $tmp/traceback ] || { $link_drops; }; cat $tmp/traceback >&2; : >$tmp/traceback; exit 2"
step_fails 'Connection closed' verify
is_unmarked

# COMMAND: another machine runs it just before the first manifest is read.
meanwhile() {
	behave
	reset_store
	rm -rf "$tmp/other"
	once '*.manifest *' "XDG_STATE_HOME=$tmp/other BORG_BASE_DIR=$tmp/other $1 >&2 </dev/null; borg \"\$@\""
}
other="$build/xendeck -c $tmp/c.conf"

round='a backup is deleted meanwhile'
meanwhile "$other task forget cluster=c vm=db backup=$new"
step 0 verify
says "${cache#"$tmp/"}/settled" "^$old .* intact"
is_unmarked

round='a backup vanishes meanwhile'
meanwhile "borg delete -a '$new.*' $repository"
step_fails "cannot verify backup $new" verify
step_fails "vanished from the store: $new" verify

round='a newer backup replaces all'
meanwhile "sh -c '$other backup create db && $other task prune cluster=c vm=db \"retention=--keep-last=1 --keep-hourly=0 --keep-daily=0 --keep-weekly=0 --keep-monthly=0\"'"
step 0 verify
says "${cache#"$tmp/"}/settled" ' intact'
lacks "${cache#"$tmp/"}/settled" "$old|$new"
exit $bad
