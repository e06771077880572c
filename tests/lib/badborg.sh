# shellcheck shell=bash disable=SC2034,SC2154
# A borg that misbehaves on request, and short ways to run one step. Source it after vault.sh.
#
#	once '* check *' 'exit 2'     the next borg whose words match runs that script instead
#	always PATTERN SCRIPT         each one does, until `behave`
#
# In the script, "$@" has borg's words, and `borg` is the real one. $tmp/calls lists all calls.
real_borg=$(command -v borg)
cache=$XDG_STATE_HOME/xendeck/backup-cache/c/db
install -D /dev/fd/0 "$tmp/bin/borg" <<END
#!/bin/bash
PATH=$PATH tmp=$tmp
echo "\$*" >>$tmp/calls
[[ -e $tmp/trick && " \$* " = \$(<$tmp/trick.when) ]] || exec $real_borg "\$@"
script=\$(<$tmp/trick)
[ ! -e $tmp/trick.once ] || rm $tmp/trick
eval "\$script"
END
PATH=$tmp/bin:$PATH
borg() { "$real_borg" "$@"; }

behave() { rm -f "$tmp"/trick*; }
always() { # PATTERN SCRIPT
	[[ ! -e $tmp/trick || ! -e $tmp/trick.once ]] || fail "no borg has matched $(<"$tmp/trick.when")"
	behave
	echo "$1" >"$tmp/trick.when"
	echo "$2" >"$tmp/trick"
}
once() { always "$@" && : >"$tmp/trick.once"; }

# MESSAGE-ID [MESSAGE]: prints a script that fails as borg does.
borg_error() {
	echo "echo '{\"type\": \"log_message\", \"levelname\": \"ERROR\", \"msgid\": \"$1\", \"message\": \"${2:-$1}\"}' >&2; exit 2"
}
link_drops=$(borg_error ConnectionClosed 'Connection closed by remote host')

step() { deck "$1" c task "${@:2}" token=1 cluster=c vm=db; } # CODE STEP ARGUMENT...
step_fails() {                                                # REGEX STEP ARGUMENT...
	step 1 "${@:2}"
	says err "$1"
}
is_unmarked() {
	! grep -qs '^xendeck-verdict: failed' "$tmp/out" || fail 'the verdict is bad'
	if [ -e "$cache/damaged" ] || grep -qs FAILED "$cache"/*.{verified,tested}; then fail 'a backup is marked'; fi
}
is_marked() { grep -qs FAILED "$cache/$1.verified" || unsafe "the damaged backup $1 would be restored"; } # ID

# The repository and all that this machine knows of it, to begin each round with.
save_store() { tar -C "$tmp" -cSf "$tmp/saved.tar" store state/xendeck/backup-cache .cache none/borg; }
reset_store() {
	rm -rf "$tmp"/{store,state/xendeck/backup-cache,.cache,none/borg}
	tar -C "$tmp" -xpf "$tmp/saved.tar"
}
archives() { borg list --short "$repository" | grep -v ^expected | xargs; }
has_archives() { [ "$(archives)" = "$*" ] || unsafe "the store has $(archives), not $*"; }
