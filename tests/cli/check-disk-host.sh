#!/bin/bash
# Both hosts define a stopped VM, whose disks are on alpha. Commands must find them
# there, also when beta answers first.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

stop_all alpha
cp "$tmp"/{alpha,beta}/etc/db.cfg
finds_disks() {
	echo 1 >"$tmp/alpha/slow.list"
	deck 0 c delete db --dry-run
	says err '/dev/alpha/root on alpha'
	deck 0 c snapshot db now --dry-run
	says out '^alpha: .*/dev/alpha/root'
	rm "$tmp/alpha/slow.list"
}

round='it has never run'
finds_disks

round='it ran on alpha, and beta has other volumes for it'
deck 0 c start db --on alpha
deck 0 c kill db --yes
sed -i s,/dev/alpha,/dev/beta,g "$tmp/beta/etc/db.cfg"
truncate -s 1M /dev/beta/{root,data}
finds_disks
