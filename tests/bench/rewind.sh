#!/bin/bash
# A restore that follows the changes, beside one with --full, on a thin disk of which 1 % has
# changed between two backups. Then the same on a disk that is 100 times as large.
#
# MIB is the small disk's size, and both disks have that much random data. The changes are
# runs of RUN_MIB, evenly spread. The host is a mock behind a real sshd, and the store a folder.
# "Fetched" is what borg extract gives out. The mock would copy a clone, where LVM copies
# nothing, so that copy is made before the clock starts.
export XENDECK_BUILD=$1 LOGINS=real
uuids=yes patience=3600
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"
# shellcheck source=tests/bench/timed.sh
. tests/bench/timed.sh
# shellcheck source=tests/bench/sparse.sh
. tests/bench/sparse.sh
data_mib=${MIB:-4096} run_mib=${RUN_MIB:-4} disk=/dev/alpha/root
runs=$(((data_mib / 100 + run_mib - 1) / run_mib))

mkdir "$tmp/volumes"
mv /dev/alpha/* "$tmp/volumes"
mount --bind "$tmp/volumes" /dev/alpha
echo $((data_mib << 20)) >"$tmp/alpha/pool-kb"
sed -i "s|^disk.*|disk = [ '$disk,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
stop_all alpha

install -D tests/fixtures/storage/thin "$tmp/real/lvcreate"
mock lvcreate <<END
#!/bin/sh
case \$* in *' -s '*/xdbase.*) for word; do name=\$last last=\$word; done; exec mv /dev/alpha/spare "/dev/alpha/\$name" ;; esac
exec $tmp/real/lvcreate "\$@"
END
install -D /dev/fd/0 "$tmp/admin/borg" <<END
#!/bin/bash
set -o pipefail
[[ \$* == *' extract '*.xvda* ]] || exec $(command -v borg) "\$@"
$(command -v borg) "\$@" | dd bs=1M 2>"$tmp/fetched"
END
PATH=$tmp/admin:$PATH

restore() { # NAME [OPTION]: sets seconds and fetched_mib
	timed "$build/xendeck" -c "$tmp/c.conf" backup restore db --backup "$first" --as "$@" --on alpha --yes
	fetched_mib=$(awk '/ bytes / { print $1 / 1048576 }' "$tmp/fetched")
	[ "$(head -c "${data_mib}M" "/dev/alpha/$1-xvda" | cksum)" = "$sum" ] || unsafe "$1 differs"
	rm "/dev/alpha/$1-xvda" "$tmp/alpha/etc/$1.cfg"
}

for factor in ${FACTORS:-1 100}; do
	rm -rf /dev/alpha/* "$tmp"/{store,state,.cache,.config} "$tmp"/alpha/copies/*
	scribble $disk 0 $((data_mib * 256))
	sum=$(cksum <$disk)
	truncate -s $((data_mib * factor))M $disk
	deck 0 c backup create db
	first=$(backup_id)
	for ((i = 0; i < runs; i++)); do
		place=$((i * data_mib / runs / run_mib))
		scribble $disk $((place * run_mib * 256)) $((run_mib * 256))
	done
	deck 0 c backup create db

	restore whole --full
	whole_s=$seconds whole_mib=$fetched_mib
	cp --sparse=always /dev/alpha/xdbase.* /dev/alpha/spare
	restore changes
	awk -v size=$((data_mib * factor)) -v changed=$((runs * run_mib)) -v a="$seconds" -v b="$whole_s" -v mib="$fetched_mib" -v all="$whole_mib" \
	    'BEGIN { printf "%d MiB, %d MiB changed: fetched %d MiB in %.1f s, %.3f times --full (%d MiB in %.1f s)\n", size, changed, mib, a, a / b, all, b }'
done
exit $bad
