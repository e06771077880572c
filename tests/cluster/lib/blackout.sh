# shellcheck shell=bash
# A pair for the scenarios in which both hosts lose power.

set_up_pair() {
	boot alpha beta
	vm web alpha
	vm mail beta
	vm old beta
	vm db alpha thin
	enable_ha
	protect db
	must deck shutdown old --yes
}

vms_are_back() { runs web && runs mail && runs_only db alpha; }

expect_recovery() {
	must wait_for 300 vms_are_back
	must wait_slowly 200 is_armed
	not runs old || fail 'a stopped VM runs'
	nobody_fenced || unsafe 'a host was fenced'
}
