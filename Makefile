# make            xendeck, and xendeck-agent where the Xen headers are
# make quick      the unit and screen tests, without sanitizers
# make check      those, and the main story of every feature
# make check-all  every case and the long seeds, with ASan and UBSan
# make coverage   what make check reaches of the code that holds users' data
# make check-cluster     real Pacemaker in containers, as root: tests/cluster
# make storm      300 random faults and commands in those containers
# make demo       the console on a simulated cluster
# make screenshots       its screens as SVG: SCENES= SIZES= THEMES= OUT=
# make bench      what it costs and how fast it is, against others
# make lab-up lab-down lab-ssh lab-check     real Xen in emulation: tests/lab
# make lint       clang-format, clang-tidy and shellcheck on new files
# make install    DESTDIR= PREFIX=
# make deb        Debian packages in build/ (sh share/deps.sh deb)
# make dist       a source archive of HEAD in build/

include config.mk

VERSION = 0.6.0

# The checks set these on the command line. The environment must not.
SHARED   =
SANITIZE =
COVERAGE =

# For the targets that build by a sub-make: all cores, unless -j was given.
ALL_CORES = $(if $(filter -j%,$(MAKEFLAGS)),,-j$(shell nproc))

WARN = -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion \
       -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition -Wvla \
       -Wformat=2 -Wnull-dereference -Wcast-qual -Wpointer-arith \
       -Wwrite-strings -Wundef -Wswitch-enum -Wimplicit-fallthrough \
       -Wdouble-promotion -Wredundant-decls -fno-common
ifneq ($(findstring clang,$(shell $(CC) --version 2>/dev/null | head -n 1)),clang)
WARN += -Wduplicated-cond -Wduplicated-branches -Wlogical-op \
        -Wjump-misses-init
GCC = yes
# For the tests: gold, which comes with binutils, links in half the time.
GOLD := $(if $(shell command -v ld.gold 2>/dev/null),-fuse-ld=gold)
else
# Unlike gcc, clang reports { a, .c = c }, which leaves the rest zero on purpose.
WARN += -Wno-missing-field-initializers
endif
ifeq ($(WERROR),yes)
WARN += -Werror
endif
ifndef SANITIZE
HARDEN = -fPIE -D_FORTIFY_SOURCE=2 -fstack-protector-strong \
         -fstack-clash-protection
HARDEN_LD = -pie -Wl,-z,relro,-z,now
else
# The checks start thousands of programs, so these flags make a start cheap:
# - no relocations, and a static libasan, which leaves less to search for leaks;
# - undefined behaviour traps, and ASan prints where. UBSan's own messages are
#   10 MB of data, which ASan registers at each start and searches at each exit;
# - with sibling calls, ASan stores one stack for all files' constructors.
UBSAN = -fsanitize-undefined-trap-on-error
SAN = -fsanitize=address,undefined -fno-sanitize-recover=undefined $(UBSAN) \
      -fno-omit-frame-pointer -foptimize-sibling-calls -fno-pie
HARDEN_LD = -no-pie $(SAN_LD)
QUICK = -O0
# Some distributions have these in packages of their own.
ifdef GCC
SAN_LD := $(foreach l,asan ubsan,$(if $(findstring /,$(shell $(CC) \
    -print-file-name=lib$(l).a)),-static-lib$(l))) $(GOLD)
endif
endif

PKGS_BACKENDS = libconfig libssh2 libcrypto json-c sqlite3 zlib libxxhash
# Only their headers: backends/os/library.c loads them when they are needed.
PKGS_LOADED   = libpq libxml-2.0 libnbd libarchive yaml-0.1
PKGS_TUI      = ncursesw vterm
PKGS_AGENT    = xenlight xenstat xencontrol xenstore xentoollog
PKGS_TESTS    = cmocka

# One missing module would empty the flags of all, and the compiler would then
# blame another library.
GOALS = $(or $(MAKECMDGOALS),all)
ifneq ($(filter-out clean uninstall dist deb lab-down lab-ssh,$(GOALS)),)
ifeq ($(shell $(PKG_CONFIG) --version 2>/dev/null),)
$(error $(PKG_CONFIG) is missing. Run: sudo sh share/deps.sh build)
endif
pkg_missing = $(shell $(PKG_CONFIG) --exists $(1) || for module in $(1); do \
    $(PKG_CONFIG) --exists $$module || echo $$module; done)
MISSING := $(call pkg_missing,$(PKGS_BACKENDS) $(PKGS_LOADED) $(PKGS_TUI) \
    $(if $(filter yes,$(XEN)),$(PKGS_AGENT)) \
    $(if $(filter quick check check-all check-build coverage,$(GOALS)),$(PKGS_TESTS)))
ifneq ($(MISSING),)
$(error missing libraries: $(MISSING). Run: sudo sh share/deps.sh$(if \
    $(filter $(PKGS_TESTS),$(MISSING)),, build))
endif
endif

# ncurses asks for feature macros of its own; ours are above and wide enough.
pkg_cflags = $(filter-out -D_XOPEN_SOURCE=% -D_DEFAULT_SOURCE,$(shell $(PKG_CONFIG) --cflags $(1) 2>/dev/null))
pkg_libs   = $(shell $(PKG_CONFIG) --libs $(1) 2>/dev/null)
# Asked once, not for every file.
CFLAGS_BACKENDS := $(call pkg_cflags,$(PKGS_BACKENDS) $(PKGS_LOADED))
CFLAGS_TUI      := $(call pkg_cflags,$(PKGS_TUI) libcrypto)
LIBS            := $(call pkg_libs,$(PKGS_BACKENDS) $(PKGS_TUI)) -lm

# C23, by the name that GCC 12 knows too: hosts with Debian 12 build this source.
ALL_CFLAGS = -std=c2x -D_POSIX_C_SOURCE=200809L -D_XOPEN_SOURCE=700 -I. \
             -DXENDECK_VERSION='"$(VERSION)"' \
             -DXENDECK_SYSCONFDIR='"$(SYSCONFDIR)"' \
             -DXENDECK_DATADIR='"$(DATADIR)"' \
             $(WARN) $(HARDEN) $(SAN) $(CFLAGS)
ALL_LDFLAGS = $(HARDEN_LD) $(SAN) $(LDFLAGS)

MAINS    = tui/cli/main.c tui/cli/mkman.c tui/wall/watch_main.c
CORE     = $(sort $(wildcard core/*/*.c core/*/*.sh))
BACKENDS = $(sort $(filter-out $(AGENT),$(wildcard $(addprefix backends/*/*.,c sh pl grub sql))))
TUI      = $(sort $(filter-out $(MAINS),$(wildcard tui/*/*.c tui/cmd/*/*.c share/completion/*sh)))
AGENT    = $(sort $(wildcard backends/agent/*.c))
# What the agent shares with the console: the wire format, where processors are, and
# how to tell that no VM is missing because it reboots.
AGENT_SHARED = backends/os/clock.c backends/os/hostcpus.c backends/os/monitors.c backends/wire/wire.c backends/wire/wire_defs.c \
               backends/wire/wire_enc.c backends/wire/wire_fields.c backends/os/spawn.c backends/observe/health.sh \
               backends/observe/sharemounts.sh backends/wire/wire_load.c backends/os/scan.c backends/os/testenv.c \
               $(wildcard backends/meter/*.c)

objs = $(patsubst %,$(B)/%.o,$(subst .,_,$(1:.c=)))

ifeq ($(XEN),auto)
HAVE_XEN := $(shell $(PKG_CONFIG) --exists $(PKGS_AGENT) && echo yes)
else
HAVE_XEN := $(XEN)
endif
PROGS = $(B)/xendeck $(B)/xendeck-watch
ifeq ($(HAVE_XEN),yes)
PROGS += $(B)/xendeck-agent
endif

MAN = $(patsubst share/man/%.in,$(B)/man/%,$(wildcard share/man/*.in))

# What a host of another release builds its packages from: see
# backends/hosts/programs.sh. With GNU tar, equal sources give equal archives, and
# so need no second build. The folders tell when a file has gone.
SOURCE       = $(B)/source-$(VERSION).tar.gz
SOURCE_TOP   = LICENSE Makefile config.mk core backends tui share
SOURCE_FIND  = find $(SOURCE_TOP) ! -path '*/.*' ! -path '*[!-+./0-9A-Z_a-z]*'
SOURCE_FLAGS = $(if $(findstring GNU,$(shell tar --version)),--mtime=@1000000000 \
    --owner=0 --group=0 --numeric-owner --mode=go=rX$(COMMA)u+w$(COMMA)a-s)
COMMA = ,

all: $(PROGS) $(MAN) $(SOURCE)

$(SOURCE): $(shell LC_ALL=C $(SOURCE_FIND)) | $(B)/
	@$(info $()  TAR   $@)
	@LC_ALL=C $(SOURCE_FIND) -type f | LC_ALL=C sort | \
	    tar $(SOURCE_FLAGS) -cf $(B)/source.tar -T -
	@gzip -nf $(B)/source.tar && mv $(B)/source.tar.gz $@

$(B)/core.a: $(call objs,$(CORE))
$(B)/backends.a: $(call objs,$(BACKENDS))
$(B)/tui.a: $(call objs,$(TUI))
$(B)/%.a:
	@mkdir -p $(@D)
	@rm -f $@
	@$(AR) rcs $@ $^

ARCHIVES = $(B)/tui.a $(B)/backends.a $(B)/core.a

# The build of make check notes which commands and steps run: see tests/reach.
ifdef SHARED
REACH    = $(B)/tests/reach/record.o
REACH_LD = -Wl,--wrap=verb_dispatch,--wrap=command_call,--wrap=taskexec_run \
           -Wl,--wrap=update_steps_run
QUICK    = -O0
# The checks start thousands of programs, which need no relocations this way.
HARDEN_LD = -no-pie $(GOLD)
endif
REACH_LOG = -DREACH_LOG='"$(abspath $(B))/logs/reached"'
$(B)/tests/reach/record.o: EXTRA += $(REACH_LOG)

# Only the builds of the checks let a variable change a limit.
ifneq ($(SHARED)$(SANITIZE),)
$(B)/backends/os/testenv.o: EXTRA += -DBUILT_FOR_CHECKS
endif

# The build of make coverage also counts the branches of these folders.
MEASURED = backends/repository backends/restore backends/backup backends/upkeep \
           backends/replica backends/pool backends/fence \
           core/restore core/mirror core/pools core/storage
ifdef COVERAGE
REACH    += $(B)/tests/coverage/flush.o
REACH_LD += -Wl,--wrap=_exit,--wrap=execv
LIBS     += -lgcov
$(call objs,$(wildcard $(MEASURED:%=%/*.c))): ALL_CFLAGS += -O0 --coverage
endif

$(B)/xendeck: $(B)/tui/cli/main.o $(REACH) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(REACH_LD) -o $@ $^ $(LIBS)

# What is linked into it is what its few files ask for; the map tells what that
# was, and tests/layers/check-watch.sh reads it.
$(B)/xendeck-watch: $(B)/tui/wall/watch_main.o $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(filter-out -fuse-ld=gold,$(ALL_LDFLAGS)) -Wl,-Map=$@.map -o $@ $^ $(LIBS)

# The manual tells what is in the program's own tables.
$(B)/mkman: $(B)/tui/cli/mkman.o $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

$(B)/man/%: share/man/%.in $(B)/mkman
	@mkdir -p $(@D)
	@$(info $()  MAN   $@)
	@$(B)/mkman $< > $@.new && mv $@.new $@

$(B)/xendeck-agent: $(call objs,$(AGENT) $(AGENT_SHARED)) $(B)/core.a
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $(call pkg_libs,$(PKGS_AGENT))

# Only the agent's own files see Xen's headers, and those come as system
# headers: they do not survive -Wconversion.
$(B)/backends/agent/%.o: EXTRA = $(subst -I,-isystem ,$(call pkg_cflags,$(PKGS_AGENT))) \
    -DXENDECK_XEN_BUILT='"$(basename $(shell $(PKG_CONFIG) --modversion xenlight 2>/dev/null))"'
# xenctrl.h wants GNU C.
$(B)/backends/agent/ctrl.o: EXTRA += -std=gnu2x
$(B)/backends/%.o: EXTRA = $(CFLAGS_BACKENDS)
$(B)/tui/%.o: EXTRA = $(CFLAGS_TUI)
# cmocka does not tell the compiler that its assertions do not return. Most tests
# take longer to compile than to run. cmocka 2 deprecates assert_in_range, and
# cmocka 1 lacks its successor.
$(B)/tests/%.o: EXTRA = $(CFLAGS_BACKENDS) $(CFLAGS_TUI) -Wno-null-dereference \
    -Wno-deprecated-declarations $(QUICK)
$(B)/tests/lib/%.o $(B)/tests/prop/%.o $(B)/tests/sweep/%.o: QUICK =

# VERSION is no header, so the compiler's dependencies miss it.
VERSIONED := $(filter %.c,$(shell grep -rl XENDECK_VERSION core backends tui))
$(VERSIONED:%.c=$(B)/%.o): Makefile

# Neither a process for each directory nor one for each message: they add up.
.SECONDEXPANSION:
$(B)/%.o: %.c | $$(@D)/
	@$(info $()  CC    $<)
	@$(CC) $(ALL_CFLAGS) $(EXTRA) -MMD -MP -c -o $@ $<

# Scripts that run on hosts: DIR/NAME.sh becomes `const char NAME_sh[]`, without
# its comment lines and blank lines. So do NAME.pl, NAME.grub and the completion scripts.
EMBED = $(info $()  EMBED $<){ echo 'const char $(basename $(@F))[] = ""'; \
    sed '/^[[:space:]]*\#/d; /^$$/d' $< | \
    od -An -v -tx1 | sed 's/ /\\x/g; s/.*/"&"/'; echo ';'; } | \
    $(CC) $(ALL_CFLAGS) -Wno-overlength-strings -xc -c -o $@ -

$(B)/%_sh.o: %.sh | $$(@D)/
	@$(EMBED)

$(B)/%_grub.o: %.grub | $$(@D)/
	@$(EMBED)

$(B)/%_pl.o: %.pl | $$(@D)/
	@$(EMBED)

$(B)/share/completion/xendeck_%.o: share/completion/xendeck.% | $$(@D)/
	@$(EMBED)

# In a .sql file, the lines after `-- name: NAME` become `const char NAME_sql[]`,
# without the comment lines.
$(B)/%_sql.o: %.sql | $$(@D)/
	@$(info $()  EMBED $<)
	@{ sed -e 's/^-- name: \(.*\)/; const char \1_sql[] =/;t' \
	    -e '/^ *--/d; /^$$/d; s/[\\"?]/\\&/g; s/.*/"&\\n"/' $< | sed '1s/;//'; echo ';'; } | \
	    $(CC) $(ALL_CFLAGS) -xc -c -o $@ -

%/:
	@mkdir -p $@

-include $(shell find $(B) -name '*.d' 2>/dev/null)

demo:
	@$(MAKE) --no-print-directory $(ALL_CORES) all
	@$(B)/xendeck --demo=pair

install: all
	install -d $(DESTDIR)$(BINDIR)
	install -m 755 $(B)/xendeck $(DESTDIR)$(BINDIR)/xendeck
	install -m 755 $(B)/xendeck-watch $(DESTDIR)$(BINDIR)/xendeck-watch
	install -D -m 755 backends/fence/fence_plug.sh $(DESTDIR)$(SBINDIR)/fence_plug
ifeq ($(HAVE_XEN),yes)
	install -m 755 $(B)/xendeck-agent $(DESTDIR)$(SBINDIR)/xendeck-agent
endif
	install -d $(DESTDIR)$(MANDIR)/man1 $(DESTDIR)$(MANDIR)/man5 \
	    $(DESTDIR)$(MANDIR)/man8
	for page in $(notdir $(MAN)); do \
	    install -m 644 $(B)/man/$$page \
	    $(DESTDIR)$(MANDIR)/man$${page##*.}/$$page || exit 1; done
	install -d $(DESTDIR)$(DATADIR)/bash-completion/completions
	install -m 644 share/completion/xendeck.bash \
	    $(DESTDIR)$(DATADIR)/bash-completion/completions/xendeck
	install -d $(DESTDIR)$(PREFIX)/lib/systemd/system
	sed 's|@BINDIR@|$(BINDIR)|' share/systemd/xendeck-guard.service.in \
	    > $(DESTDIR)$(PREFIX)/lib/systemd/system/xendeck-guard.service
	install -d $(DESTDIR)$(DATADIR)/xendeck/examples
	rm -f $(DESTDIR)$(DATADIR)/xendeck/source-*.tar.gz
	install -m 644 $(SOURCE) $(DESTDIR)$(DATADIR)/xendeck/
	install -m 755 share/server/xendeck-store $(DESTDIR)$(DATADIR)/xendeck/
	install -m 644 share/examples/* $(DESTDIR)$(DATADIR)/xendeck/examples/
	install -D -m 644 share/completion/xendeck.zsh $(DESTDIR)$(ZSHDIR)/_xendeck
	install -D -m 644 -t $(DESTDIR)$(DOCDIR)/manual share/doc/*.md
	install -D -m 644 -t $(DESTDIR)$(DOCDIR)/manual/internals share/doc/internals/*.md
	install -D -m 644 -t $(DESTDIR)$(DOCDIR)/manual/pictures share/doc/pictures/*.svg
	ln -sfn $(DATADIR)/xendeck/examples $(DESTDIR)$(DOCDIR)/examples

uninstall:
	rm -f $(DESTDIR)$(BINDIR)/xendeck $(DESTDIR)$(BINDIR)/xendeck-watch
	rm -f $(DESTDIR)$(SBINDIR)/xendeck-agent $(DESTDIR)$(SBINDIR)/fence_plug
	for page in $(notdir $(MAN)); do \
	    rm -f $(DESTDIR)$(MANDIR)/man$${page##*.}/$$page; done
	rm -f $(DESTDIR)$(DATADIR)/bash-completion/completions/xendeck
	rm -f $(DESTDIR)$(PREFIX)/lib/systemd/system/xendeck-guard.service
	rm -f $(DESTDIR)$(ZSHDIR)/_xendeck $(DESTDIR)$(DOCDIR)/examples
	rm -rf $(DESTDIR)$(DATADIR)/xendeck $(DESTDIR)$(DOCDIR)/manual
	-rmdir $(DESTDIR)$(DOCDIR)

dist: | $(B)/
	git archive --prefix=xendeck-$(VERSION)/ -o $(B)/xendeck-$(VERSION).tar.gz HEAD

# debhelper wants debian/ at the top of the source, so it builds in a copy.
DEB_VERSION = $(VERSION)
deb:
	rm -rf $(B)/deb
	mkdir -p $(B)/deb
	cp -R $(SOURCE_TOP) share/debian $(B)/deb/
	cp LICENSE $(B)/deb/debian/copyright
	sed 's/@VERSION@/$(DEB_VERSION)/' share/debian/changelog.in > $(B)/deb/debian/changelog
	cd $(B)/deb && MAKEFLAGS= dpkg-buildpackage -b --no-sign

# --- Tests -----------------------------------------------------------------
# Every tests/*/test_*.c is a cmocka program of its own; every tests/*/*.sh
# that is executable is a check that gets the build directory as $B.

TEST_SRC   = $(sort $(wildcard tests/unit/*/*/test_*.c tests/prop/test_*.c \
             tests/screen/test_*.c tests/ssh/test_*.c))
TEST_PROGS = $(patsubst %.c,$(B)/%,$(TEST_SRC))
# Those of the agent's files that need no Xen library are tested as well.
TEST_AGENT = $(addprefix backends/agent/,ask.c bootlinks.c caller.c deffiles.c \
                  dom0.c loadfiles.c out.c roster.c setupfacts.c sharegate.c sysfs.c)
TEST_LIB   = $(B)/tests/lib.a
FUZZ_SRC   = $(sort $(wildcard tests/fuzz/fuzz_*.c))
FUZZ_PROGS = $(patsubst %.c,$(B)/%,$(FUZZ_SRC))

# An archive: a test that needs little of it is linked with little.
$(TEST_LIB): $(call objs,$(sort $(wildcard tests/lib/*.c)) $(TEST_AGENT))

# With SHARED, an edit links one library again, and not every test.
ifdef SHARED
TEST_SHARED = $(abspath $(B))/libxendeck.so
$(TEST_SHARED): $(call objs,$(CORE) $(BACKENDS) $(TUI)) $(REACH)
	@$(info $()  LD    $(B)/$(@F))
	@$(CC) -shared $(GOLD) $(LDFLAGS) $(REACH_LD) -o $@ $^ $(LIBS)
else
TEST_STATIC = $(ARCHIVES)
endif

$(TEST_PROGS) $(B)/tests/reach/tables: $(B)/%: $(B)/%.o $(TEST_LIB) $(TEST_STATIC) | $(TEST_SHARED)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(REACH_LD) -o $@ $^ $| $(LIBS) $(call pkg_libs,$(PKGS_TESTS))

# Compares our parsers with Xen's own.
$(B)/tests/prop/test_xlutil: PKGS_TESTS += xlutil xenlight

# The same fuzz target is driven by a seeded mutator (in make check-all) or
# by libFuzzer (make fuzz FUZZ=name).
$(FUZZ_PROGS): $(B)/%: $(B)/%.o $(B)/tests/fuzz/driver.o $(TEST_LIB) $(TEST_STATIC) | $(TEST_SHARED)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $| $(LIBS)

# Several commands in one process, with a virtual clock and the same simulated hosts.
DEATH_PROGS = $(patsubst %.c,$(B)/%,$(wildcard tests/deaths/test_*.c))
DEATHS_WRAP = clock_gettime poll fork jobs_take \
              sandbox_keep sim_resume simpast_stock simpool_attach simtask_run simworld_observe
$(B)/tests/deaths/test_own_machine: DEATHS_WRAP += foresight_turn guarding_announce journal_acknowledge \
    status_judge upgrade_is_ready wiring_load_conf
$(B)/tests/deaths.a: $(call objs,$(filter-out tests/deaths/test_%,$(wildcard tests/deaths/*.c)))
$(DEATH_PROGS): $(B)/%: $(B)/%.o $(B)/tests/deaths.a $(TEST_LIB) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(DEATHS_WRAP:%=-Wl,--wrap=%) -pthread -o $@ $^ $(LIBS) $(call pkg_libs,$(PKGS_TESTS))

# Steps with a fault at each outside call. tests/sweep/calls.c and clock.c name what they wrap.
# Only later archives call the latter, so -u asks for it.
SWEEPS     = $(patsubst %.c,$(B)/%,$(wildcard tests/sweep/test_*.c))
SWEEP_WRAP = $(shell sed -n 's/^WRAP(\(.*\));/\1/p' tests/sweep/calls.c tests/sweep/clock.c) \
             $(if $(COVERAGE),_exit execv)
$(B)/tests/sweep.a: $(call objs,$(filter-out tests/sweep/test_%,$(wildcard tests/sweep/*.c)))
$(SWEEPS): $(B)/%: $(B)/%.o $(B)/tests/sweep.a $(filter %/flush.o,$(REACH)) $(TEST_LIB) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(SWEEP_WRAP:%=-Wl,--wrap=%) -Wl,-u,__wrap_clock_gettime \
	    -o $@ $^ $(LIBS) $(call pkg_libs,$(PKGS_TESTS))

# The commands of tests/deaths with the steps of tests/sweep, and larger stores.
BADDAYS_PROG = $(B)/tests/baddays/test_baddays
BADDAYS_WRAP = $(SWEEP_WRAP) fork hostpair_is_carried sandbox_keep sim_resume simtask_run \
               spawn_leave spawn_reap surge_judge tool_start
$(B)/tests/baddays/%.o: QUICK = -DSTORED_LARGE
$(B)/tests/baddays/fake_borg.o: tests/sweep/fake_borg.c | $$(@D)/
	@$(info $()  CC    $<)
	@$(CC) $(ALL_CFLAGS) $(EXTRA) -MMD -MP -c -o $@ $<
$(BADDAYS_PROG): $(call objs,$(wildcard tests/baddays/*.c) tests/baddays/fake_borg.c tests/deaths/lockstep.c) \
    $(B)/tests/sweep.a $(filter %/flush.o,$(REACH)) $(TEST_LIB) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(BADDAYS_WRAP:%=-Wl,--wrap=%) -pthread -o $@ $^ $(LIBS) $(call pkg_libs,$(PKGS_TESTS))

# backends/fence in a world of its own. tests/fence/calls.c names what it wraps.
FENCES     = $(patsubst %.c,$(B)/%,$(wildcard tests/fence/test_*.c))
FENCE_WRAP = $(shell sed -n 's/^WRAP(\(.*\));/\1/p' tests/fence/calls.c) syslog __syslog_chk \
             $(if $(COVERAGE),_exit execv)
$(FENCES): $(B)/%: $(B)/%.o $(call objs,$(filter-out tests/fence/test_%,$(wildcard tests/fence/*.c))) \
    $(filter %/flush.o,$(REACH)) $(TEST_LIB) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(FENCE_WRAP:%=-Wl,--wrap=%) -o $@ $^ $(LIBS) $(call pkg_libs,$(PKGS_TESTS))

# Programs that the benchmarks need, and nobody else.
BENCH_PROGS = $(patsubst %.c,$(B)/%,$(sort $(wildcard tests/bench/*.c)))
BENCH_SCALE = $(B)/tests/bench/bench_scale

$(filter-out $(BENCH_SCALE),$(BENCH_PROGS)): $(B)/%: $(B)/%.o $(TEST_LIB) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

SCALE_WRAP = main clock_gettime poll background_carry_on guarding_close journal_close monitoring_turn \
             simpool_attach simstore_has_snapshot simstore_volume simtask_run simworld_new wiring_maintenance
$(BENCH_SCALE): $(BENCH_SCALE).o $(B)/tui/cli/main.o $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(SCALE_WRAP:%=-Wl,--wrap=%) -o $@ $^ $(LIBS)

# BENCH=PART, as tests/bench/run lists them; all of them without it.
bench: all $(BENCH_PROGS)
	@tests/bench/run $(B) $(BENCH)

# The two programs with a scripted terminal and a virtual clock.
CAMERAS     = $(B)/tests/screenshots/xendeck $(B)/tests/screenshots/xendeck-watch
CAMERA_WRAP = main term_key term_measure term_show term_wants_frame app_draw \
              clock_gettime poll fork getrandom getpwuid

$(B)/tests/screenshots/xendeck: $(B)/tui/cli/main.o
$(B)/tests/screenshots/xendeck-watch: $(B)/tui/wall/watch_main.o
$(CAMERAS): $(call objs,$(wildcard tests/screenshots/*.c)) $(ARCHIVES)
	@$(info $()  LD    $@)
	@$(CC) $(ALL_LDFLAGS) $(CAMERA_WRAP:%=-Wl,--wrap=%) -o $@ \
	    $(filter %.o,$^) $(ARCHIVES) $(LIBS)

screenshots: $(CAMERAS)
	@tests/screenshots/run $(B) $(SCENES)

.SECONDARY:

SUBMAKE     = $(MAKE) --no-print-directory $(ALL_CORES) WERROR=yes
QUICK_BUILD = B=build/quick SHARED=yes CFLAGS='-Og -pipe -fPIC -fno-semantic-interposition'

# Each of these takes ONLY='test_jobs ssh/': the tests with one of these words in their paths.
check:
	+@$(SUBMAKE) $(QUICK_BUILD) check-build
	@TIER=main tests/run build/quick $(ONLY)

check-all:
	+@$(SUBMAKE) B=build/check SANITIZE=yes CFLAGS='-O1 -g1' check-build
	@TIER=all tests/run build/check $(ONLY)

# The tests that ONLY names run whole.
quick:
	+@$(SUBMAKE) $(QUICK_BUILD) ONLY='$(or $(ONLY),unit/ screen/)' check-build
	@TIER=$(if $(ONLY),all,main) tests/run build/quick $(or $(ONLY),unit/ screen/)

# ONLY measures those tests alone, without the floor. BASE names the counts.json
# of earlier runs, to add them.
coverage:
	+@$(SUBMAKE) $(QUICK_BUILD) B=build/coverage COVERAGE=yes check-build
	@find build/coverage -name '*.gcda' -delete
	@TIER=main tests/run build/coverage $(ONLY); tests=$$?; \
	    tests/coverage/report.py build/coverage $(MEASURED) --base $(BASE) \
	    $(if $(ONLY),,--floor 80) && exit $$tests

# Here ONLY names scenarios, such as failover. They mostly wait.
check-cluster:
	+@$(SUBMAKE) $(B)/xendeck $(B)/xendeck-watch $(SOURCE)
	@tests/cluster/image
	@JOBS=$(or $(JOBS),8) SKIPS= tests/run $(B) $(or $(addprefix cluster/check-,$(ONLY)),cluster/)

# STORM has options for run.py, such as --events 40 --rigs 2.
storm:
	+@$(SUBMAKE) $(B)/xendeck
	@XENDECK_BUILD=$(B) tests/cluster/storm/run.py $(STORM)

CHECK_PROGS = $(TEST_PROGS) $(FUZZ_PROGS) $(DEATH_PROGS) $(SWEEPS) $(BADDAYS_PROG) $(FENCES)
# ssh/check-slow-line.sh runs bench_term.
check-build: all $(B)/tests/bench/bench_term $(firstword $(CAMERAS)) $(if $(ONLY),$(foreach w,$(ONLY),$(foreach \
    p,$(CHECK_PROGS),$(if $(findstring $w,$p),$p))),$(CHECK_PROGS) \
    $(if $(SHARED),$(B)/tests/reach/tables,$(BENCH_PROGS)))

fuzz:
	@tests/fuzz/run-libfuzzer '$(FUZZ)'

lint:
	@tests/lint $(filter -std=% -D% -I%,$(ALL_CFLAGS)) -O1 $(CFLAGS_BACKENDS) $(CFLAGS_TUI) $(REACH_LOG)

lab-up: all
	@tests/lab/lab up
lab-down:
	@tests/lab/lab down
lab-ssh:
	@tests/lab/lab ssh $(or $(HOST),alpha)
# All of it takes the better part of an hour; LAB='10 70': those that begin so.
lab-check: all
	@B=$(B) tests/lab/check $(LAB)

clean:
	rm -rf build

.PHONY: all bench demo install uninstall quick check check-build fuzz lint clean \
        coverage screenshots check-all check-cluster storm deb dist lab-up lab-down lab-ssh lab-check
