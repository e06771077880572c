#!/bin/bash
# alpha runs Debian 13, and beta 12. Each dies in turn, and must rejoin afterwards. The
# pair must also return from a power cut after the newer Pacemaker has led.
# long
export SUITE=bookworm
# The sandbox has no network to build an image with.
[ "$EUID" != 0 ] || newer=$(SUITE=trixie "$(dirname "$0")/image") || exit 2
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/rig.sh"

# shellcheck disable=SC2317 # wait_for calls it
is_member() { on "$2" crm_node -p | grep -w "$1"; } # HOST PEER
is_unverified() { deck status | grep "unverified.*: $1\$"; } # HOSTS

fail_over() { # FROM TO
	say "$1 dies"
	power_off "$1"
	must wait_for 300 runs_only db "$2"
	cmp $R/db.expected "$R/$2/vg0/db" || unsafe 'db has lost data'
	must wait_for 100 not is_member "$1" "$2"
	must deck fence "$1" off --yes
	must deck fence "$1" on --yes
	must wait_slowly 400 status_says "$2 fails: db.*would restart"
}

grep -qx VERSION_CODENAME=bookworm /etc/os-release || skip 'needs a xendeck that was built on Debian 12'
set -e
prepare_site
RIG_IMAGE=$newer install_host alpha
install_host beta
RIG_IMAGE=$newer layer=$R/alpha/root add_libconfig
cluster_more='fence_verified_only = false;' configure_xendeck
set +e
for host in alpha beta; do
	power_on $host
	must wait_for 200 is_booted $host
done
must on alpha grep trixie /etc/os-release

vm db alpha thin
must cp $R/alpha/vg0/db $R/db.expected
enable_ha
protect db
deck status
is_unverified 'alpha and beta' || fail 'the status hides the untried devices'
fail_over alpha beta
wait_slowly 120 is_unverified beta || fail 'off and on has not verified the device of alpha'
fail_over beta alpha

say 'beta shuts down, then alpha loses power'
on beta systemctl poweroff
must wait_for 200 not is_on beta
must wait_for 200 has_guard alpha
power_off alpha
power_on beta
power_on alpha
must wait_for 400 runs_only db alpha
must wait_slowly 400 is_armed
[ "$(starts_of db)" = 4 ] || fail 'db was not restarted once for each failure'
finish
