#!/bin/bash
# A step gets its arguments and its job's settings privately, whatever becomes of the file.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mv "$tmp/alpha/bin/lvcreate" "$tmp/lvcreate"
meanwhile() { # COMMAND: it runs whenever a volume or snapshot is created
	printf '#!/bin/sh\n%s\nexec %s/lvcreate "$@"\n' "$1" "$tmp" | install /dev/fd/0 "$tmp/alpha/bin/lvcreate"
}

is_recovered() {
	has_volumes alpha "$before"
	[ "$(domains alpha)" = 'db -b----,' ] || fail 'db does not run'
}

round='a VNC password'
echo "vncpasswd = 'swordfish$$'" >>"$tmp/alpha/etc/db.cfg"
meanwhile "ps axeww -o args | grep -F $tmp >>$tmp/processes"
deck 0 c replicate db --to beta
says processes 'task replicate'
lacks processes "swordfish$$|/dev/alpha/root,raw"
grep -rq "swordfish$$" "$tmp/beta/copies" || fail 'the replica lacks the definition'

round='a typo, and then a failure'
before=$(volumes alpha)
meanwhile "echo 'mosue = false;' >>$tmp/c.conf; case \$* in *data*) exit 5 ;; esac"
deck 1 c backup create db
lacks err mosue
lacks out mosue
is_recovered
exhaustive || exit 0

round='another address, store and read_only; an include with a relative path'
mkdir "$tmp/parts"
(umask 077 && echo sesame >"$tmp/parts/phrase")
echo "storage = { backup_store = \"$tmp/first\"; backup_passphrase_file = \"phrase\"; };" >"$tmp/parts/store.conf"
alpha_port=1 configure 'read_only = true;'
mv "$tmp/c.conf" "$tmp/edited.conf"
configure
sed -i 's|^.*storage = .*|@include "parts/store.conf"|' "$tmp/c.conf"
meanwhile "cp $tmp/edited.conf $tmp/c.conf; rm -f $tmp/parts/store.conf"
deck 0 c backup create db
BORG_PASSPHRASE=sesame borg list "$tmp/first/c/db" >"$tmp/out"
says out manifest

round="an earlier guard's command line, with read_only"
configure 'read_only = true;'
deck 4 c task remove host=beta path=/dev/beta/other
deck 0 c task clean host=beta token=1
deck 2 c task clean

round='the steps after a job has saved settings'
configure
meanwhile :
lose_journal # so that a backup is due
deck 0 c protect db --backup daily --keep-last 17 --yes
deck 0 c backup settings --store "$tmp/store" --to "$tmp/stored.conf"
says stored.conf 'keep_last = 17'

for edit in 'mosue = false;' 'read_only = true;'; do
	round="a command is killed after $edit"
	configure
	rm -f "$tmp"/{creating,go}
	before=$(volumes alpha)
	meanwhile "case \$* in *data*) touch $tmp/creating; until [ -e $tmp/go ]; do sleep 0.1; done; exit 5 ;; esac"
	begin -c "$tmp/c.conf" backup create db
	until_true 120 test -e "$tmp/creating" || fail 'no snapshot'
	configure "$edit"
	kill -9 -- "-$pid"
	ends 137
	touch "$tmp/go"
	pause=0.4 until_true 120 nobody_carries_on || fail 'the background process stays'
	is_recovered
done
exit $bad
