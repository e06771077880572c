#!/bin/bash
# What becomes of set's rules, and of a check, in a rename.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

round='the name of a former partner'
guest alpha web
deck 0 c set db --apart-from web --home alpha
deck 0 c checks add db --tcp 5432 --address 127.0.0.1
deck 0 c config set backup.db.every daily
rm "$tmp/alpha/etc/web.cfg"
deck 0 c rename db web --yes
lacks c.conf '"db"|apart'
says c.conf 'match = "web"; inherit = true; every'
says c.conf 'match = "web"; inherit = true; home'
says c.conf 'vms = . "web" .; type'
