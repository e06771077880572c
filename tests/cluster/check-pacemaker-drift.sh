#!/bin/bash
# An administrator changes Pacemaker or Corosync, and forgets it. Each time, status
# must advise ha enable, which must arm HA again without a fence or a restart.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# shellcheck disable=SC2317 # wait_for calls them
{
	advises_cure() { deck status | grep 'Next: xendeck ha enable'; }
	is_cured() { is_armed && ! advises_cure; }
}

drift() { # HOST SCRIPT
	say "on $1: $2"
	must on "$1" sh -ec "$2"
	must wait_slowly 200 advises_cure
	must deck ha enable --yes
	must wait_slowly 300 is_cured
	must nobody_fenced
	must find_guard
}

boot alpha beta
vm web alpha
enable_ha
drift alpha 'crm_attribute --name maintenance-mode --update true; crm_attribute --name stonith-enabled --update false'
drift "$peer" "crm_standby --lifetime reboot --update on; crm_attribute --node $guard --name maintenance --update on"
drift alpha 'crm_resource -r xd-.guard --meta -p target-role -v Stopped; crm_resource -r xd-.power --meta -p is-managed -v false'
drift "$peer" 'systemctl disable --now pacemaker corosync; systemctl mask corosync'
drift alpha "crm_resource -r xd-.guard --ban --node $guard; crm_resource -r xd-.power -t primitive --delete"
drift beta 'systemctl disable pacemaker'
[ "$(starts_of web)" = 1 ] || fail 'web was restarted'
finish
