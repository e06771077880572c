#!/bin/bash
# A round of replication for a disk of 16 TiB with 10 million changed ranges, beside
# one of a tenth of both. The hosts are mocks behind a real sshd: they list the
# ranges and answer each order, but move no data. MILLIONS='1 10' sets the sizes.
export XENDECK_BUILD=$1
# shellcheck source=tests/lib/thin.sh
. "$(dirname "$0")/../lib/thin.sh"

bin=$tmp/alpha/bin
rm "$bin"/{thin_dump,thin_delta,perl}
cat >"$bin/thin_delta" <<'X'
#!/bin/sh
[ "$1" != -V ] || exec echo 0.9.0
read -r n <"$FAKE/ranges"
awk -v n="$n" 'BEGIN { print "<superblock>"
    for (i = 0; i < n; i++) printf "<different begin=\"%d\" length=\"1\"/>\n", i * 26
    print "</superblock>" }'
X
cat >"$bin/perl" <<'X'
#!/bin/sh
[ "$3" = send ] || exec cat
exec /usr/bin/perl -e 'my $text = "";
    while (sysread STDIN, $text, 65536, length $text) {
        my $letters = "";
        $letters .= $1 while $text =~ s/\A(.).*\n//;
        $letters =~ tr/wzft/Q/;
        syswrite STDOUT, $letters;
    }'
X
mv "$bin/lvs" "$tmp/lvs"
printf '#!/bin/sh\n%s/lvs "$@" | sed "s/|pool|1048576|/|pool|68719476736|/"\n' "$tmp" >"$bin/lvs"
chmod +x "$bin"/{thin_delta,perl,lvs}
ln -s thin_delta "$bin/thin_dump"
configure 'replicas = ( { match = "db"; to = [ "beta" ]; verify_every = "3650 d"; } );'
stop_all alpha
sed -i "s|^disk.*|disk = [ '/dev/alpha/root,raw,xvda,rw' ]|" "$tmp/alpha/etc/db.cfg"
echo 0 >"$tmp/beta/ranges"

# The step is a process of its own, which the command does not wait for as a parent.
step_mib() {
	local step
	step=$(pgrep -f "^$build/xendeck -c $tmp/c.conf task replicate") || return 0
	awk '$1 == "VmHWM:" { print int($2 / 1024) }' "/proc/$step/status" 2>/dev/null
}

for millions in ${MILLIONS:-1 10}; do
	truncate -s $((millions * 16 * 1024 * 1024 / 10))M /dev/alpha/root
	echo 0 >"$tmp/alpha/ranges"
	deck 0 c replicate db --to beta
	echo "${millions}000000" >"$tmp/alpha/ranges"
	began=$(date +%s%3N)
	begin -c "$tmp/c.conf" replicate db --to beta
	while kill -0 "$pid" 2>/dev/null; do step_mib && sleep 0.2; done >"$tmp/mib"
	ends 0
	ms=$(($(date +%s%3N) - began)) first_ms=${first_ms:-$ms}
	awk -v n="$millions" -v ms="$ms" -v first="$first_ms" '{ mib = $1 } END {
	    printf "%.1f TiB, %d million ranges: %.1f s, %.1f times the first; %d MiB\n", n * 1.6, n, ms / 1000, ms / first, mib }' "$tmp/mib"
	deck 0 c replica delete db --on beta --yes
done
exit $bad
