#!/bin/bash
# A manual failover to a replica, in the demo.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

enter() { keys -l "$1" && keys Enter; }

XENDECK_CLOCK+=' speed=3'
start 120 40
run "$xendeck --demo"
wait_for 'hosts 6/6'
enter ':replicate sandbox2 --to spatz'
wait_for 'REPLICA'
enter ':replica list'
wait_for 'sandbox2 +zeisig +spatz .* ok'
keys Escape
enter ':zeisig'
wait_for '^>.*zeisig'
keys X
keys Enter
wait_for 'O Fail'
keys O
wait_for 'starts from its replica of'
keys Enter
wait_for 'sandbox2 starts from its replica of .* old\. What it wrote'
