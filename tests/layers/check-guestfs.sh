#!/bin/bash
# The compiler compares what appliance.[ch] declares with libguestfs's own header.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=tests/lib/need.sh
. tests/lib/need.sh
header=backends/guestedit/appliance.h source=backends/guestedit/appliance.c
pkg-config --exists libguestfs || skip 'needs libguestfs-dev'

# shellcheck disable=SC2046 # a list
compile() {
	cc -std=c2x -D_XOPEN_SOURCE=700 -I. $(pkg-config --cflags libguestfs) -w -fsyntax-only \
	    -include guestfs.h -include stddef.h -xc -
}

# Each prototype, once it has the library's names for the structs, and its weaker const.
{
	sed -E '/^struct appliance_(stats?|version) \{/,/^\};/d
	    s/appliance_stats\b/guestfs_statns_list/; s/appliance_stat\b/guestfs_statns/
	    s/appliance_version\b/guestfs_version/; s/const char \*const \*/char *const */' $header $source
	sed -nE 's/^\tSYMBOL\((\w+), (\w+)\),$/_Static_assert(__builtin_types_compatible_p(__typeof__(\1.\2), __typeof__(\&guestfs_\2)), "\2");/p' $source |
	    grep .
} | compile

compile <<END
#include "$source"
#define SAME(a, b) _Static_assert((a) == (b), #a);
#define STRUCT(ours, theirs) SAME(sizeof(struct appliance_##ours), sizeof(struct guestfs_##theirs))
#define MEMBER(ours, m, theirs, n) SAME(offsetof(struct appliance_##ours, m), offsetof(struct guestfs_##theirs, n))
STRUCT(stat, statns) STRUCT(stats, statns_list) STRUCT(version, version)
$(for m in dev ino mode nlink uid gid rdev size blksize blocks; do echo "MEMBER(stat, $m, statns, st_$m)"; done)
$(for m in {a,m,c}time_{s,ns}; do echo "MEMBER(stat, $m, statns, st_${m}ec)"; done)
$(for m in major minor release extra; do echo "MEMBER(version, $m, version, $m)"; done)
MEMBER(stats, n, statns_list, len) MEMBER(stats, v, statns_list, val)
$(for c in PROGRESS ENTER; do echo "SAME(EVENT_$c, GUESTFS_EVENT_$c)"; done)
$(for c in READONLY FORMAT PROTOCOL SERVER; do echo "SAME(DRIVE_$c, GUESTFS_ADD_DRIVE_OPTS_$c)"; done)
END
