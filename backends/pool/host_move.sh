# shellcheck shell=sh
# A host's part in moving a VM with its disks: share/doc/internals/local-disks.md.

everything() { echo "0 $disk_bytes"; }

# PATH [BASE]: its size, each range that has changed since that snapshot, and
# "end". Without a base, each range that may hold data. QEMU's emulated disks
# write into dom0's cache, but no guest has a mark or a replica.
changes() {
	is_mark "$1" || case ${1##*/} in replica.*..*) ;; *) sync "$1" ;; esac
	drive changes "$1" "${2:-}" || exit 1
	echo end
}

# COPY MARK: prints the mark if the copy is certain to equal it, else "-".
unchanged() { if (drive is_unchanged "$1" "$2") 2>/dev/null; then echo "$2"; else echo -; fi; }

begin_changes() { # PATH [BYTES]
	disk_bytes=${2:-$(size_of "$1" raw)} || exit 1
	echo "$disk_bytes"
}

# PATH [OFFSET LENGTH]: its size or that length, the checksum of each 4 MiB, and
# "end". Zeros are only counted, which is ten times as fast.
sums() {
	if [ $# = 1 ]; then size_of "$1" raw; else echo "$3"; fi
	data_bytes "$@" | perl -C0 -e 'my ($size, $F_SETPIPE_SZ) = (4 << 20, 1031);
	    my ($zeros, $block) = ("\0" x $size, "");
	    $| = 1;
	    fcntl STDIN, $F_SETPIPE_SZ, 1 << 20;
	    while (sysread STDIN, $block, $size) {
	        1 while sysread STDIN, $block, $size - length $block, length $block;
	        $zeros = "\0" x length $block if length $block < $size;
	        if ($block eq $zeros) {
	            print length $block, " zeros\n";
	            next;
	        }
	        open my $sum, "|-", "sha256sum" or die "cannot run sha256sum: $!\n";
	        print $sum $block and close $sum or die "sha256sum failed\n";
	    }' || exit 1
	echo end
}

# PATH: the name and bytes of each volume in its directory, and "end", in one line.
names() { drive names "$1" && echo end; }

# (PATH NEW)...: renames volumes that a guest has open. NEW may be the link that
# arrive.sh made.
rename_open() {
	while [ $# -gt 0 ]; do
		[ -L "$2" ] || [ ! -e "$2" ] || die "$2 exists already"
		drive rename "$1" "$2" || exit 1
		shift 2
	done
	echo renamed
}

# TOKEN: opens and locks the folder of that migration. It survives a reboot.
lock_gate() {
	XENDECK_GATE=${GATE_ROOT:-/var/lib/xendeck-migrate}/$1
	export XENDECK_GATE
	mkdir -p "$XENDECK_GATE"
	exec 9<"$XENDECK_GATE"
	flock -w 240 9 || die 'xl migrate is still running'
}

# DOMID NAME. xl renames the domain before it lets the target run, and gives the
# name back only if the target has destroyed its copy.
close_gate() {
	: >"$XENDECK_GATE/closed"
	found=$(domain "$2")
	if [ "${found% *}" = "$1" ] && [ -e "$XENDECK_GATE/passed" ]; then
		rm "$XENDECK_GATE/passed"
		sync "$XENDECK_GATE"
	fi
}

# TOKEN DOMID NAME RELAY. The relay gets this operation's input and output.
migrate_send() {
	trap '' HUP PIPE
	lock_gate "$1"
	[ ! -e "$XENDECK_GATE/closed" ] || die 'the migration was given up'
	sync "$XENDECK_GATE/.."
	status=0
	xl migrate -s '' "$2" "$4" 3<&0 4>&1 </dev/null >&2 || status=$?
	close_gate "$2" "$3"
	return $status
}

# TOKEN DOMID NAME: prints "left" if the target may have run the guest.
migrate_outcome() {
	lock_gate "$1"
	close_gate "$2" "$3"
	if [ -e "$XENDECK_GATE/passed" ]; then echo left; else echo stayed; fi
}

# TOKEN: ends the copy's processes here, which a broken link may have left. The
# brackets keep grep from finding itself.
end_copy() {
	grep -lsxz "XENDECK_[C]OPY=$1" /proc/[0-9]*/environ /proc/[0-9]*/cmdline | cut -d / -f 3 | xargs -r kill -KILL 2>/dev/null || true
	rm -rf "${GATE_ROOT:-/var/lib/xendeck-migrate}/$1"
}

# FILE: Xen's block script cannot find the loop device of a renamed file.
release_loops() { [ ! -f "$1" ] || losetup -nO NAME -j "$1" | xargs -r losetup -d; }

# LINK VOLUME
remove_link() { [ ! -L "$1" ] || [ "$(readlink -f -- "$1")" != "$(readlink -f -- "$2")" ] || rm -- "$1"; }

# PATH ASIDE: a definition, once.
retire() { [ -e "$2" ] || [ ! -e "$1" ] || file_rename "$1" "$2"; }

# PATH BYTES MODE, with its text on standard input. It prints what the file holds now.
define() {
	[ -d "${1%/*}/" ] || (umask 022 && mkdir -p -- "${1%/*}")
	cat >"$1.new"
	[ "$(wc -c <"$1.new")" = "$2" ] || { rm -- "$1.new" && die 'the definition arrived incomplete'; }
	chmod "$3" "$1.new"
	sync "$1.new"
	if [ -e "$1" ] && cmp -s -- "$1" "$1.new"; then rm -- "$1.new"; else mv -T --backup=numbered -- "$1.new" "$1"; fi
	sync "${1%/*}/"
	cat -- "$1"
}
