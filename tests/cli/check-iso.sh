#!/bin/bash
# ISOs, in a directory that the hosts share. In the life test, each has its own.
# shellcheck source=tests/lib/verbs.sh
. "$(dirname "$0")/../lib/verbs.sh"
. tests/lib/pair.sh

head -c 300K /dev/urandom >"$tmp/payload"
genisoimage -quiet -o "$tmp/one.iso" "$tmp/payload"
is_empty() { [ -z "$(ls -A "$tmp/isos" 2>/dev/null)" ] || fail "left: $(ls -A "$tmp/isos")"; }

for wrong in ../x.iso 'a b.iso' a,b.iso -a.iso one; do deck 2 c iso add "$tmp/one.iso" --name="$wrong"; done
deck 2 c iso add http://127.0.0.1:1/a.iso
says err checksum
deck 1 c iso add "$tmp/one.iso" --checksum "sha256:$(sha256sum <"$tmp/payload" | cut -c 1-64)"
deck 1 c iso add "$tmp/payload" --name text.iso
says err 'not an ISO'
head -c 200K "$tmp/one.iso" >"$tmp/cut.iso"
deck 1 c iso add "$tmp/cut.iso"
says err 'it is incomplete'
is_empty
if exhaustive; then
	deck 0 c iso add "$tmp/cut.iso" --checksum "sha256:$(sha256sum <"$tmp/cut.iso" | cut -c 1-64)"
	deck 0 c iso delete cut.iso --yes
	for round in 'perl:exit 1' 'perl:exit 0' 'mv:exit 0' 'stat:echo 1000'; do
		tool=${round%:*}
		program "alpha/bin/$tool" "case \$* in *xdpart* | -fc*/isos) ${round#*:} ;; *) exec /bin/$tool \"\$@\" ;; esac"
		deck 1 c iso add "$tmp/one.iso"
		rm "$tmp/alpha/bin/$tool"
		is_empty
	done
	says err '95 % full'
	round=
fi

mkdir -p "$tmp/isos"
touch -d yesterday "$tmp/isos/killed.iso.1.xdpart"
deck 0 c iso add "$tmp/one.iso"
cmp "$tmp/one.iso" "$tmp"/isos/* || fail 'the copy differs, or is not alone'
[ "$(stat -c %a "$tmp/isos/one.iso")" = 600 ] || fail 'all users can read the copy'
deck 4 c iso add "$tmp/one.iso"
deck 0 c iso copy one.iso
deck 2 c create --iso two.iso shop
deck 0 c create --iso one.iso -f 4M --on alpha --no-start shop
says alpha/etc/shop.cfg "cdrom,target=$tmp/isos/one.iso"
says alpha/etc/shop.cfg '^boot = "cd"'
deck 0 c start shop
deck 0 c iso list
says out '^one.iso .* shop +alpha beta'
deck 4 c iso delete one.iso --yes
says err 'set shop --cd none'

deck 0 c set shop --cd none --yes
lacks alpha/etc/shop.cfg one.iso
if exhaustive; then
	deck 0 c create --iso one.iso -f 4M --on alpha --no-start unused
	deck 0 c set unused --cd none
	for words in start 'backup create' delete; do
		# shellcheck disable=SC2086
		deck 0 c $words unused --dry-run
	done
	deck 0 c clone unused twin --keep-identity --no-start --yes
	everywhere old 'type = "hvm"'
	deck 0 c set old --cd one.iso
	says beta/etc/old.cfg 'vdev=hdd.*one.iso'
	deck 0 c set old --cd none
	deck 1 c set old --cd /no/such.iso
	lacks beta/etc/old.cfg iso
fi
deck 0 c iso delete one.iso --yes
is_empty
exit $bad
