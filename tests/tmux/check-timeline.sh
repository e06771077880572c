#!/bin/bash
# In the sandbox, the Backups tab rewinds a VM, undoes that, and makes copies.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# choose WORD: that line of the chosen point's menu.
choose() {
	keys Enter
	wait_for 'Isolated copy'
	keys "$1" Enter
}

DEADLINE=60
start 120 40
run "$xendeck --demo=sandbox"
wait_for 'hosts 2/2'
keys 3
wait_for '>db1 +surge +hourly'
wait_for 'before the surge: today 09:30'
keys Left Left Left Left
wait_for 'Backup of today 09:30'

choose rewind
wait_for 'db1 goes back to .*09:30'
wait_for 'Type db1 to confirm'
sleep 2.5 # a person reads the question, whose plan has the time in a name
keys db1 Enter
wait_for '>db1 .*○'
wait_for 'u Undo'
keys Right Right Right Right Right
wait_for 'The VM had them until a restore replaced them'
wait_for 'Name: db1-replaced'

keys u # the rewind may still be starting db1, which is paused meanwhile
wait_for 'Type db1 to confirm'
keys db1 Enter
wait_for 'Name: db1-rewound'

exhaustive || exit 0
keys Left
wait_for 'Backup of today 13:30'
choose isolated
wait_for 'As copy +db1-copy'
wait_for 'db1-copy has no network'
keys Enter
wait_for 'y confirms'
keys y
wait_for '^ db1-copy '
