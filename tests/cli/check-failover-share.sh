#!/bin/bash
# A failover of old hosts' guests without a UUID, which no console or guard has seen.
# tier: all
# shellcheck source=tests/lib/nas.sh
. "$(dirname "$0")/../lib/nas.sh"

fail_over() { deck "$1" no-alpha failover alpha --confirm-down alpha --yes; } # CODE

without alpha
for h in alpha beta; do mount_share $h; done
for vm in web mail; do
	truncate -s 1M "$tmp/export/$vm.img"
	pvh_guest alpha $vm "$nas/$vm.img,raw"
	cp "$tmp/alpha/etc/$vm.cfg" "$tmp/beta/etc"
done
at beta truncate -s 1M /run/own/spare.img
pvh_guest beta spare /run/own/spare.img,raw
at beta xl destroy spare

round='the journal has the start of one'
at alpha "xl destroy web && xl destroy mail"
deck 0 c start web --on alpha --yes
at alpha xl create etc/mail.cfg
stop_all alpha
fail_over 1
has_guests beta web
says err 'unknown whether mail ran on alpha.*xendeck start mail --confirm-down mail$'
lacks err 'web|spare'

round='there is no journal'
lose_journal
fail_over 1
says err 'unknown whether mail ran on alpha'
deck 0 no-alpha start mail --confirm-down mail --yes
fail_over 0
exit "$bad"
