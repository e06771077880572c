# shellcheck shell=sh
# A host's ends of the data mover.

# PATH [packed]: its bytes. Standard error gets their checksum, and the word that
# the reader succeeded.
data_read() {
	{ { data_bytes "$1" && echo xendeck-read: ok >&2; } | data_tee "${2:-}" | cksum | sed 's/^/xendeck-sum: /' >&2; } 3>&1
}

# [packed]: copies its input to its output and to descriptor 3, there packed as
# disk.c describes. tee takes five times as long, with its blocks of 8 KiB.
data_tee() {
	if ! command -v perl >/dev/null; then
		{ printf %s "${1:+r}" && tee /dev/fd/4; } 4>&1 >&3
		return
	fi
	LC_ALL=C perl -C0 -e 'my ($packed, $size, $F_SETPIPE_SZ) = (shift, 256 << 10, 1031);
	    my ($zeros, $piece) = ("\0" x $size, "");
	    sub put {
	        for (my $at = 0; $at < length $_[1];) {
	            $at += syswrite($_[0], $_[1], $size, $at) || die "$!\n";
	        }
	    }
	    open my $copy, ">&=3" or die "$!\n";
	    fcntl $_, $F_SETPIPE_SZ, 1 << 20 for *STDIN, *STDOUT, $copy;
	    while (sysread STDIN, $piece, $size) {
	        1 while sysread STDIN, $piece, $size - length $piece, length $piece;
	        my $skip = $packed && $piece eq $zeros;
	        put $copy, $skip ? "z" : "w" if $packed;
	        put $copy, $piece unless $skip;
	        put *STDOUT, $piece;
	    }' "$1"
}

# PATH [OFFSET:LENGTH...]: only their checksum, or that of the joined ranges.
# If a reader fails, it has the wrong length.
data_sum() {
	[ $# -gt 1 ] || { data_bytes "$1" | cksum; return; }
	path=$1 read_size=8M # two readers may share a hard disk
	shift
	for range; do data_bytes "$path" "${range%:*}" "${range#*:}"; done | wide_cksum
}

# The usual pipe of 64 KiB would halve the speed of an SSD.
wide_cksum() {
	command -v perl >/dev/null || { cksum; return; }
	perl -e 'my $F_SETPIPE_SZ = 1031; fcntl STDIN, $F_SETPIPE_SZ, 1 << 20; exec "cksum"'
}

# Ubuntu's dd is that of uutils, whose direct reads fail on most disks up to 0.8 at
# least (uutils/coreutils issue 12085). GNU's is gnudd there.
direct_dd() { if command -v gnudd >/dev/null; then gnudd "$@"; else dd "$@"; fi; }

data_bytes() { # PATH [OFFSET LENGTH]
	if is_drbd "$1"; then
		drbd_read "$1"
	elif [ -b "$1" ]; then # dom0's cache does not see what guests write
		direct_dd if="$1" bs="${read_size:-1M}" iflag=direct,skip_bytes,count_bytes ${2:+skip="$2" count="$3"} status=none
	elif [ $# = 3 ]; then
		dd if="$1" bs=1M iflag=skip_bytes,count_bytes skip="$2" count="$3" status=none
	else
		cat -- "$1"
	fi
}

# PATH OFFSET LENGTH: those bytes of a raw disk, in base64. If the reader fails, some are missing.
data_range() {
	path=$1
	! is_drbd "$1" || { drbd_current "$1" && path=$(drbd_below "$1"); } || exit 1
	data_bytes "$path" "$2" "$3" | base64
}

# PATH FORMAT: as size_of, once it has read the first block. A DRBD Secondary cannot be opened.
data_probe() {
	is_drbd "$1" || data_bytes "$1" 0 4096 >/dev/null
	size_of "$@"
}

# PATH SCRIPT: runs the end "write" of copy.pl, which is that script.
data_write() {
	need perl perl-base
	to=$1
	if is_drbd "$1"; then
		drbdadm primary "${1##*/}"
		to=$(drbd_device "$1")
	fi
	perl -C0 -e "$2" write XENDECK_WRITE=1 "$to"
	! is_drbd "$1" || drbd_close "$1"
}

# PATH of a device that is to be overwritten: fails if anything uses it, and prints
# the path for data_write. An exclusive open fails for a mounted partition too. A
# DRBD Primary goes by its own device, so that it stays Primary.
data_unused() {
	idle "$1"
	device=$1
	if is_drbd "$1"; then
		drbd_current "$1"
		case $(drbdadm role "${1##*/}") in
		*/Primary) die "$1 is Primary on its peer" ;;
		Primary*) device=$(drbd_device "$1") ;;
		esac
	fi
	if [ -b "$device" ]; then
		need perl perl-base
		perl -MFcntl -e 'exit(!sysopen(my $f, shift, O_RDONLY | O_EXCL) && $!{EBUSY})' "$device" ||
		    die "$1 is in use on its host"
	fi
	echo "$device"
}

# PATH NEW BYTES SCRIPT: within this host.
data_copy() { { echo 0 "$3" new && data_read "$1" && echo end; } | data_write "$2" "$4"; }

# PATH FORMAT [--read-only]: serves NBD on standard input and output. qemu-nbd
# knows only listening sockets, and every Debian has perl-base. Both directions end
# with the server, so that its client notices.
data_nbd() {
	need qemu-nbd qemu-utils
	need perl perl-base
	directory=$(mktemp -d)
	qemu-nbd -k "$directory/socket" -f "$2" ${3:+"$3"} -- "$1" >&2 &
	server=$!
	trap 'kill $server 2>/dev/null; rm -rf "$directory"' EXIT
	trap 'exit 1' HUP PIPE TERM
	perl -MIO::Socket::UNIX -e 'my ($path, $server) = @ARGV;
	    my $socket;
	    until ($socket = IO::Socket::UNIX->new($path)) {
	        -e "/proc/$server/exe" or exit 1;
	        select undef, undef, undef, 0.01;
	    }
	    my $child = fork // exit 1;
	    my ($from, $to) = $child ? ($socket, *STDOUT) : (*STDIN, $socket);
	    while (sysread $from, my $data, 1 << 20) {
	        substr $data, 0, syswrite($to, $data) || exit(1), "" while length $data;
	    }
	    $child ? kill "TERM", $child : shutdown $socket, 1' "$directory/socket" $server
	wait $server
	trap 'rm -rf "$directory"' EXIT
}

find_borg_cache() { cache=${BORG_CACHE_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/borg}; }

# Prints nothing if there is no borg, or if borgcache_check would stop it.
borg_version() {
	command -v borg >/dev/null || return 0
	find_borg_cache
	if [ -d "$cache" ] && df -Pk -- "$cache" | awk 'NR == 2 { exit $4 * 10 > $2 || $4 > 2097152 }'; then
		[ "$(du -sm --apparent-size -- "$cache/" | cut -f 1)" -le 256 ] || return 0
	fi
	borg --version
}

# LOCATION of a repository: as backends/repository/borgcache.c does.
bound_borg_cache() {
	find_borg_cache
	security=${BORG_CONFIG_DIR:-${XDG_CONFIG_HOME:-$HOME/.config}/borg}/security
	[ "$(du -cm --apparent-size "$cache"/*/chunks.archive.d | tail -n 1 | cut -f 1)" -gt 256 ] || return 0
	for indexes in "$cache"/*/chunks.archive.d; do
		id=${indexes%/*}
		[ -d "$indexes" ] && [ "$(cat "$security/${id##*/}/location")" = "$1" ] || continue
		rm -r "$indexes" && : >"$indexes"
	done
}

# PATH REPOSITORY::ARCHIVE OPTION...: borg runs here. Its server is at the other
# end of standard input and output, after one line with the passphrase.
read_into_borg() {
	IFS= read -r BORG_PASSPHRASE
	pipes=$(mktemp -d)
	trap 'rm -rf "$pipes"' EXIT
	mkfifo "$pipes/in" "$pipes/out"
	exec 3<&0
	cat <&3 >"$pipes/in" 2>/dev/null &
	cat "$pipes/out" &
	export BORG_PASSPHRASE BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes BORG_RELOCATED_REPO_ACCESS_IS_OK=yes
	export BORG_RSH="sh -c 'cat $pipes/in 2>&- & exec cat >$pipes/out'"
	path=$1 archive=$2 status=0
	shift 2
	data_read "$path" | borg create "$@" "ssh://xendeck$archive" - >&2 || status=$?
	: 4<>"$pipes/out" 5<>"$pipes/in" # in case borg never opened them
	bound_borg_cache "ssh://xendeck${archive%%::*}" 2>/dev/null || true
	return $status
}
