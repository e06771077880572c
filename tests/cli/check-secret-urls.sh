#!/bin/bash
# A secret in a URL reaches the settings and config get KEY, and nothing else.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

hides() { # CODE ARGS...
	deck "$1" c "${@:2}"
	! grep -r hunter2 "$tmp"/{out,err,state} || fail 'the secret is out'
}
mkdir -p "$tmp/state"

for setting in 'heartbeat http://127.0.0.1:1/hunter2' 'backup.db.freeze curl ftp://me:hunter2@127.0.0.1:1/' \
    'history postgresql://me:hunter2@127.0.0.1:1/xen'; do
	key=${setting%% *} url=${setting#* }
	chmod 644 "$tmp/c.conf"
	hides 0 config set "$key" "$url" --dry-run --verbose
	says err 'only the owner and the group'
	hides 0 config set "$key" "$url" --json
	[ "$(stat -c %a "$tmp"/c.conf{,.old} | sort -u)" = 640 ] || fail 'all users can read the URL'
	deck 0 c config get "$key"
	[ "$(<"$tmp/out")" = "$url" ] || fail 'a script does not get the value'
done
hides 0 config get
hides 0 config get backup.db --json
hides 0 config check -v
says out '^history = "postgresql://127.0.0.1:1/\.\.\.";'
cp "$tmp/out" "$tmp/copy.conf"
deck 3 copy config check
says err 'is masked; write it in full'
hides 0 config unset history
hides 0 notify add --webhook http://127.0.0.1:1/hunter2 --dry-run --verbose
hides 1 notify add --webhook http://127.0.0.1:1/hunter2 --json
hides 0 template add t 'http://me:hunter2@127.0.0.1:1/t.img' --checksum "sha1:$(printf %040d 0)" --dry-run --verbose
hides 0 history --json
echo 'history = postgresql://me:hunter2@127.0.0.1:1/xen;' >>"$tmp/c.conf"
hides 3 config check
