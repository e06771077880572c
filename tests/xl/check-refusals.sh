#!/bin/bash
# What xendeck does where xl fails, or only warns and exits with 0.
# shellcheck disable=SC2016,SC2317 # scripts expand those; verbs.sh calls at_end
export LOGINS=mock
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
# shellcheck source=tests/lib/dom0.sh
. tests/lib/dom0.sh

world alpha
echo 0 >"$tmp/alpha/slow.stop"
touch "$tmp/disk"
file=$tmp/alpha/etc/old.cfg
cat >"$file" <<END
name = 'old'
builder = 'hvm'
device_model = '/usr/lib/xen/bin/qemu-dm'
memory = '128'
localtime = 'no'
vif = [ 'type=netfront, mac=00:16:3e:00:00:01' ]
END
guest alpha web
echo "disk = [ '$tmp/disk,raw,xvda,rw' ]" >>"$tmp/alpha/etc/web.cfg"
for vm in old web; do FAKE=$tmp/alpha "$tmp/alpha/bin/xl" create -q "etc/$vm.cfg" 2>"$tmp/err"; done
mkdir -p "$tmp/sys/class/net/xenbr0/bridge"
serve_env="HEALTH_ROOT=/nonexistent LINKS_ROOT=$tmp" serve alpha
echo "clusters = ( { name = \"c\"; hosts = ( $(hosts alpha) ); } );" >"$tmp/c.conf"

export EDITOR=$tmp/editor VISUAL=$tmp/editor TMPDIR=$tmp/edited
mkdir "$TMPDIR"
edit() { # CODE SED-SCRIPT
	printf '#!/bin/sh\nsed -i "%s" "$1"\n' "$2" | install /dev/fd/0 "$EDITOR"
	deck "$1" c edit old
}
refuses() { # SED-SCRIPT NEW-TEXT REASON
	edit 1 "$1"
	says err "$3"
	! grep -qF "$2" "$file" || fail 'it is written'
	grep -qF "$2" "$(sed -n 's/.*your text is in //p' "$tmp/err")" || fail 'the text is lost'
}

round='edit refuses new faults only'
refuses "s/'128'/'2G'/" 2G 'line 4: memory is not a valid number'
refuses 's/3e:00/3e:zz/' zz "on alpha: Invalid parameter .mac'"
refuses "1a vcpus = 'two'" two "on alpha: line 2: parameter .vcpus' is not a valid number"
edit 0 '1i # from the time of xm'
says err '^WARNING: ignoring device_model'
says err "^old.cfg:6: warning: parameter .localtime'"
grep -q 'time of xm' "$file" || fail 'it is not written'

round='warnings keep no guest from its start'
deck 0 c reboot old --cold --yes
lacks err .

round='a definition that cannot start keeps its guest up'
sed -i "s/'128'/'2G'/" "$file"
deck 4 c reboot old --cold --yes
says err 'memory is not a valid number'
[ "$(count alpha 'begin shutdown old')" = 1 ] || fail 'it was shut down'

round='xl exits with 0, and has done nothing'
deck 1 c vcpu-pin web 7 --yes
says err 'none of those CPUs'

round='a failed save leaves no file'
printf '#!/bin/sh\necho part >"$2"; echo full >&2; exit 1\n' | install /dev/fd/0 "$tmp/alpha/xl.save"
deck 1 c save web "$tmp/saved" --yes
[ ! -e "$tmp/saved" ] || fail 'the file is left'

exhaustive || exit 0

round='other faults of a definition'
sed -i "s/'2G'/128/" "$file"
refuses "s/]/, 'type=netfront' ]/" "'type=netfront' ]" "Invalid parameter .type'"
refuses 's/mac=/mca=/' mca 'unrecognized argument'
deck 0 c set old --description legacy --yes
"$build/xendeck" -c "$tmp/c.conf" doctor >"$tmp/out" 2>&1 || :
lacks out 'old cannot start'
sed -i "s/= 128/= '2G'/" "$file"
deck 6 c doctor
in_order 'old cannot start' 'memory is not a valid number'
deck 2 c nic attach web bridge=xenbr0,vifname=a-name-of-twenty-chars --yes
says err 'vifname is longer'

round='xl is not asked for what a paused guest cannot do'
deck 0 c pause web --yes
: >"$tmp/alpha/acts"
for words in shutdown save 'reboot --cold' 'set --remove-disk xvda'; do
	# shellcheck disable=SC2086 # several words
	deck 1 c $words web --yes
	says err 'web is paused and cannot'
done
[ ! -s "$tmp/alpha/acts" ] || fail 'xl was asked'
exit $bad
