#!/bin/bash
# guard makes the replicas of 200 stopped VMs with a disk of 1 MiB each, beside a tenth
# of them. The hosts are mocks behind a real sshd, and share the cores with guard.
# VMS='20 200' sets the numbers.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# The usual mock starts a process for each snapshot.
rm "$tmp/alpha/bin/lvs"
cat >"$tmp/alpha/bin/lvs" <<'X'
#!/bin/sh
vg=${FAKE##*/}
case $* in *'-o lv_attr'*) exec echo '  Vwi-a-tz--' ;; esac
echo "  $vg|pool|1048576|twi-aotz--||1|vg-$vg||pool-$vg"
find "/dev/$vg" -type f -printf "  $vg|%f|1024|Vwi-a-tz--|pool|50|vg-$vg||lv-%i\n"
X
chmod +x "$tmp/alpha/bin/lvs"
stop_all alpha
configure 'replicas = ( { match = "*"; to = [ "beta" ]; every = "1 h"; } );'

has_all() { [ "$(grep -c 'sent .* to the replica of vm' "$tmp/out")" -ge "$1" ]; }

for n in ${VMS:-20 200}; do
	rm -rf /dev/{alpha,beta}/* "$tmp"/{alpha,beta}/{etc/*,copies} "$XDG_STATE_HOME"
	for i in $(seq "$n"); do
		guest alpha "vm$i"
		echo "disk = [ '/dev/alpha/disk$i,raw,xvda,rw' ]" >>"$tmp/alpha/etc/vm$i.cfg"
		scribble "/dev/alpha/disk$i" 0 256
	done
	logins=$(grep -c Accepted "$tmp/sshd.log") began=$(date +%s%3N)
	begin -c "$tmp/c.conf" guard
	pause=0.5 until_true $((n * 5 + 60)) has_all "$n" || { fail 'not all VMs have a replica' && exit 1; }
	ms=$(($(date +%s%3N) - began)) first_ms=${first_ms:-$ms}
	awk -v n="$n" -v ms="$ms" -v first="$first_ms" -v logins=$(($(grep -c Accepted "$tmp/sshd.log") - logins)) '
	    FNR == NR { cpu = ($14 + $15) / 100 } $1 == "VmHWM:" { mib = $2 / 1024 }
	    END { printf "%d VMs: %.1f s, %.1f times the first; %d logins; guard itself %.1f s of CPU, %d MiB\n",
	        n, ms / 1000, ms / first, logins, cpu, mib }' "/proc/$pid"/{stat,status}
	kill "$pid"
	ends 0
done
exit $bad
