#!/bin/bash
# What guard's routine rounds start on both hosts, for VMs with one disk that write all the
# time. The hosts are mocks behind a real sshd. A mock counts as one program, and the
# observers count not at all. VMS=4 and ROUNDS=3 set the numbers; the second is for each VM.
export XENDECK_BUILD=$1 LOGINS=real
patience=900
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

bin=$tmp/alpha/bin
rm "$bin"/{ssh,perl}
mkdir "$tmp/mocks"
mv "$bin"/* "$tmp/mocks"
for h in alpha beta; do
	printf '%s\n' "Host $h" 'HostName 127.0.0.1' "Port $port" "IdentityFile $tmp/$h/key" "UserKnownHostsFile $tmp/known"
done >"$tmp/ssh_config"
# host.sh sets the first variable, and copy.pl gets or sets the second.
install /dev/fd/0 "$tmp/count" <<END
#!/bin/sh
tool=\${0##*/}
case \$LVM_SUPPRESS_FD_WARNINGS:\$XENDECK_COPY:\$4 in 1:* | :[!:]* | ::XENDECK_COPY=*) echo \$tool >>$tmp/programs ;; esac
[ \$tool != ssh ] || set -- -F $tmp/ssh_config "\$@"
[ ! -e $tmp/mocks/\$tool ] || PATH=$tmp/mocks:$PATH exec $tmp/mocks/\$tool "\$@"
exec /usr/bin/\$tool "\$@"
END
for tool in "$tmp"/mocks/* awk cat cut date dd df find findmnt flock grep head ls mkdir mv perl realpath rm sed sh sha256sum ssh stat sync tail tr xargs; do
	ln -s "$tmp/count" "$bin/${tool##*/}"
done

vms=$(seq -f vm%g "${VMS:-4}")
stop_all alpha
rm /dev/alpha/* "$tmp"/alpha/etc/*
for vm in $vms; do
	guest alpha "$vm"
	echo "disk = [ '/dev/alpha/$vm,raw,xvda,rw' ]" >>"$tmp/alpha/etc/$vm.cfg"
	echo "{ \"pdev_path\": \"/dev/alpha/$vm\", \"vdev\": \"xvda\", \"readwrite\": 1 }" >"$tmp/alpha/disks.$vm"
	scribble "/dev/alpha/$vm" 0 64
	runs alpha "$vm"
done
configure 'replicas = ( { match = "*"; to = [ "beta" ]; every = "20 s"; } );'
sed -i 's/migration = "console";//' "$tmp/c.conf"

removals() { grep -c '^lvremove' "$tmp/programs"; }
# shellcheck disable=SC2317 # until_true calls it
has_run() { # ROUNDS; meanwhile the guests write
	for vm in $vms; do scribble "/dev/alpha/$vm" 0 1; done
	[ "$(removals)" -ge $((2 * $1)) ]
}
await() { pause=0.5 until_true 900 has_run $(($1 * ${VMS:-4})) || { fail 'the rounds do not end' && exit 1; }; }

: >"$tmp/programs"
begin -c "$tmp/c.conf" guard
await 1
: >"$tmp/programs"
logins=$(grep -c Accepted "$tmp/sshd.log") logged=$(wc -l <"$tmp/out")
await "${ROUNDS:-3}"
sort "$tmp/programs" | uniq -c | sort -rn | awk -v rounds=$(($(removals) / 2)) \
    -v logins=$(($(grep -c Accepted "$tmp/sshd.log") - logins)) -v logged=$(($(wc -l <"$tmp/out") - logged)) '
    { all += $1; each = each sprintf(" %s %.1f", $2, $1 / rounds) }
    END { printf "%d rounds, each with %.2f logins, %.1f lines of log and %.1f programs:%s\n", rounds, logins / rounds, logged / rounds, all / rounds, each }'
kill "$pid"
ends 0
exit $bad
