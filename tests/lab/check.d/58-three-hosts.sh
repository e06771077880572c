# shellcheck shell=bash disable=SC2034,SC2154
# Optional profile: with three hosts, plans have a choice. A rule keeps two guests
# apart through an evacuation, and through a failover by guard.
guests='check-live check-cold'
cleanup() {
	ha_done
	lab down
	lab up --fresh alpha beta
}

hosts_of() { # GUEST
	local h
	for h in $(hosts_on); do ! guest_runs "$h" "$1" || echo "$h"; done | xargs
}
run_on() { says "^($1)\$" echo "$(hosts_of check-live), $(hosts_of check-cold)"; } # REGEX

lab up gamma
xendeck_ready
check "the agent is installed on gamma" agent_to gamma
sed -i "s|hosts = (|& { name = \"gamma\"; address = \"10.77.0.3\"; user = \"root\"; observer = \"agent\"; \
    key = \"$state/id_ed25519\"; known_hosts = \"$state/known_hosts\"; },|" "$conf"
echo 'groups = ( { name = "pair"; vms = [ "check-*" ]; keep = "apart"; } );' >>"$conf"
on gamma 'echo XENDOMAINS_SAVE= >>/etc/default/xendomains'
bmc_add gamma
ha_ready 'on_host_down = "auto";'
live_and_cold
on alpha 'tar -C /etc/xen -c check-live.cfg check-cold.cfg' | on gamma 'tar -C /etc/xen -x'

check "alpha is evacuated" ends 0 . xd evacuate alpha --yes --cold
check "to both other hosts" run_on 'beta, gamma|gamma, beta'
dying=$(hosts_of check-cold) staying=$(hosts_of check-live)
domid=$(domain "$staying" check-live)

guard_start
check "guard is armed" armed
lab power "$dying" off
check "guard fails $dying over" guard_says "fail over $dying: 1 VM started"
check "to the empty host" run_on "$staying, alpha"
check "the other guest is left alone" says "^$domid\$" domain "$staying" check-live
check "$dying stays off" power_is "$dying" off
