/* The trials of a scenario. The first one numbers the calls, and each other one
 * repeats it up to the call that it strikes. */
#define _GNU_SOURCE
#include "tests/fence/trial.h"

#include <execinfo.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "tests/lib/need.h"

enum { SITES = 256, FRAMES = 32, NAME = 32, LOG = 1 << 20, SHOWN = 3000 };

/* Their exit status is all that can be known of them, so they never lie. */
#define TRUSTED                                                                \
	"ping neighbours corosync-quorumtool quick own cut off on xendeck "    \
	"require_empty ha_tested"

/* A call with the chain of functions that leads to it. */
struct site {
	uint64_t hash;
	unsigned first, last;
	bool is_file;
	char name[NAME];
};

/* The product's children share it. */
static struct trial {
	struct site sites[SITES];
	size_t nsites;
	enum fault fault;
	unsigned calls, target;
	bool is_armed, is_mended;
	const char *broken;
	char struck[NAME]; /* or "" */
	char title[256], failure[512];
	char log[LOG];
	size_t logged;
} * trial;

static struct {
	char *top;
	int home, output, out, err;
	char said[WORLD_TEXT];
} rig;

bool trial_is_child;

void
trial_log(const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(trial->log + trial->logged, LOG - trial->logged, fmt, ap);
	va_end(ap);
	trial->logged += strlen(trial->log + trial->logged);
}

static void
report_failure(void)
{
	if (trial->failure[0] == '\0')
		return;
	fprintf(stderr, "%s%s",
	    trial->log + (trial->logged > SHOWN ? trial->logged - SHOWN : 0),
	    rig.said);
	fail_msg("%s: %s", trial->title, trial->failure);
}

void
trial_fail(const char *fmt, ...)
{
	va_list ap;

	if (trial->failure[0] == '\0') {
		va_start(ap, fmt);
		vsnprintf(trial->failure, sizeof trial->failure, fmt, ap);
		va_end(ap);
	}
	if (!trial->is_armed)
		report_failure();
}

/* --- Faults --- */

static bool
is_lasting(enum fault fault)
{
	return fault == FAULT_BROKEN || fault == FAULT_MUTE;
}

static void
note_site(const char *name, bool is_file)
{
	void *frames[FRAMES];
	size_t n = (size_t)backtrace(frames, FRAMES);
	uint64_t hash = hash_more(hash_more(HASH_START, name, strlen(name)),
	    frames, n * sizeof *frames);
	struct site *s = trial->sites;

	while (s < trial->sites + trial->nsites && s->hash != hash)
		s++;
	if (s == trial->sites + trial->nsites) {
		if (trial->nsites++ == SITES)
			abort();
		*s = (struct site){ hash, trial->calls, .is_file = is_file };
		snprintf(s->name, NAME, "%s", name);
	}
	s->last = trial->calls;
}

enum fault
trial_strike(const char *name, bool is_file)
{
	if (!trial->is_armed || trial->is_mended)
		return FAULT_NONE;
	if (trial->broken != NULL && globs_match(trial->broken, name))
		return FAULT_FAIL;
	trial->calls++;
	if (trial->fault == FAULT_NONE)
		note_site(name, is_file);
	if (trial->calls == trial->target) {
		snprintf(trial->struck, NAME, "%s", name);
		trial_log("FAULT at %s\n", name);
	} else if (!is_lasting(trial->fault) ||
	    !str_same(trial->struck, name)) {
		return FAULT_NONE;
	}
	if (trial->fault == FAULT_MUTE)
		return FAULT_LIE;
	return trial->fault == FAULT_BROKEN ? FAULT_FAIL : trial->fault;
}

void
trial_break(const char *names)
{
	trial->broken = names;
}

bool
trial_is_faultless(void)
{
	return trial->struck[0] == '\0';
}

bool
trial_has_struck(const char *names)
{
	return !trial_is_faultless() && globs_match(names, trial->struck);
}

bool
trial_is_cancelled(void)
{
	return trial->fault == FAULT_CANCEL && !trial_is_faultless() &&
	    !trial->is_mended;
}

void
trial_mend(void)
{
	trial->is_mended = true;
}

/* --- Trials --- */

static void
direct_output(int out, int err)
{
	fflush(NULL);
	dup2(out, STDOUT_FILENO);
	dup2(err, STDERR_FILENO);
}

void
trial_arm(void)
{
	assert_int_equal(ftruncate(rig.output, 0), 0);
	lseek(rig.output, 0, SEEK_SET);
	direct_output(rig.output, rig.output);
	trial->is_armed = true;
}

void
trial_disarm(void)
{
	ssize_t n;

	trial->is_armed = false;
	direct_output(rig.out, rig.err);
	n = pread(rig.output, rig.said, sizeof rig.said - 1, 0);
	rig.said[n > 0 ? n : 0] = '\0';
	report_failure();
}

const char *
trial_output(void)
{
	return rig.said;
}

/* The folders stay, as they cost more than the rest of a trial. */
static int
remove_file(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st;
	(void)at;
	return type == FTW_D ? 0 : unlink(path);
}

static void
begin(const char *name, enum fault fault, const char *call, unsigned target)
{
	static const char *const faults[FAULTS] = { "no fault", "a failure",
		"lasting failures", "a hang", "a lost answer", "a lie",
		"lasting lies", "a cancel" };

	trial->fault = fault;
	trial->target = target;
	trial->calls = 0;
	trial->is_armed = trial->is_mended = false;
	trial->broken = NULL;
	trial->logged = 0;
	trial->log[0] = trial->struck[0] = trial->failure[0] = '\0';
	snprintf(trial->title, sizeof trial->title,
	    "%s, with %s at %s (call %u)", name, faults[fault], call, target);
	assert_int_equal(nftw(".", remove_file, 16, FTW_PHYS), 0);
	calls_reset();
	world_reset();
}

void
trial_start(const char *name)
{
	trial->nsites = 0;
	begin(name, FAULT_NONE, "any call", 0);
}

static bool
can_strike(const struct scenario *s, const struct site *site, enum fault fault)
{
	if (s->spared != NULL && globs_match(s->spared, site->name))
		return false;
	if (site->is_file)
		return fault <= FAULT_BROKEN;
	if (fault == FAULT_LIE || fault == FAULT_MUTE)
		return !globs_match(TRUSTED, site->name);
	return fault != FAULT_CANCEL || s->can_be_cancelled;
}

/* make check strikes the last call of a site, and make check-all its first too.
 * A lasting fault begins at the first. */
void
trial_sweep(const struct scenario *s)
{
	trial_start(s->name);
	s->run(s->row);
	for (size_t i = 0; i < trial->nsites; i++) {
		const struct site *site = &trial->sites[i];

		for (enum fault f = FAULT_FAIL; f < FAULTS; f++) {
			if (!can_strike(s, site, f))
				continue;
			begin(s->name, f, site->name,
			    is_lasting(f) ? site->first : site->last);
			s->run(s->row);
			if (!exhaustive() || site->first == site->last)
				continue;
			begin(s->name, f, site->name,
			    is_lasting(f) ? site->last : site->first);
			s->run(s->row);
		}
	}
}

static void *
map_shared(size_t bytes)
{
	void *p = mmap(NULL, bytes, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	assert_true(p != MAP_FAILED);
	return p;
}

int
trial_enter(void **state)
{
	static const char *const folders[] = { "proc/sys/kernel/random",
		"etc/drbd.d", "etc/corosync", "var/lib/corosync", "xendeck" };
	const char *tmp = getenv("TMPDIR");

	(void)state;
	trial = map_shared(sizeof *trial);
	world = map_shared(sizeof *world);
	rig.top = x_asprintf("%s/fence.XXXXXX", tmp != NULL ? tmp : "/tmp");
	rig.home = open(".", O_RDONLY | O_CLOEXEC);
	rig.output = memfd_create("output", MFD_CLOEXEC);
	rig.out = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
	rig.err = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
	if (mkdtemp(rig.top) == NULL || chdir(rig.top) != 0)
		return -1;
	setenv("UPDATE_ROOT", rig.top, 1);
	setenv("XDG_STATE_HOME", rig.top, 1);
	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
		if (files_make_directories(folders[i], NULL) != 0)
			return -1;
	return 0;
}

int
trial_leave(void **state)
{
	int rc = fchdir(rig.home);

	(void)state;
	files_remove_tree(rig.top, NULL);
	x_free(rig.top);
	world_free();
	return rc;
}
