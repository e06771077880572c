#!/bin/bash
# What people type from other tools' habits works if it only reads.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

while IFS='|' read -r line meant; do
	read -ra words <<<"$line"
	expect 0 --demo "${words[@]}"
	says out "$meant"
done <<'END'
status web1|^net-sent
list --all|^web4
dominfo web1|^net-sent
host list|^habicht
log|back up 4 VMs
version|^xendeck [0-9]
END
exhaustive || exit 0

for growth in '--grow-disk-by|10G' '--grow-disk-by|xvda=10G' '--grow-disk-by|+10G' '--grow-disk|by 10G' '--grow-disk|xvda by 10G'; do
	expect 0 --demo set web1 "${growth%|*}" "${growth#*|}" --yes
	says err 'disk xvda: 8G -> 18G'
done
expect 2 --demo set web1 --grow-disk-by 1G --grow-disk 20G

expect 0 --demo info web1
says out '^net-sent +[0-9]+ B/s$'
ask 0 '' --demo info web1
says out '^net-sent +[0-9.]+[KM]B/s'
lacks out ' KiB'
