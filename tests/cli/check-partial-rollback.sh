#!/bin/bash
# A rollback must not take back only some of the disks that the snapshot was taken of.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

write() { scribble /dev/alpha/root 0 1 && scribble /dev/alpha/data 0 1 && keep_state alpha "$1"; }
is_at() { same {/dev/alpha,"$tmp/was/$1"}/root && same {/dev/alpha,"$tmp/was/$1"}/data; }

stop_all alpha
write old
deck 0 c snapshot db old --yes
write new
deck 0 c backup create db --yes

round='a restore has set one disk aside, with its snapshot'
deck 0 c backup restore db --disk xvdb --yes
deck 4 c snapshot rollback db old --yes
says err "snapshot 'old' of data is set aside.*xendeck rewind db --to db-replaced"
deck 4 c rewind db --to old --yes
is_at new

round='that disk is back, and a later one has no snapshot'
deck 0 c rewind db --to db-replaced --yes
deck 0 c disk add db 4M --yes
deck 0 c snapshot rollback db old --yes
is_at old
exit $bad
