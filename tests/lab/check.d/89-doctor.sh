# shellcheck shell=bash disable=SC2034,SC2154
# A new user: the commands of getting-started.md, xl's spellings, and doctor.
# XENDECK=PATH tests an installed program.

guests=web1

cleanup() {
	on beta "rm -rf /etc/xen/auto/web1.cfg /root/xendeck; date -s @$(date +%s) >/dev/null"
	on alpha 'ip link del doctor0; sed -i /doctor/d /etc/xen/xl.conf' 2>/dev/null
	for h in alpha beta; do on $h 'rm -f /etc/ssh/ssh_config.d/00-doctor.conf'; done
	xendeck_done
}

new_user() { in_lan env PATH="$tmp/bin:$PATH" XDG_CONFIG_HOME="$tmp/config" XDG_STATE_HOME="$tmp/state" "$@"; }
slowly() { new_user xendeck --timeout 5m "$@"; }
typed() { new_user script -qec "$1" /dev/null <<<$'yes\nyes'; }
# A booting guest leaves an emulated dom0 no time to answer.
booted() { console_says alpha web1 'echo up-$((40 + 2))' up-42; }
finds() { says "\"$1\", \"result\": \"problem\".*$2" cat "$tmp/found"; }

xendeck_ready
mkdir "$tmp/bin"
ln -s "${XENDECK:-$build/xendeck}" "$tmp/bin/xendeck"
# The hosts get other names, and their keys are unknown at first.
sed "s/^Host alpha/Host cs1/; s/^Host beta/Host cs2/; s|UserKnownHostsFile.*|UserKnownHostsFile $tmp/known|" \
	"$lab_dir/run/ssh_config" >"$tmp/ssh_config"
printf '#!/bin/sh\nexec /usr/bin/ssh -F %s "$@"\n' "$tmp/ssh_config" >"$tmp/bin/ssh"
chmod +x "$tmp/bin/ssh"
for h in alpha beta; do
	head -n 5 "$tmp/ssh_config" | on $h 'cat >/etc/ssh/ssh_config.d/00-doctor.conf'
done
check "a guest is defined" definition web1 --type pvh --memory 88 --tick 0

while read -r line; do
	check "$line" typed "$line"
	[[ $line != *start* ]] || check "it boots" booted </dev/null
done < <(sed -n '1,/^## Hosts that/d; s/adler/cs1/g; s/falke/cs2/g; s/^    xendeck/xendeck/p' "$lab_dir/../../share/doc/getting-started.md")

# The image lacks the console's libraries.
ldd "$tmp/bin/xendeck" | grep -o '/[^ ]*' | tar -chP --transform 's|.*/||' -T - "$tmp/bin/xendeck" |
	on beta 'mkdir -p /root/xendeck && tar -xC /root/xendeck'
check "a dom0 needs no configuration" says '^beta .*live' on beta \
	'cd /root/xendeck; XDG_STATE_HOME=$PWD/state ./ld-linux* --library-path . ./xendeck list hosts'

check "create FILE" slowly create /etc/xen/web1.cfg --on cs1
check "it boots" booted
check "a healthy cluster has no problem" ends 0 'Problems: 0, unknown: 0' slowly doctor

on alpha 'ip link add doctor0 type bridge; echo "autoballoon=\"on\" # doctor" >>/etc/xen/xl.conf'
check "network-attach" slowly network-attach web1 bridge=doctor0 mac=00:16:3e:00:00:89 --yes
on beta 'echo "cpu_weight = 300" >>/etc/xen/web1.cfg; mkdir -p /etc/xen/auto
	cp /etc/xen/web1.cfg /etc/xen/auto; date -s "+5 min" >/dev/null
	printf "Host cs1\nPubkeyAuthentication no\n" >>/etc/ssh/ssh_config.d/00-doctor.conf'
slowly doctor --json >"$tmp/found" || true
check "doctor finds the missing bridge" finds bridges doctor0
check "autoballooning" finds autoballoon cs1
check "the differing definition" finds definitions web1
check "the second autostart" finds xendomains cs2
check "the clock" finds clock cs2
check "and the rejected login" finds trust ssh-copy-id

check "mem-set" slowly mem-set web1 84 --yes
check "takes MiB" eventually 60 memory_is alpha web1 84
check "destroy" slowly destroy web1 --yes
