#!/bin/sh
# The direction of dependencies, by looking at what each file includes:
# tui -> core <- backends; core pure; each foreign library in its own files.
set -u
cd "$(dirname "$0")/../.." || exit 1

# complain RULE FILES...: every line of standard input is a breach.
complain() {
	hits=$(cat)
	[ -z "$hits" ] || printf '%s:\n%s\n' "$1" "$hits"
}

inc() { # inc REGEX PATHS...: includes that match, in these places
	re=$1
	shift
	find "$@" -name '*.[ch]' -exec grep -HnE "^#[ \t]*include[ \t]*[<\"]($re)" {} +
}

# A breach is a line.
{
	inc 'backends/|tui/' core | complain "core includes another layer"
	inc 'tui/' backends | complain "backends includes tui"
	inc 'backends/' tui | grep -vF '"backends/os/clock.h"' | grep -vE '^tui/(session/(wiring|wiring_observe|sandbox|work|memory|changes|outside|historyin|historyout|settings|settings_files|passphrase|userfiles|guard_host|hanode|hahosts|harevision|hop[a-z]*|timelines)|guard/(monitoring|upgrade))\.c:' |
	    complain "only the wiring in tui/session and tui/guard may include backends"
	inc 'curses|ncurses|term\.h|libxl|xen|libssh2|libconfig|json|sqlite|sys/socket|netinet|netdb|sys/wait|sys/time|signal\.h|unistd\.h|fcntl\.h' core |
	    complain "core is not pure"
	grep -HnE '\b(rand|random|srand|getenv|fopen|printf)\(' core/*/*.c |
	    complain "core reads randomness, the environment or a file"
	inc 'curses|ncurses|term\.h' core backends tui | grep -v '^tui/term/term\.c:' |
	    complain "curses outside tui/term/term.c"
	inc 'libxl|xen' core backends tui | grep -v '^backends/agent/' |
	    complain "Xen's headers outside the agent"
	inc 'libssh2' core backends tui | grep -v '^backends/ssh/ssh[a-z]*\.[ch]:' |
	    complain "libssh2 outside backends/ssh*"
	inc 'openssl' core backends tui | grep -vE '^(backends/(ssh/sshkey|step/digest)|tui/term/clip)\.c:' |
	    complain "libcrypto outside sshkey.c, digest.c and clip.c"
	inc 'xxhash' core backends tui | grep -v '^backends/step/digest\.c:' |
	    complain "libxxhash outside digest.c"
	inc 'libconfig' core backends tui | grep -v '^backends/config/confread\.c:' |
	    complain "libconfig outside backends/config/confread.c"
	inc 'sqlite' core backends tui | grep -vE '^backends/(journal/journal[a-z_]*|monitor/historydb)\.[ch]:' |
	    complain "SQLite outside backends/journal* and historydb.c"
	inc 'libpq' core backends tui | grep -v '^backends/monitor/historydb\.c:' |
	    complain "libpq outside historydb.c"
	inc 'libxml' core backends tui | grep -vE '^backends/((observe/crmxml|source/xmltree)\.c:|os/library\.c:.*xmlversion)' |
	    complain "libxml2 outside crmxml.c and xmltree.c"
	inc 'archive|zlib' core backends tui | grep -vE '^backends/(source/(unarchive|ovmf)|guestedit/guestinitrd)\.c:' |
	    complain "libarchive or zlib outside unarchive.c, ovmf.c and guestinitrd.c"
	inc 'yaml\.h' core backends tui | grep -v '^backends/guestedit/yamlwalk\.c:' |
	    complain "libyaml outside yamlwalk.c"
	inc 'vterm' core backends tui | grep -v '^tui/term/emulator\.c:' |
	    complain "libvterm outside tui/term/emulator.c"
	inc 'json' core backends tui | grep -vE '^backends/[a-z]+/(wire|xljson|journal|borg|plug)[a-z_]*\.[ch]:' |
	    complain "json-c outside backends/wire*, xljson, journal*, borg.c and plug*"
	inc 'libnbd' core backends tui | grep -v '^backends/pool/disk_nbd\.c:' |
	    complain "libnbd outside disk_nbd.c"
	# Pacemaker's agent and the detached probe are fixed scripts.
	grep -rnE '(BatchMode|Connect[A-Za-z]*|ServerAlive[A-Za-z]*|Control(Master|Path|Persist)|StrictHostKeyChecking|UpdateHostKeys)=' core backends tui |
	    grep -vE '^core/(base/sshopts\.h|ha/xenvm\.sh|commands/probe\.sh):' |
	    complain "options of ssh outside sshopts.h"
} | { ! grep .; }
