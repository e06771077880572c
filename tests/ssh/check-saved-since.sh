#!/bin/bash
# What a VM was saved to is only offered as long as it has not run since, whoever
# started it: its memory would destroy the disks.
export LOGINS=real
uuids=yes
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh
sshd=

world h1
logs=$tmp/health/var/log/xen
mkdir -p "$logs"
for vm in web1 web2 web3; do
	guest h1 $vm
	runs h1 $vm
	touch "$logs/xl-$vm.log"
done
serve_env=HEALTH_ROOT=$tmp/health serve h1
cat > "$tmp/c.conf" <<X
journal = "$tmp/journal.db"
clusters = ( { name = "c"; hosts = ( $(hosts h1) ); } );
X

# Started by hand, and ended by a console, that has seen to it that there was one.
deck 0 c save web1 --yes
runs h1 web1
deck 0 c kill web1 --yes
deck 4 c restore web1 --yes
says err 'web1 has run since it was saved'

# The same between two of them.
deck 0 c save web2 /srv/first.save --yes
runs h1 web2
deck 0 c save web2 /srv/second.save --yes
deck 4 c restore web2 /srv/first.save --yes
says err 'Risk: the disks of web2 may be newer than /srv/first.save'
deck 0 c restore web2 --dry-run
says out 'xl restore /srv/second.save'

# Nothing came of it: its disks are as they were.
deck 0 c save web3 --yes
echo 'xc: error: not enough memory' > "$tmp/h1/fail.restore"
deck 1 c restore web3 --yes
rm "$tmp/h1/fail.restore"
deck 4 c start web3 --yes
says err 'Risk: web3 was saved .* xendeck restore web3'
deck 0 c restore web3 --yes

# Only xl's log shows that xendomains has run it in between.
deck 0 c save web3 /srv/third.save --yes
touch -d '1 minute' "$logs/xl-web3.log"
deck 4 c restore web3 --yes
says err 'Risk: .* it has run since'
deck 0 c start web3 --yes

deck 0 c start web2 --lose-unwritten --yes

exit $bad
