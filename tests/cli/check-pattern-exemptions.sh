#!/bin/bash
# An exemption that is given with a pattern reaches only the VMs that exist.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

box() { expect 0 --demo=sandbox "$@" --yes; }

box protect 'db*' --exclude xvdb --keep-daily 20
says err 'Future VMs .* but no exclusion'
box rule set 'db*' --domain-controller no --start-order 2
says err '^Each of these 2 VMs is no domain controller' # a line each would fill the preview
box unprotect 'web*'
expect 0 --demo=sandbox config get
says out '^backup.db1.exclude'
says out '^backup.db\*.keep_daily +20'
says out '^vm.db1.domain_controller +no'
says out '^vm.db2.domain_controller +no'
says out '^vm.db\*.start_order +2'
grep -E '^(backup.db\*.exclude|vm.db\*.domain_controller|backup.web\*.every +0|replica.web\*.to +none)' "$tmp/out" &&
	unsafe 'a future VM is exempt'
box create -t debian12 -r 512M -f 10G,5G db5
lacks err 'without xvdb'
exit $bad
