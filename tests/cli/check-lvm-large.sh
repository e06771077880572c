#!/bin/bash
# A replicated VM has a disk of 2 TiB. After it has grown, the next round compares
# nothing. After it has shrunk, that compares both copies, and must succeed as it does
# for a small disk.
# tier: all
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

# The large disk is empty. These stand-ins give the tools' real answers for it
# without reading 2 TiB of zeros.
bin=$tmp/alpha/bin
rm "$bin"/thin_{dump,delta}
for tool in thin_dump thin_delta; do
	printf '#!/bin/sh\n[ "$1" != -V ] || exec echo 0.9.0\necho "<superblock>"; echo "</superblock>"\n' >"$bin/$tool"
done
cat >"$bin/cat" <<'X'
#!/bin/sh
case $1:$2 in --:/dev/*/*root) exec stat -c 'zeros %s' "$2" ;; esac
exec /bin/cat "$@"
X
cat >"$bin/dd" <<'X'
#!/bin/sh
case $1 in if=/dev/*/*root) for word; do case $word in count=*) exec echo "zeros ${word#*=}" ;; esac; done ;; esac
exec /bin/dd "$@"
X
mv "$bin/perl" "$tmp/perl"
cat >"$bin/perl" <<X
#!/bin/sh
[ "\$1" = -C0 ] || exec "$tmp/perl" "\$@"
read -r _ bytes
yes '4194304 zeros' | head -n \$(((bytes + 4194303) / 4194304))
X
mv "$bin/lvs" "$tmp/lvs"
cat >"$bin/lvs" <<X
#!/bin/sh
answer=\$("$tmp/lvs" "\$@") || exit
printf '%s\n' "\$answer" | sed 's/|pool|1048576|/|pool|8589934592|/'
X
chmod +x "$bin"/{thin_dump,thin_delta,cat,dd,perl,lvs}
configure 'replicas = ( { match = "db"; to = [ "beta" ]; verify_every = "3650 d"; } );'
rm "$tmp"/alpha/doms/* /dev/alpha/data
sed -i '/^disk/d' "$tmp/alpha/etc/db.cfg"
echo "disk = [ '/dev/alpha/root,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"

truncate -s 2T /dev/alpha/root
deck 0 c replicate db --to beta
truncate -s +4M /dev/alpha/root
deck 0 c replicate db --to beta
lacks out 'compared all'
truncate -s -4M /dev/alpha/root
deck 0 c replicate db --to beta
says out 'compared all of /dev/alpha/root'
exit $bad
