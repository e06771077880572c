# shellcheck shell=sh
# on|off FIRST SECOND: routes TCP for a peer's FIRST address through its SECOND one, or
# ends that. Prints what it has changed. Pings and Corosync stay on their own link, so
# they still show its state. backends/hasetup/systemd_units.c and ha.sh know the table's number too.
set -eu
PATH=$PATH:/usr/sbin:/sbin
table=5405 first=$2 second=$3
tcp=6 # its name would need /etc/protocols
case $first in *:*) family=-6 ;; *) family=-4 ;; esac
case $second in *:*) gateway=inet6 ;; *) gateway=inet ;; esac

rule() { ip $family rule "$1" to "$first" ipproto $tcp table $table; }
has_rule() { [ -n "$(ip $family rule show to "$first" table $table)" ]; }
route_word() { ip -o route get "$1" | sed -n "s/.* $2 \([^ ]*\).*/\1/p"; } # ADDRESS KEY

# If the first link passes pings, a firewall has stopped only Corosync.
if [ "$1" = off ] || ping -n -c 1 -w 1 -- "$first" >/dev/null 2>&1; then
	has_rule || exit 0
	rule del
	ip $family route flush "$first" table $table
	echo "TCP to $first takes its own link again"
	exit
fi

# A mirror is not encrypted, so it must not move from a private link to the LAN.
device=$(route_word "$second" dev)
! ip $family route show default | grep -qF " dev $device " || exit 0

source=$(route_word "$first" src)
ip $family route replace "$first" via $gateway "$second" ${source:+src "$source"} table $table
! has_rule || exit 0
rule add
echo "TCP to $first takes a detour through $second"
