#!/bin/bash
# Under ha enable, every host gets the templates and ISOs, and plans install what guard's host lacks.
export LOGINS=mock # a login begins in its host's folder
# shellcheck source=tests/lib/ha.sh
. "$(dirname "$0")/../lib/ha.sh"

shelf=state/xendeck/templates
add() { deck 0 c template add "$1" "$tmp/$2" --setup none --type hvm; }
holds() { cmp -s -n 100000 "$tmp/$1/$shelf/$2/disk.raw" "$tmp/$3"; } # HOST TEMPLATE IMAGE
echo 'storage = { isos = "/proc/self/cwd/isos"; };' >>"$tmp/c.conf"
# shellcheck disable=SC2016 # mkdir -p changes its directory on the way
printf '#!/bin/bash\nexec /bin/mkdir "${@#/proc/self/cwd/}"\n' | install /dev/fd/0 "$bin/mkdir"
seq 100000 >"$tmp/one"
seq 2 100000 >"$tmp/two"
truncate -s 1M "$tmp"/{one,two}
genisoimage -quiet -o "$tmp/old.iso" "$tmp/one"

add early one
enable_ha 0
for h in alpha beta; do holds $h early one || fail "$h lacks the template of the admin machine"; done
add base one
holds beta base one || fail 'beta lacks a new template'
on alpha 0 iso add "$tmp/old.iso"

round='beta misses some changes, and then gets guard'
power_off beta
deck 0 c template delete base --yes
says err 'Guard updates its templates'
add base two
cat "$tmp"/{out,err} | grep -qE 'beta.*Guard (keeps trying|updates)' || fail 'no warning'
on alpha 0 iso add "$tmp/old.iso" --name new.iso
on alpha 0 iso delete old.iso --yes
cp "$tmp/one" "$tmp/alpha/isos/uefi-xen-0a1b2c3d.fd"
touch -d yesterday "$tmp"/alpha/isos/*
power_on beta
mkdir -p "$tmp/beta/$shelf/.incoming-killed"
start_guard beta
until_true 120 cmp -s "$tmp/old.iso" "$tmp/beta/isos/new.iso" || fail "beta lacks the ISO: $(cat "$tmp/beta/guard.log")"
until_true 120 cmp -s "$tmp/one" "$tmp/beta/isos/uefi-xen-0a1b2c3d.fd" || fail 'beta lacks the firmware'
for h in alpha beta; do
	holds $h base two || fail "$h has the deleted template"
	[ ! -e "$tmp/$h/isos/old.iso" ] || fail "$h has the deleted ISO"
done
[ ! -e "$tmp/beta/$shelf/.incoming-killed" ] || fail 'half a copy is left'

round='a missing package'
sed -i 's| HOME=| PACKAGES_ROOT=/nonexistent&|' "$bin/xendeck"
printf '#!/bin/sh\necho there is no mirror >&2; exit 1\n' | install /dev/fd/0 "$bin/mmdebstrap"
on beta 4 template add fresh --debootstrap trixie
says err 'beta lacks packages .*: mmdebstrap'
lacks beta/packages mmdebstrap
on beta 1 template add fresh --debootstrap trixie --yes
says beta/packages mmdebstrap
says err 'there is no mirror'

exhaustive || exit 0
round='a host refuses the copy, and gets it later'
mv "$tmp/alpha/$shelf" "$tmp/aside"
touch "$tmp/alpha/$shelf"
on beta 0 template add late "$tmp/one" --setup none --type hvm
says out 'warning: cannot copy the templates to alpha'
rm "$tmp/alpha/$shelf"
until_true 120 holds alpha late one || fail 'alpha does not catch up'

round='a deletion does not reach a namesake'
until_true 120 holds alpha base two || fail 'alpha lacks base'
echo other >>"$tmp/alpha/$shelf/late/info"
until_true 120 grep -q 'alpha has a different template called late' "$tmp/beta/guard.log" || fail 'no warning'
on beta 0 template delete late --yes
holds alpha late one || fail 'the namesake is gone'
