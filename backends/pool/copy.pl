# Both ends of a copy between hosts, which rangecopy.c directs, and the writer of disk.c.
# It needs only perl-base. Direct I/O is essential: dom0's cache does not see what guests write.
#
# send TAG [COMMAND...] reads lines of LETTER A B [PATH], and writes frames to the
# command, or else to standard output:
#   d INDEX BYTES PATH    the disk that the next lines are about
#   w OFFSET LENGTH       copy that range
#   z OFFSET LENGTH       the same, but skip its zeros: the copy has them already
#   f OFFSET LENGTH       the same, but free its zeros in the copy
#   t OFFSET LENGTH       only free its zeros: the copy has its data already
#   s 0 0                 make all durable, and close the disks; ranges must not overlap before it
# If it cannot read, the line "xendeck-unreadable" precedes its error.
# A range's frame has a bit for each block of zeros, and the other blocks follow it.
# receive TAG PATH... applies the frames. It answers d and s with that letter, and a
# range with the number of blocks that it wrote, as a letter: A is 0.
# write TAG PATH reads "OFFSET LENGTH\n" and that many bytes, repeated, then "end\n". After
# "OFFSET LENGTH new\n" it skips the zeros, which the disk has already. It prints the
# checksum of all those ranges, as it has read them back. "OFFSET LENGTH free\n" has no
# bytes, and is no part of that: it frees the range.
# The tag, NAME=VALUE, is for those who look for the process or its command.
use strict;
use Fcntl qw(O_RDONLY O_RDWR O_DIRECT F_GETFL F_SETFL);
use IO::Handle;

use constant { PAGE => 4096, BLOCK => 64 << 10, PIECE => 1 << 20, BATCH => 16 << 20, HOLE => 64 << 20 };
use constant { BLKSSZGET => 0x1268, BLKDISCARD => 0x1277, F_SETPIPE_SZ => 1031, FRAME => "a Q> Q> L>" };

my ($data, $check, $blank) = ("", "", "");
my $zeros = "\0" x PIECE;

# The offset in that buffer at which a page begins.
sub aligned {
	vec($_[0], PIECE + 2 * PAGE, 8) = 0;
	return (PAGE - unpack("L!", pack("p", $_[0])) % PAGE) % PAGE;
}
my ($at, $check_at, $blank_at) = (aligned($data), aligned($check), aligned($blank));

# HANDLE BUFFER LENGTH OFFSET
sub fill {
	for (my $got = 0; $got < $_[2];) {
		$! = 0;
		$got += sysread($_[0], $_[1], $_[2] - $got, $_[3] + $got) || return 0;
	}
	return 1;
}

# HANDLE BUFFER LENGTH OFFSET
sub drain {
	for (my $put = 0; $put < $_[2];) {
		$put += syswrite($_[0], $_[1], $_[2] - $put, $_[3] + $put) || return 0;
	}
	return 1;
}

sub open_disk {
	my ($path, $mode) = @_;
	my $sector = pack "i", 512;

	sysopen my $disk, $path, $mode | (-b $path ? O_DIRECT : 0) or die "cannot open $path: $!\n";
	!-b $disk or ioctl $disk, BLKSSZGET, $sector or die "cannot ask $path for its sector size: $!\n";
	return ($disk, unpack "i", $sector);
}

sub least { return $_[0] < $_[1] ? $_[0] : $_[1] }

# BUFFER LENGTH OFFSET: a bit for each block that is all zeros.
sub find_zeros {
	my ($length, $start, $bits) = (@_[1, 2], 0);

	for (my $from = 0; $from < $length; $from += BLOCK) {
		my $n = least(BLOCK, $length - $from);

		next if vec $_[0], $start + $from, 8;
		$bits |= 1 << $from / BLOCK if substr($_[0], $start + $from, $n) eq substr($zeros, 0, $n);
	}
	return $bits;
}

# LENGTH BITS: the piece as [FROM, LENGTH, IS-ZEROS]...
sub runs {
	my ($length, $bits, @runs) = @_;

	for (my $from = 0; $from < $length; $from += BLOCK, $bits >>= 1) {
		push @runs, [ $from, 0, $bits & 1 ] unless @runs && $runs[-1][2] == ($bits & 1);
		$runs[-1][1] += least(BLOCK, $length - $from);
	}
	return @runs;
}

# If the other end fails, its words are the last ones.
sub send_frames {
	my ($out, $disk, $name) = (*STDOUT);

	if (@_) {
		$SIG{CHLD} = sub { exit 1 };
		open my $pipe, "|-", @_ or die "cannot run $_[0]: $!\n";
		$out = $pipe;
	}
	fcntl $out, F_SETPIPE_SZ, PIECE;
	$SIG{PIPE} = "IGNORE";
	while (my $line = <STDIN>) {
		chomp $line or last;
		my ($letter, $offset, $length, $path) = split / /, $line, 4;
		my ($detail, @runs) = (0);

		if ($letter eq "d") {
			($disk, $detail) = open_disk($name = $path, O_RDONLY);
		} elsif ($letter eq "s") {
			undef $disk;
		} else {
			sysseek $disk, $offset, 0 and fill($disk, $data, $length, $at)
			    or die "xendeck-unreadable\ncannot read $name at byte $offset: " . ($! || "it is shorter") . "\n";
			$detail = find_zeros($data, $length, $at);
			@runs = grep { !$_->[2] } runs($length, $detail) unless $letter eq "t";
		}
		my $frame = pack FRAME, $letter, $offset, $length, $detail;

		drain($out, $frame, length $frame, 0) or last;
		last if grep { !drain($out, $data, $_->[1], $at + $_->[0]) } @runs;
	}
	$SIG{CHLD} = "DEFAULT";
	close $out or exit 1;
}

sub open_copy {
	my ($path, $bytes, $wanted) = @_;
	my ($disk, $sector) = open_disk($path, O_RDWR);

	$sector == $wanted or die "the target has sectors of $sector bytes, and the guest expects $wanted\n";
	-b $disk or truncate $disk, $bytes or die "cannot resize $path: $!\n";
	sysseek($disk, 0, 2) >= $bytes or die "the disk has grown beyond its copy $path\n";
	return $disk;
}

# Files are opened without direct I/O, which not every file system has.
sub drop_from_cache {
	my ($disk, $name) = @_;

	$disk->sync or die "cannot flush the copy: $!\n";
	system("dd", "if=$name", qw(iflag=nocache count=0 status=none)) == 0 or die "cannot read $name back\n";
}

# The receiver's present disk, and [HANDLE, NAME, OFFSET, DATA]... that it has not read back.
my ($copy, $copy_name, @written);
my $unchecked = 0;
my $checksum; # a pipe for what it has read back, if any
# The zeros that it has not freed yet. A pool frees only whole chunks, which may be
# larger than a piece.
my ($hole_start, $hole_end) = (0, 0);

# A hard disk would need a seek and a rotation to do that after each piece.
sub read_back {
	my %seen;

	for (splice @written) {
		my ($disk, $name, $offset, $length) = (@$_[0 .. 2], length $_->[3]);

		drop_from_cache($disk, $name) unless fcntl($disk, F_GETFL, 0) & O_DIRECT or $seen{$name}++;
		sysseek $disk, $offset, 0 and fill($disk, $check, $length, $check_at)
		    and $_->[3] eq substr($check, $check_at, $length)
		    or die "$name differs from what was written at byte $offset\n";
		!$checksum or drain($checksum, $check, $length, $check_at) or die "cksum has failed\n";
	}
	$unchecked = 0;
}

# OFFSET BUFFER LENGTH BUFFER-OFFSET: what the copy must have when it is read back.
sub expect {
	push @written, [ $copy, $copy_name, $_[0], substr($_[1], $_[3], $_[2]) ];
	read_back() if ($unchecked += $_[2]) >= BATCH;
}

# The same, after writing it.
sub put {
	sysseek $copy, $_[0], 0 and drain($copy, @_[1 .. 3]) or die "cannot write $copy_name: $!\n";
	expect(@_);
}

# A discard may fail, or leave data. So the range is read, and such data is overwritten.
# Only that: a write into a hole takes space, and may uncover old data beside it.
sub free_hole {
	my $bytes = $hole_end - $hole_start or return;

	if (-b $copy) {
		ioctl $copy, BLKDISCARD, my $range = pack "Q Q", $hole_start, $bytes;
	} else {
		system "sh", "-c", 'exec fallocate -p -o "$1" -l "$2" -- "$0" 2>/dev/null', $copy_name, $hole_start, $bytes;
	}
	while (my $length = least(PIECE, $hole_end - $hole_start)) {
		sysseek $copy, $hole_start, 0 and fill($copy, $check, $length, $check_at)
		    or die "cannot read $copy_name back at byte $hole_start\n";
		for my $run (runs($length, find_zeros($check, $length, $check_at))) {
			put($hole_start + $run->[0], $blank, $run->[1], $blank_at) unless $run->[2];
		}
		$hole_start += $length;
	}
}

sub add_to_hole {
	my ($offset, $length) = @_;

	if ($offset != $hole_end || int($offset / HOLE) != int($hole_start / HOLE)) {
		free_hole();
		$hole_start = $offset;
	}
	$hole_end = $offset + $length;
}

# Returns the answer; nothing if the stream ends.
sub receive_piece {
	my ($letter, $offset, $length, $bits) = @_;
	my $bytes = 0;

	for my $run (runs($length, $bits)) {
		my ($from, $n, $is_zeros) = @$run;

		if ($is_zeros && $letter ne "w") {
			add_to_hole($offset + $from, $n) unless $letter eq "z";
		} elsif ($letter ne "t") {
			$is_zeros or fill(*STDIN, $data, $n, $at) or return;
			put($offset + $from, $is_zeros ? $blank : $data, $n, $is_zeros ? $blank_at : $at);
			$bytes += $n;
		}
	}
	return chr(ord("A") + ($bytes + BLOCK - 1) / BLOCK);
}

sub receive_frames {
	my ($frame, @open) = ("");

	fcntl STDIN, F_SETPIPE_SZ, PIECE;
	while (fill(*STDIN, $frame, length pack(FRAME, "", 0, 0, 0), 0)) {
		my ($letter, $offset, $length, $detail) = unpack FRAME, $frame;

		if ($letter eq "d" && $offset < @_) {
			free_hole();
			push @open, $copy = open_copy($copy_name = $_[$offset], $length, $detail);
		} elsif ($letter =~ /[wzft]/ && $copy && $length <= PIECE) {
			$letter = receive_piece($letter, $offset, $length, $detail) or last;
		} elsif ($letter eq "s") {
			free_hole();
			read_back();
			$_->sync && close $_ or die "cannot flush the copy: $!\n" for splice @open;
			undef $copy;
		} else {
			die "the stream is damaged\n";
		}
		syswrite STDOUT, $letter or last;
	}
}

sub read_line {
	my ($line, $letter) = ("", "");

	$line .= $letter while fill(*STDIN, $letter, 1, 0) && $letter ne "\n" && length $line < 64;
	return $line;
}

sub write_range {
	my ($offset, $left, $is_new) = @_;

	while (my $length = least(PIECE, $left)) {
		fill(*STDIN, $data, $length, $at) or die "the copy was cut short\n";
		for my $run (runs($length, $is_new ? find_zeros($data, $length, $at) : 0)) {
			my ($from, $n, $is_zeros) = @$run;

			($is_zeros ? \&expect : \&put)->($offset + $from, $data, $n, $at + $from);
		}
		$offset += $length;
		$left -= $length;
	}
}

sub free_range {
	my ($offset, $end, $pipe) = ($_[0], $_[0] + $_[1], $checksum);

	read_back();
	undef $checksum;
	for (; $offset < $end; $offset += HOLE) {
		add_to_hole($offset, least(HOLE, $end - $offset));
		free_hole();
	}
	read_back();
	$checksum = $pipe;
}

sub write_stream {
	my ($line, $sector);

	($copy, $sector) = open_disk($copy_name = $_[0], O_RDWR);
	open $checksum, "|-", "cksum" or die "cannot run cksum: $!\n";
	fcntl $_, F_SETPIPE_SZ, PIECE for *STDIN, $checksum;
	while (my ($offset, $length, $how) = ($line = read_line()) =~ /^(\d+) (\d+)( new| free|)$/) {
		# An image may end within a sector, which direct I/O refuses.
		fcntl $copy, F_SETFL, 0 if $offset % $sector || $length % $sector;
		$how eq " free" ? free_range($offset, $length) : write_range($offset, $length, $how);
	}
	$line eq "end" or die "the copy was cut short\n";
	read_back();
	$copy->sync && close $copy or die "cannot flush the copy: $!\n";
	close $checksum or die "cksum has failed\n";
}

my ($end, $tag, @words) = @ARGV;
%ENV = (%ENV, split /=/, $tag, 2);
my %ends = (send => \&send_frames, receive => \&receive_frames, write => \&write_stream);
$ends{$end}->(@words);
