#!/bin/bash
# alpha's thin pool has chunks of 1 MiB and does not zero them (lvcreate -Zn), so the
# first write to a chunk uncovers old data in the rest of it. A VM moves from there to
# its replica on beta, writes 4 KiB, and moves back. Its disk must be the same afterwards.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

bin=$tmp/alpha/bin
mkdir "$tmp/plain"
mv "$bin"/{lvs,dmsetup,perl} "$tmp/plain"
for tool in lvs dmsetup; do
	cat >"$bin/$tool" <<X
#!/bin/sh
[ "\${FAKE##*/}" = alpha ] || exec "$tmp/plain/$tool" "\$@"
answer=\$("$tmp/plain/$tool" "\$@") || exit
[ -z "\$answer" ] || printf '%s\n' "\$answer" | sed 's/twi-aotz--/twi-aot---/; s/wi-a-tz--/wi-a-t---/; s/253:1 128/253:1 2048/'
X
done
# alpha's thin tools count in its larger chunks.
sed 's/65536/1048576/' tests/fixtures/storage/thin >"$tmp/plain/thin"
for tool in thin_dump thin_delta; do
	mv "$bin/$tool" "$tmp/plain"
	mkdir -p "$tmp/large" && ln -s "$tmp/plain/thin" "$tmp/large/$tool"
	printf '#!/bin/sh\n[ "${FAKE##*/}" = alpha ] && exec %s "$@"\nexec %s "$@"\n' "$tmp/large/$tool" "$tmp/plain/$tool" >"$bin/$tool"
done
# A hole in the file is an unprovisioned part. After a receiver's writes, the holes of
# each chunk that now has data show what the pool held before.
cat >"$tmp/uncover.py" <<'X'
import os, sys
for path in sys.argv[1:]:
    fd = os.open(path, os.O_RDWR)
    def has_data(at, n):
        try: return os.lseek(fd, at, os.SEEK_DATA) < at + n
        except OSError: return False
    size = os.fstat(fd).st_size
    for chunk in range(0, size, 1 << 20):
        if has_data(chunk, 1 << 20):
            for at in range(chunk, min(chunk + (1 << 20), size), 4096):
                if not has_data(at, 4096): os.pwrite(fd, b"old data" * 512, at)
X
cat >"$bin/perl" <<X
#!/bin/sh
[ "\${FAKE##*/}:\${3:-}" = alpha:receive ] || exec "$tmp/plain/perl" "\$@"
"$tmp/plain/perl" "\$@" | while letter=\$(dd bs=1 count=1 status=none) && [ -n "\$letter" ]; do
	[ "\$letter" != s ] || python3 "$tmp/uncover.py" /dev/alpha/replica.*
	printf %s "\$letter"
done
X
printf '#!/bin/sh\nfor last; do :; done\nexec dd if=/dev/zero of="$last" bs=1M seek="$4" count=$(($(stat -c %%s "$last") - $4)) iflag=count_bytes oflag=seek_bytes conv=notrunc status=none\n' >"$bin/blkdiscard"
chmod +x "$bin"/{lvs,dmsetup,perl,thin_dump,thin_delta,blkdiscard} "$tmp/plain/thin"

rm "$tmp"/alpha/doms/* /dev/alpha/data
sed -i '/^disk/d' "$tmp/alpha/etc/db.cfg"
echo "disk = [ '/dev/alpha/root,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
sed -i 's/, {.*//' "$tmp"/*/disks.db
runs alpha db
scribble /dev/alpha/root 0 512
deck 0 c replicate db --to beta
deck 0 c move db --to beta --yes
scribble /dev/beta/root 2048 1
cp /dev/beta/root "$tmp/before"
deck 0 c move db --to alpha --yes
cmp -l /dev/alpha/root "$tmp/before" | wc -l | grep -v '^0$' | sed 's/$/ bytes differ/'
same /dev/alpha/root "$tmp/before"
exit $bad
