#!/bin/bash
# One command starts the replicas of all VMs that a failed pool has stopped.
# shellcheck source=tests/lib/mirror.sh
. "$(dirname "$0")/../lib/mirror.sh"

names_on() { domains "$1" | tr , '\n' | cut -d ' ' -f 1 | sort | xargs; } # HOST
runs_only() { [ "$(names_on "$1")" = "$2" ] || fail "$1 runs $(names_on "$1")"; } # HOST 'VM...'

for vm in big idle plain web; do
	guest alpha $vm
	echo "disk = [ '/dev/alpha/$vm,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	truncate -s 1M /dev/alpha/$vm
done
sed -i 's/^memory.*/memory = 30000/' "$tmp/alpha/etc/big.cfg"
deck 0 c set web --priority 1 --yes
deck 0 c start big plain web --yes
for vm in big db idle web; do deck 0 c replicate $vm --to beta; done
deck 4 c replica choose db --on beta --start --all --yes

mkdir -p "$tmp/alpha/root/sys/module/dm_thin_pool"
mv "$bin/dmsetup" "$tmp/dmsetup"
install /dev/fd/0 "$bin/dmsetup" <<END
#!/bin/sh
[ "\$*" = 'status --noflush' ] || exec $tmp/dmsetup "\$@"
echo 'alpha-pool-tpool: 0 1 thin-pool Fail'
END
prints 'replica choose [a-z]+ --on beta --start --all' status || fail 'the advice is for one VM'

round='no VM fits'
deck 0 c config set host.beta.reserve 70G --yes
deck 1 c replica choose db --on beta --start --all --yes
says err 'web needs .* more on beta'
runs_only alpha 'big db plain web'

round='one VM does not fit, and the first cannot be killed'
deck 0 c config set host.beta.reserve 40G --yes
install /dev/fd/0 "$tmp/alpha/xl.destroy" <<'END'
#!/bin/sh
! grep -q '^web ' "doms/$1" && rm "doms/$1"
END
deck 1 c replica choose db --on beta --start --all --yes
says err 'big stays down: .*needs'
[ "$(names_on beta)" = db ] || unsafe "beta runs $(names_on beta)"
runs_only alpha 'big plain web'

round='the rest, after an attempt that has only killed them'
rm "$tmp/alpha/xl.destroy"
deck 0 c config set host.beta.reserve 1G --yes
touch "$tmp/beta/pool-failed"
deck 1 c replica choose big --on beta --start --all --yes
runs_only alpha plain
rm "$tmp/beta/pool-failed"
deck 0 c replica choose big --on beta --start --all --yes
runs_only beta 'big db web'
runs_only alpha plain
[ ! -e "$tmp/beta/etc/idle.cfg" ] || unsafe 'a stopped VM has lost its writes'
exit "$bad"
