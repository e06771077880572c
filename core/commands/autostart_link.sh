# shellcheck shell=sh
# Links the definition $2 into this host's folder of xendomains. $1 is the VM's entry
# before its move; the name is kept, as it sets the order of the starts. Doing it twice
# changes nothing. Tests set XENDOM_CONFIG.
name=${1##*/} definition=$2 folder=/etc/xen/auto

die() { echo "the VM will not start at boot: $1" >&2 && exit 1; }
leads_to_definition() { [ "$(readlink -f -- "$1")" = "$(readlink -f -- "$definition")" ]; }

for settings in "${XENDOM_CONFIG:-}" /etc/default/xendomains /etc/sysconfig/xendomains; do
	[ -f "$settings" ] || continue
	# shellcheck source=/dev/null
	folder=$(. "$settings" >/dev/null; echo "${XENDOMAINS_AUTO%/}")
	break
done
[ -n "$folder" ] || die "XENDOMAINS_AUTO is empty in $settings; let guard start it, with xendeck set --autostart yes"
[ -f "$definition" ] || die "$definition is missing"
for entry in "$folder"/*; do
	! leads_to_definition "$entry" || exit 0
done
# Another VM's entry may have that name.
while [ -e "$folder/$name" ] || [ -L "$folder/$name" ]; do name=${name%.cfg}-2.cfg; done
umask 022
mkdir -p -- "$folder" && ln -sT -- "$definition" "$folder/$name" || die "link $definition into $folder by hand"
# What an earlier move has disabled here would pile up.
old=$folder.disabled/$name
if [ -L "$old" ] && leads_to_definition "$old"; then rm -- "$old"; fi
sync "$folder" || sync
