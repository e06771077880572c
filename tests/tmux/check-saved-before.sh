#!/bin/bash
# A VM was saved before this console came: it knows from which file it goes on.
uuids=yes
# shellcheck source=dom0.sh
. "$(dirname "$0")/dom0.sh"

world h1
guest h1 web1
runs h1 web1
install -D /dev/null "$work/health/var/log/xen/xl-web1.log" # it shows no later run
serve_env=HEALTH_ROOT=$work/health serve h1
cat > "$work/conf" <<X
journal = "$work/journal.db";
clusters = ( { name = "c"; hosts = ( $(hosts h1) ); } );
X
"$xendeck" -c "$work/conf" save web1 /srv/web1.save --yes || fail 'it is not saved'

start 80 24
run "$xendeck -c $work/conf"
wait_for 'hosts 1/1 +VMs 0/1'
keys ':restore web1' Enter
wait_for '/srv/web1.save'
wait_for 'Saved on h1'
keys Enter
wait_for 'xl restore /srv/web1.save'
keys y
wait_for 'hosts 1/1 +VMs 1/1'
quit_after_jobs q
