# shellcheck shell=sh
# A host's part in the switch to a mirror and back: backends/replica/mirrorswitch.h.

# PATH: its text, if it exists, and a dot.
mirror_definition() { { [ ! -e "$1" ] || cat -- "$1"; } && echo .; }

mirror_disks() { drbdadm dstate "${1##*/}"; }

# RESOURCE LV: whether the resource has taken the place of that volume.
mirror_covers() {
	lock_pool "$1"
	if [ -e "$(drbd_file "$1")" ] && ! exists "$2"; then echo yes; else echo no; fi
}

# RESOURCE LV: promotes it, if it could become that volume. Prints its role and state.
mirror_hold() {
	idle "$1"
	vacant "$2"
	drbdadm primary "${1##*/}" >&2
	role=$(drbdadm role "${1##*/}") state=$(drbdadm dstate "${1##*/}")
	echo "${role%/*} ${state%/*}"
}

# RESOURCE, which is a draft. Both hosts listen and connect at once, as DRBD will.
# An exit without accept would reset the connection before the peer has seen it.
mirror_port() {
	draft=$(drbd_file "$1").draft node="on \"$(uname -n)\"" address='s/.* address \([0-9.:]*\);.*/\1/p'
	own=$(sed -n "/$node/$address" "$draft") peer=$(sed -n "/$node/!$address" "$draft")
	perl -MIO::Socket::INET -e '
	    my ($own, $peer) = @ARGV;
	    my $port = IO::Socket::INET->new(LocalAddr => $own, Listen => 1, ReuseAddr => 1) or die "cannot listen on $own: $!\n";
	    vec(my $bits, fileno $port, 1) = 1;
	    for (1 .. 10) {
	        exit if IO::Socket::INET->new(LocalAddr => $port->sockhost, PeerAddr => $peer, Timeout => 1);
	        exit if select(my $ready = $bits, undef, undef, 1) > 0 && $port->accept;
	    }
	    die "cannot connect to $peer; open that TCP port between the hosts\n"' "$own" "$peer"
	echo open
}
