#!/bin/bash
# How long a restore takes to read its clone against the backup's CRCs, beside a plain read of
# that volume with dd. The two take turns, and both bypass the cache.
#
# MIB is the disk's size, all of it random data. The host is a mock behind a real sshd.
# The check lasts from the start of the first reader on the host to the end of the last one.
export XENDECK_BUILD=$1 LOGINS=real
uuids=yes patience=3600
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/bench/timed.sh
. tests/bench/timed.sh
# shellcheck source=tests/bench/sparse.sh
. tests/bench/sparse.sh
data_mib=${MIB:-4096} disk=/dev/alpha/root spare=/dev/alpha/spare

mkdir "$tmp/volumes"
mv /dev/alpha/* "$tmp/volumes"
mount --bind "$tmp/volumes" /dev/alpha
echo $((data_mib << 20)) >"$tmp/alpha/pool-kb"
sed -i "s|^disk.*|disk = [ '$disk,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
stop_all alpha

# LVM's clone copies nothing, so the mock's is made beforehand.
install -D tests/fixtures/storage/thin "$tmp/real/lvcreate"
mock lvcreate <<END
#!/bin/sh
case \$* in *' -s '*/xdbase.*) for word; do name=\$last last=\$word; done; exec mv $spare "/dev/alpha/\$name" ;; esac
exec $tmp/real/lvcreate "\$@"
END
# The options that a block device gets, as the mock's volumes are files.
mock dd <<END
#!/bin/bash
[[ \$1 == if=*/xdtmp.* ]] || exec $(command -v dd) "\$@"
began=\$EPOCHREALTIME
$(command -v dd) "\$@" bs=8M iflag=direct || exit
echo "\$began \$EPOCHREALTIME" >>$tmp/readers
END

scribble $disk 0 $((data_mib * 256))
deck 0 c backup create db
for ((run = 0; run < ${RUNS:-3}; run++)); do
	cp /dev/alpha/xdbase.* $spare
	timed dd if=$spare of=/dev/null bs=8M iflag=direct
	plain=$seconds
	: >"$tmp/readers"
	timed "$build/xendeck" -c "$tmp/c.conf" backup restore db --as copy --on alpha --yes
	says out 'fetched the changed 0'
	rm /dev/alpha/copy-xvda "$tmp/alpha/etc/copy.cfg"
	awk -v mib="$data_mib" -v plain="$plain" -v whole="$seconds" '
	    NR == 1 || $1 < first { first = $1 }
	    $2 > last { last = $2 }
	    END { printf "%d MiB: checked in %.2f s, %.2f times a plain read (%.2f s); the whole restore took %.1f s\n",
	        mib, last - first, (last - first) / plain, plain, whole }' "$tmp/readers"
done
exit $bad
