#!/bin/bash
# LVM keeps a copy of a group's metadata in /etc/lvm/archive for 30 days before each
# change, unless the command turns that off. Rounds of replication run up to every
# minute for ever, so their snapshots must not add such files to dom0's root file system.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

mkdir "$tmp/plain"
for tool in lvcreate lvremove lvrename; do
	mv "$tmp/alpha/bin/$tool" "$tmp/plain"
	cat >"$tmp/alpha/bin/$tool" <<X
#!/bin/bash
archive=yes words=()
while [ \$# -gt 0 ]; do
	case \$1 in
	-An | --autobackup=n) archive= ;;
	-A | --autobackup) archive= && shift ;;
	--config) [[ ! \$2 =~ archive\ *=\ *0|retain_days ]] || archive=; shift ;;
	--config=*) [[ ! \$1 =~ archive\ *=\ *0|retain_days ]] || archive= ;;
	*) words+=("\$1") ;;
	esac
	shift
done
[ -z "\$archive" ] || echo "\${FAKE##*/}: $tool \${words[*]}" >>"$tmp/archive"
exec "$tmp/plain/$tool" "\${words[@]}"
X
	chmod +x "$tmp/alpha/bin/$tool"
done

deck 0 c replicate db --to beta
: >"$tmp/archive"
deck 0 c replicate db --to beta
[ ! -s "$tmp/archive" ] || { cat "$tmp/archive"; fail "one round archives the metadata $(wc -l <"$tmp/archive") times"; }

# A change that an administrator may want to take back is still archived.
deck 0 c volume create spare 1M --pool alpha/pool --yes
: >"$tmp/archive"
deck 0 c volume delete /dev/alpha/spare --yes
[ -s "$tmp/archive" ] || fail 'a deletion is not archived'
exit $bad
