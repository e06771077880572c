#!/bin/bash
# Commands as xl and xm spell them.
# tier: all
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"

plans() { # REGEX ARGS...
	expect 0 --demo "${@:2}" --dry-run
	says out "$1"
}

plans 'xl destroy' destroy web1
plans 'migrate .*falke' migrate web1 falke --live
plans 'xl mem-set [0-9]+ (2048m|2097152k)' mem-set web1 2048
plans 'phy:/dev/vg/new,xvdc,w' block-attach web1 phy:/dev/vg/new xvdc w
plans 'vdev=xvdc,target=/dev/vg/new' block-attach web1 target=/dev/vg/new vdev=xvdc
plans 'xl block-detach' block-detach web1 xvda
plans "'bridge=br1' 'model=e1000' 'script=vif-bridge-filtered'\$" network-attach web1 bridge=br1 model=e1000
plans 'xl network-detach' network-detach web1 0
plans 'falke: start web4 +xl create.*web4.cfg' create /etc/xen/web4.cfg --on falke
plans 'xl create' start web4 --confirm-down web4
expect 4 --demo create web1.cfg
expect 1 --demo create /root/web4.cfg
expect 2 --demo sched web1 period=10000 budget=4000
says err 'need the rtds scheduler'
expect 2 --demo sched web1 period=10000 weight=5

cat > "$tmp/half.conf" <<'X'
clusters = ( { name = "c"; hosts = ( { name = "a"; transport = "sim"; },
	{ name = "b"; transport = "local"; observer = "agent"; agent = "/bin/false"; sudo = "no"; } ); } );
simulator = { hosts = ( { name = "a"; memory = "8 GiB"; cpus = 4; } );
	vms = ( { name = "web"; host = "a"; memory = "1 GiB"; dormant = true; } ); };
X
deck 5 half migrate web a
says err 'on the hosts that answered'

mock() {
	name=$*
	python3 tests/lib/fakehost.py "$build/xendeck" "$tmp/case" "$@" --dry-run > "$tmp/out" 2> "$tmp/err"
}
mkdir "$tmp/case"
echo '{"info": {"xen_scheduler": "rtds"}, "doms": [{"name": "rt"}, {"name": "h1"}]}' > "$tmp/case/host.json"
mock sched rt period=10000 budget=4000 extratime=0
says out 'xl sched-rtds -d 1 -v all -p 10000 -b 4000 -e 0'
mock migrate rt h1
says err 'h1 is both a VM and a host'
exit $bad
