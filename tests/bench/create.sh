#!/bin/bash
# create beside xen-create-image, from one Debian tarball into an image file. The
# peer works on this machine, without its hooks' package downloads, and needs root
# for its loop mount. xendeck also sends the disk through SSH. The thin clone
# needs LVM, so that row runs in the lab.
"$(dirname "$0")/clone.sh" "$1" || exit 1
# shellcheck source=tests/bench/storage.sh
. "$(dirname "$0")/storage.sh"

command -v xen-create-image >/dev/null || { echo 'create: needs xen-create-image: tests/bench/deps.sh' && exit 0; }
mmdebstrap --quiet --variant=apt --include=openssh-server bookworm "$tmp/root.tar" || exit 1
timed "$build/xendeck" -c "$tmp/c.conf" template add base "$tmp/root.tar" --setup debian
echo "template add, once: $seconds s"
# The peer unmounts what its hooks would have mounted.
cat >"$tmp/mounts" <<'END'
#!/bin/sh
mkdir -p "$1/dev/pts" && mount -t proc proc "$1/proc" && mount -t devpts devpts "$1/dev/pts"
END
chmod +x "$tmp/mounts"
for size in 2G 100G; do
	timed unshare --mount xen-create-image --hostname="peer$size" --dir="$tmp/qcow" --output="$tmp" --size=$size \
	    --noswap --dhcp --nohosts --hooks=0 --genpass=0 --password=bench --pygrub --dist=bookworm \
	    --roledir="$tmp" --role=mounts --install-method=tar --install-source="$tmp/root.tar"
	peer=$seconds
	beside "create $size" create -t base -f $size --pool raw --no-start "vm$size"
done
