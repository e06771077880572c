#!/bin/bash
# A replica frees what its guest frees, follows a growth by its changes, and shrinks
# when it is compared. In a pool's reserve, only a round that frees space runs.
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

disk=/dev/alpha/root replica=/dev/beta/replica.db..root
trim() { fallocate --punch-hole -o "$1" -l "$2" $disk; }
is_as_small() {
	same $disk $replica
	[ "$(stat -c %b $replica)" -le "$(stat -c %b $disk)" ] || fail "the replica takes $(du -k $replica)"
}
swell() { cp --sparse=never $disk $replica; }
replicate() { deck "$1" c replicate db --to beta "${@:2}"; }

: >"$tmp/measured"
rm "$tmp"/alpha/doms/* /dev/alpha/data
sed -i '/^disk/d' "$tmp/alpha/etc/db.cfg"
echo "disk = [ '$disk,raw,xvda,rw' ]" >>"$tmp/alpha/etc/db.cfg"
configure 'replicas = ( { match = "db"; to = [ "beta" ]; verify_every = "3650 d"; } );'
scribble $disk 0 2560
replicate 0

round='a trim, with a write into its middle'
trim 1088K 5M
scribble $disk 800 16
replicate 0
says out 'sent 64K'
is_as_small

round='a full pool'
echo 93 >"$tmp/beta/used"
scribble $disk 0 16
replicate 4
says err 'pool beta/pool on beta would be over 90 %'
trim 7M 3M
scribble $disk 0 256
echo 20480 >"$tmp/beta/pool-kb" # the trim would free space, but the new data does not fit
cp $replica "$tmp/before"
replicate 1
says err "the replica's pool on beta is 90 % full"
same $replica "$tmp/before"
rm "$tmp/beta/pool-kb"
replicate 0
is_as_small
rm "$tmp/beta/used"

round='a growth'
truncate -s 16M $disk
scribble $disk 3520 16
replicate 0
lacks out 'compared all'
is_as_small

round='a swollen replica'
swell
replicate 0 --verify
is_as_small

round='the pool ignores a discard'
ln -s /bin/true "$tmp/alpha/bin/fallocate"
trim 0 512K
replicate 0
same $disk $replica
before=$(stat -c %b $replica)
: >"$tmp/blind"
scribble $replica 1024 1
replicate 1 --verify
says err 'differed'
same $disk $replica
[ "$(stat -c %b $replica)" -le $((before + 128)) ] || fail 'zeros were written into the holes beside that block'
rm "$tmp/blind" "$tmp/alpha/bin/fallocate"

round='the replica has old data beyond the end of its disk'
truncate -s 12M $disk
replicate 0
says out 'compared all.*smaller'
truncate -s 16M $disk
replicate 0
lacks out 'compared all'
same $disk $replica

round='pools that do not zero their chunks of 1 MiB'
mkdir "$tmp/plain"
sed 's/twi-aotz--/twi-aot---/; s/wi-a-tz--/wi-a-t---/; s/253:1 128/253:1 2048/; s/65536/1048576/' tests/fixtures/storage/thin |
    install /dev/fd/0 "$tmp/plain/thin"
unzero() { # PATTERN of the hosts
	local tool
	for tool in lvs dmsetup thin_dump thin_delta; do
		ln -sf thin "$tmp/plain/$tool"
		ln -sf "$PWD/tests/fixtures/storage/thin" "$tmp/$tool"
		rm "$tmp/alpha/bin/$tool"
		# shellcheck disable=SC2016 # for that shell
		printf '#!/bin/sh\ncase ${FAKE##*/} in %s) exec %s "$@" ;; esac\nexec %s "$@"\n' "$1" "$tmp/plain/$tool" "$tmp/$tool" |
		    install /dev/fd/0 "$tmp/alpha/bin/$tool"
	done
}
trim 0 16M
scribble $disk 300 1
unzero beta
swell
replicate 0 --verify
same $disk $replica
[ "$(stat -c %b $replica)" = 32768 ] || unsafe 'the replica has holes where the guest may rely on zeros'
unzero 'alpha|beta'
replicate 0 --verify
same $disk $replica
[ "$(stat -c %b $replica)" = 2048 ] || fail "the replica takes $(du -k $replica), not one chunk"
install /bin/false "$tmp/alpha/bin/thin_dump"
scribble $disk 3000 1
replicate 0
same $disk $replica
unzero none
exhaustive || exit 0

round='a swollen replica in the turn of its comparison'
swell
configure 'replicas = ( { match = "db"; to = [ "beta" ]; verify_every = "1 min"; } );'
# shellcheck disable=SC2317 # until_true calls it
has_shrunk() { replicate 0 && [ "$(stat -c %b $replica)" -lt 28000 ]; }
pause=5 until_true 100 has_shrunk || fail 'it has not shrunk'
same $disk $replica

round='the pool fills during a round'
scribble $disk 0 4096
begin -c "$tmp/c.conf" replicate db --to beta --bandwidth 500K
until_true 60 cmp -s -n 4096 $disk $replica || fail 'the copy did not begin'
echo 91 >"$tmp/beta/used"
ends 1
says err 'beta: the thin pool of .* is nearly full'
exit $bad
