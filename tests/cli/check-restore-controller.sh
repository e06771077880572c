#!/bin/bash
# A domain controller that only a rule has marked stays one when that rule is lost.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

restores() { # NAME ARGUMENT...
	local restored=$1
	shift
	deck 4 c backup restore "$@" --yes
	says err 'db is one of several domain controllers'
	deck 0 c backup restore "$@" --old-controller --yes
	deck 0 c config get
	says out "^vm.c/$restored.domain_controller *yes"
}

round='a backup from before the guest was known as Windows'
deck 0 c backup create db --yes
echo 'viridian = 1' >>"$tmp/alpha/etc/db.cfg"
deck 4 c backup restore db --stop --yes
says err 'if db is one of several domain controllers'
sed -i /viridian/d "$tmp/alpha/etc/db.cfg"

deck 0 c rule set db --domain-controller yes --yes
deck 0 c backup create db --yes
deck 0 c rule delete db --yes
rm -r "$tmp"/alpha/doms/* "$tmp/alpha/etc/db.cfg" /dev/alpha/{root,data}

round='all VMs'
restores db --all --on alpha

round='one VM'
deck 0 c config unset vm.c/db --yes
restores dc db --as dc

round='a present answer wins'
deck 0 c rule set db --domain-controller no --yes
deck 0 c backup restore db --yes
