# shellcheck shell=bash disable=SC2154
# Mocks for the benchmarks of large thin disks. Sourced after tests/lib/thin.sh.

mock() { rm -f "$tmp/alpha/bin/$1" && install /dev/fd/0 "$tmp/alpha/bin/$1"; } # NAME

# Like the real tools, these cost nothing for a hole.
mock thin_delta <<'END'
#!/usr/bin/perl
print "0.9.0\n" and exit if $ARGV[0] eq "-V";
my %option = @ARGV;
my %paths = map { (stat)[1] => $_ } glob "/dev/" . ($ENV{FAKE} =~ s,.*/,,r) . "/*";
my @disks = map { open my $disk, "<", $paths{$_} or die "no such device\n"; $disk }
    grep { defined } @option{qw(--dev-id --snap1 --snap2)};
my %mapped;
for my $disk (@disks) {
    for (my $at = 0; $at = sysseek $disk, $at, 3; $at = (int($at / 65536) + 1) * 65536) { $mapped{int $at / 65536} = 1 }
}
print "<superblock>\n";
for my $block (sort { $a <=> $b } keys %mapped) {
    my ($old, $new) = map { sysseek $_, $block * 65536, 0; sysread $_, my $data, 65536; $data } @disks > 1 ? @disks : ();
    print qq(<single_mapping origin_block="$block"/>\n) if @disks == 1;
    print qq(<different begin="$block" length="1"/>\n) if $old ne $new;
}
print "</superblock>\n";
END
ln -sf thin_delta "$tmp/alpha/bin/thin_dump"
