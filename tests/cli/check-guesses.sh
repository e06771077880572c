#!/bin/bash
# What people type from other tools' habits works.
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
vms show web1|^net-sent
node inspect adler|^host +adler
fence device ls|^fence +adler
pool show vgs|vgs
backup show db1|^berlin +db1
backup status|^berlin +mail
forecast adler --cluster berlin|^If adler fails, VMs that restart: 6;
vm disk add web1 10G --dry-run|web1-
snapshot create db1 s1 --dry-run|snapshot /dev/vgs/db1
END
expect 2 --demo backup db1 --yes
says err '^The verbs of backup: '
expect 2 --demo backup restore db1 '' --stop --yes
expect 2 --demo restore db1 --as copy
says err 'xendeck backup restore'
expect 1 --demo pool show nowhere
says err "no pool is called 'nowhere'"

round='a VM whose name is a verb changes no command'
echo 'simulator = { hosts = ( { name = "h"; } ); vms = ( { name = "ls"; host = "h"; },
{ name = "create"; host = "h"; }, { name = "edit"; host = "h"; },
{ name = "log"; host = "h"; }, { name = "web"; host = "h"; } ); };' >"$tmp/c.conf"
deck 0 c snapshot ls web
says out '^VM '
deck 0 c snapshot create ls web --dry-run
says out "snapshot (/dev/vgs/|the disks of )ls "
deck 0 c def show edit
says out '^name = "edit"'
deck 0 c vm list log
says out '^log '

round='an entry of the settings has the common verbs'
chmod 600 "$tmp/c.conf"
for noun in network store; do
	[ $noun = store ] && option=(--location /mnt/spare) || option=(--bridge spare)
	deck 0 c $noun create extra "${option[@]}" --yes
	deck 0 c ${noun}s
	says out '(^| )extra '
	lacks out '^host '
	deck 0 c $noun show extra
	says out 'spare'
	deck 0 c $noun rm extra --yes
	deck 1 c $noun show extra
done
round=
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
