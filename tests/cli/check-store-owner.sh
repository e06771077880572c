#!/bin/bash
# What a store's owner does beside the backups: its server compacts, and the passphrase changes.
thin_hosts=alpha
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/lib/recipe.sh
. tests/lib/recipe.sh

# The server's borg takes the lock before or after the next disk is stored.
backs_up_beside_compaction() { # before|after SECONDS
	install -D /dev/fd/0 "$tmp/path/borg" <<-END
		#!/bin/sh
		compact() {
			setsid $(command -v borg) with-lock $vault/c/db sh -c 'touch $tmp/locked; sleep $2' </dev/null >/dev/null 2>&1 &
			until [ -e $tmp/locked ]; do sleep 0.1; done
		}
		case \$* in *--paths-from-stdin*) ;; *) exec $(command -v borg) "\$@" ;; esac
		[ $1 = after ] || compact
		$(command -v borg) "\$@" || exit
		[ $1 = before ] || compact
	END
	PATH=$tmp/path:$PATH deck 0 c backup create db
	rm "$tmp/locked" || fail 'nothing has taken the lock'
	until_true 60 test ! -e "$vault/c/db/lock.exclusive" || fail 'the lock stays'
}
change_passphrase() { # NEW
	for folder in db .xendeck; do BORG_NEW_PASSPHRASE=$1 as_intruder key change-passphrase "$url/c/$folder"; done
	passphrase=$1
}
tell_xendeck() { echo "$passphrase" >"$(echo "$tmp"/backup-*.password)"; }
lose_key() { sed -i '/^key/,$d' "$vault/c/db/config"; }
extracts() {
	rm -rf "$tmp/disk" "$tmp/new"
	deck 0 c backup extract db --disk xvda --to "$tmp/disk" --yes
	same "$tmp/disk" /dev/alpha/root
}

round='the server compacts between two steps'
follow_recipe ''
scribble /dev/alpha/root 0 64
backs_up_beside_compaction after 4

round='the next backup copies the key of a new passphrase'
change_passphrase second
tell_xendeck
deck 0 c backup create db
lose_key
new_machine extracts

round='a backup falls into a change of the passphrase'
change_passphrase third
deck 0 c backup create db
rm -r "$vault/c/.xendeck-keys"
tell_xendeck
extracts

exhaustive || exit 0

round='the server compacts for longer than a backup waits for another'
backs_up_beside_compaction before 35
exit $bad
