#!/bin/bash
# scenario.sh HOSTS LINKS short|default bmcs|manual addresses|names OPTION...: sets
# up one cluster, and hands it to walk.py with the options.
# run.py starts this.
# shellcheck source=tests/cluster/rig.sh
. "$(dirname "$0")/../rig.sh"

need aiosmtpd
names=(alpha beta gamma)
export links=$2 naming=$5
vm_more="vif = [ 'bridge=xenbr0' ]"
conf_more='
	storage = { backup_store = "/xen/store"; };
	vms = ( { match = "dns"; autostart = "yes"; } );
	replicas = ( { match = "db*"; to = [ "alpha", "beta" ]; every = "1 min"; max_loss = "1 h"; } );'
if [ "$3" = short ]; then
	export post_s=4
	cluster_more='fence_delay = "3 s"; boot_grace = "1 min"; fence_interval = "30 s";'
	conf_more+='refresh = "4 s";' # saves CPU
fi
[ "$4" = bmcs ] || export bmcs=no
# shellcheck source=tests/cluster/lib/dns.sh
[ "$naming" = addresses ] || . "$rig/lib/dns.sh"

boot "${names[@]:0:$1}"
for host in "${hosts[@]}"; do echo 2 >"$R/xen/$host/slow.incoming"; done # its memory arrives
mkdir $R/xen/store
vm db1 alpha thin
vm db2 beta thin
vm web alpha
vm dns "${hosts[-1]}"
[ "$naming" = addresses ] || use_dns
must deck ha enable ${bmcs:+--manual} --yes
pass_devices
/usr/bin/python3 -Bu "$rig/storm/walk.py" --timers "$3" "${@:6}" || exit 1
finish
