# What xl migrate runs in the place of ssh. It gives the guest's disks their new
# paths, and holds the receiver's "ready" message, with the guest suspended, until
# the disks are complete. xl resumes the guest if that message does not come.
# The messages are in Xen's tools/xl/xl.h.
#
# Arguments: PAUSE-MS IDLE-S DISKS COUNT (OLD NEW)... TRANSPORT...
# Descriptor 4 gets "r" at that message, and descriptor 3 answers "g" to pass it.
# Any other answer, or its end, gives the migration up.
use strict;
use Fcntl qw(F_SETFD FD_CLOEXEC);
use IO::Handle;
use POSIX qw(WNOHANG);

use constant { BANNER => 54, HEADER => 48, READY => "domain received, ready to unpause\0" };

my ($pause_ms, $idle_s, $disks, $count) = splice @ARGV, 0, 4;
my %paths = splice @ARGV, 0, 2 * $count;
my ($transport, $pump);

open my $orders, "<&=", 3 and open my $news, ">&=", 4 or die "xendeck: the relay has no controller\n";
fcntl $_, F_SETFD, FD_CLOEXEC for $orders, $news;
pipe my $transport_in, my $into and pipe my $from, my $transport_out or die "xendeck: pipe: $!\n";

# The receiver destroys its copy only if it can still report that.
sub give_up {
	print STDERR "xendeck: $_[0]\n" if @_;
	kill "KILL", $pump if $pump;
	close $_ for *STDIN, *STDOUT, $into;
	exit 1 if fork;
	$SIG{ALRM} = sub { kill "TERM", $transport; exit 1 };
	alarm 30;
	1 while sysread $from, my $ignored, 4096;
	exit 1;
}

# The first of the two that can be read within that time; or nothing.
sub await {
	my $bits = "";

	vec($bits, fileno $_, 1) = 1 for $orders, $from;
	select($bits, undef, undef, $_[0]) > 0 or return;
	return vec($bits, fileno $from, 1) ? $from : $orders;
}

sub hear_receiver {
	my $text = "";

	while (length $text < $_[0]) {
		my $who = await(1);

		give_up("the guest's memory stopped flowing") if !$who && $pump && waitpid($pump, WNOHANG) && $? & 127;
		next if !$who;
		give_up("the migration was stopped") if $who == $orders;
		sysread $from, $text, $_[0] - length $text, length $text or give_up();
	}
	return $text;
}

sub hear_sender {
	my $text = "";

	sysread STDIN, $text, $_[0] - length $text, length $text or give_up() while length $text < $_[0];
	return $text;
}

sub tell_all {
	my ($handle, $text) = @_;

	for (my $put = 0; $put < length $text;) {
		$put += syswrite($handle, $text, length($text) - $put, $put) || return 0;
	}
	return 1;
}

# A disk that keeps its old path by mistake could be another VM's on the target.
sub rewrite {
	my ($config) = @_;
	my ($found, %seen) = (0);

	$config =~ s{("pdev_path":\s*")((?:[^"\\]|\\.)+)}{
		my ($key, $written) = ($1, $2);
		(my $path = $written) =~ s/\\(.)/$1/g;
		$found++;
		$seen{$path} = 1;
		$key . ($paths{$path} // $written);
	}ge;
	give_up("the guest's disks have changed since the migration was planned")
	    if $found != $disks || grep { !$seen{$_} } keys %paths;
	return $config;
}

sub start_pump {
	return if $pump = fork // give_up("fork: $!");
	close $_ for *STDOUT, $from, $orders, $news;
	for (alarm $idle_s; sysread STDIN, my $data, 1 << 20; alarm $idle_s) {
		tell_all($into, $data) or last;
	}
	exit;
}

# The file tells a later recovery that the target may have run the guest.
sub record_passage {
	open my $file, ">", "$ENV{XENDECK_GATE}/passed" or return 0;
	open my $folder, "<", $ENV{XENDECK_GATE} or return 0;
	return $file->sync && $folder->sync;
}

if (!($transport = fork // die "xendeck: fork: $!\n")) {
	open STDIN, "<&", $transport_in and open STDOUT, ">&", $transport_out and exec @ARGV;
	die "xendeck: cannot run $ARGV[0]: $!\n";
}
close $_ for $transport_in, $transport_out;
$SIG{PIPE} = "IGNORE";

tell_all(*STDOUT, hear_receiver(BANNER));
my ($header, $length) = unpack "a44 L", hear_sender(HEADER);
my ($config, $rest) = unpack "L/a a*", hear_sender($length);
my $optional = pack "L/a a*", rewrite($config), $rest;
tell_all($into, pack "a44 L/a", $header, $optional) or give_up();
start_pump();
close $_ for *STDIN, $into;

hear_receiver(length READY) eq READY or give_up("the target's xl sent an unknown message");
syswrite $news, "r";
my $who = await($pause_ms / 1000) or give_up("the last changes took longer than max_downtime");
$who == $orders or give_up("the target hung up at the handover");
my $order = "";
sysread $orders, $order, 1;
$order eq "g" or give_up("the migration was stopped");
record_passage() or give_up("cannot write to $ENV{XENDECK_GATE}: $!");
tell_all(*STDOUT, READY);
while (sysread $from, my $data, 4096) {
	tell_all(*STDOUT, $data) or last;
}
