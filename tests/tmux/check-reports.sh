#!/bin/bash
# The shell's reports in the console: from its own state, or from a new process.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
export XENDECK_SIM_QUIET=1

enter() {
	keys -l "$1"
	keys Enter
}

start 80 24
run "$xendeck --demo"
wait_for_demo

enter :adler
enter xoutlook
wait_for 'If adler fails: [0-9]+ VMs restart'
keys Right
wait_for 'If bussard fails: [0-9]+ VMs restart'
keys q
enter ':outlook --cluster berlin --if "memory web1 3G"'
wait_for '^bussard +[0-9]'
keys q
enter ':fit 4G'
wait_for 'more VMs? of 4G'
enter ':guard status'
wait_for 'lab: failover is manual'
enter ':config check'
wait_for '2 clusters, 6 hosts: no errors'
enter ':alarms history'
wait_for '^SUBJECT +WHAT'
enter ':fit'
wait_for 'Missing SIZE'

# Only this console knows that the host has failed.
enter :adler
enter X
wait_for 'Failover'
enter ':fit 4G'
wait_for '^xendeck: .*(no answer|adler)'

quit_after_jobs Q
