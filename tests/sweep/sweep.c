/* The trials of a scenario, and the steps of a job. A fault strikes at a
 * numbered call of a site, and never after a delay, so a trial can be repeated.
 *
 * SWEEP_ONLY is a pattern for the tests' names. SWEEP_VERBOSE=1 prints the
 * calls of each trial. */
#define _GNU_SOURCE
#include "tests/sweep/sweep.h"

#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/step/files.h"
#include "backends/task/taskexec.h"
#include "core/base/mem.h"
#include "tests/lib/need.h"
#include "tests/sweep/fake.h"
#include "tests/sweep/trial.h"

enum { SHARED_BYTES = 64 << 20, FILE_MAX = 256 << 20, KILLED = 137 };

/* A file or folder below the working directory, as `set_up` has left it. */
struct saved_file {
	char *path;
	mode_t mode;
	struct buf data;
};

/* A recovery step that has failed. */
struct unfinished {
	char *name, *body;
};

struct trial *trial;

static struct {
	char *top;
	int home, output, out, err; /* the last two are the test's own */
	struct conf conf;
	bool in_step;
	taskrun_step *function; /* in place of the step; or NULL */
	uint64_t tasks;
	struct buf said;
	int status;
	struct unfinished *unfinished;
	size_t nunfinished, unfinished_cap;
	char *shared;
	size_t nshared;
} rig;

static struct {
	struct saved_file *files;
	size_t nfiles, cap;
	char *shared;
	size_t nshared;
	uint64_t tasks;
	int64_t ahead_ms;
} saved;

/* --- Failures --- */

void
trial_log(const char *fmt, ...)
{
	size_t at = trial->logged;
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(trial->log + at, TRIAL_LOG - at, fmt, ap);
	va_end(ap);
	trial->logged = at + strlen(trial->log + at);
}

static void
report_failure(void)
{
	if (trial->failure[0] == '\0')
		return;
	trial->armed = false;
	fprintf(stderr, "%.*s%s\n", (int)trial->logged, trial->log,
	    trial->title);
	fail_msg("%s", trial->failure);
}

void
sweep_fail(const char *fmt, ...)
{
	va_list ap;

	if (trial->failure[0] == '\0') {
		va_start(ap, fmt);
		vsnprintf(trial->failure, sizeof trial->failure, fmt, ap);
		va_end(ap);
		trial_log("FAILED: %s\n", trial->failure);
	}
	if (!rig.in_step)
		report_failure();
}

/* cmocka would go on with the step's output in place of its own. */
static void
report_crash(int number)
{
	static const char end[] = ": it has crashed\n";

	signal(number, SIG_DFL);
	if (write(rig.err, trial->log, trial->logged) < 0 ||
	    write(rig.err, trial->title, strlen(trial->title)) < 0 ||
	    write(rig.err, end, sizeof end - 1) < 0)
		_exit(1);
}

/* --- Steps --- */

static int
lowest_free_fd(void)
{
	int fd = dup(rig.home);

	close(fd);
	return fd;
}

static void
direct_output(int out, int err)
{
	fflush(NULL);
	dup2(out, STDOUT_FILENO);
	dup2(err, STDERR_FILENO);
}

static void
collect_output(void)
{
	char block[4096];
	ssize_t n;

	lseek(rig.output, 0, SEEK_SET);
	while ((n = read(rig.output, block, sizeof block)) > 0) {
		buf_add(&rig.said, block, (size_t)n);
		trial_log("%.*s", (int)n, block);
	}
	lseek(rig.output, 0, SEEK_SET);
	assert_int_equal(ftruncate(rig.output, 0), 0);
}

static int
run_function(const char *state, const char *body)
{
	struct taskrun t = { .conf = &rig.conf, .state = state };
	struct err err = { 0 };
	int rc;

	t.args = stepcodec_read(&t.mem, body);
	signal(SIGPIPE, SIG_IGN);
	if ((rc = rig.function(&t, &err)) != 0)
		fprintf(stderr, "%s\n", err.msg);
	arena_free(&t.mem);
	return rc != 0;
}

/* Returns its exit status. */
static int
run_step(char *name, char *body)
{
	char *path = x_strdup(getenv("PATH"));
	char *state = x_asprintf("%s/state", rig.top);
	int free_fd = lowest_free_fd(), status;

	trial_log("step %s\n", name);
	if (trial->scenario->before_step != NULL)
		trial->scenario->before_step(name);
	direct_output(rig.output, rig.output);
	rig.in_step = true;
	calls_begin_step(name);
	status = rig.function != NULL ?
	    run_function(state, body) :
	    taskexec_run(&rig.conf, state, (char *[]){ name, body, NULL });
	if (trial->dead)
		status = KILLED;
	calls_end_step();
	rig.in_step = false;
	direct_output(rig.out, rig.err);
	collect_output();
	trial_log("exit %d\n", status);
	setenv("PATH", path, 1);
	x_free(path);
	x_free(state);
	report_failure();
	EXPECT(lowest_free_fd() == free_fd, "the step leaks a descriptor");
	return status;
}

static void
begin_job(void)
{
	buf_clear(&rig.said);
	buf_puts(&rig.said, "");
	rig.status = 0;
}

int
sweep_run_step(char *name, char *body)
{
	begin_job();
	trial->logged = 0;
	return rig.status = run_step(name, body);
}

/* After a recovery step has failed, the later ones wait for the repair. */
bool
sweep_plan(const struct plan *p)
{
	bool is_stuck = false;

	begin_job();
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		bool recovers = (r->flags & REQUEST_RECOVERY) != 0;
		int status = 0;

		if (!request_runs_task(r) ||
		    ((r->flags & REQUEST_ALWAYS) == 0 &&
			recovers != (rig.status != 0)))
			continue;
		if (!is_stuck)
			status = run_step(r->arg2, r->body);
		if (rig.status == 0)
			rig.status = status;
		is_stuck |= recovers && status != 0;
		if (is_stuck)
			*X_APPEND(rig.unfinished, rig.nunfinished,
			    rig.unfinished_cap) =
			    (struct unfinished){ x_strdup(r->arg2),
				    x_strdup(r->body) };
	}
	return rig.status == 0;
}

void
sweep_task_init(struct task *t, const char *host)
{
	struct plan p;

	plan_init(&p);
	p.seed = ++rig.tasks;
	task_init(t, &p, &rig.conf, conf_find_host(&rig.conf, host));
	t->plan = NULL;
	plan_free(&p);
}

bool
sweep_task(struct task *t)
{
	struct plan p;
	bool done;

	plan_init(&p);
	t->plan = &p;
	task_add(&p, t, "the task");
	done = sweep_plan(&p);
	plan_free(&p);
	return done;
}

bool
sweep_step(enum taskstep_id id, const char *host, const struct stepargs *args)
{
	struct task t;

	sweep_task_init(&t, host);
	stepcodec_write(&task_step(&t, TASK_MOVE, id, "the step")->args, args);
	return sweep_task(&t);
}

bool
sweep_function(taskrun_step *function, const struct stepargs *args)
{
	struct buf body = BUF_INIT(TASK_MAX);

	buf_puts(&body, "\n");
	stepcodec_write(&body, args);
	begin_job();
	rig.function = function;
	rig.status = run_step((char[]){ "of the test" }, body.p);
	rig.function = NULL;
	buf_free(&body);
	return rig.status == 0;
}

static void
forget_unfinished(void)
{
	for (; rig.nunfinished > 0; rig.nunfinished--) {
		x_free(rig.unfinished[rig.nunfinished - 1].name);
		x_free(rig.unfinished[rig.nunfinished - 1].body);
	}
}

static void
repair(void)
{
	for (size_t i = 0; i < rig.nunfinished; i++) {
		struct buf body = BUF_INIT(TASK_MAX);
		int status;

		STEP_PUT(&body, .recovery.repair = true);
		buf_puts(&body, rig.unfinished[i].body);
		status = run_step(rig.unfinished[i].name, body.p);
		buf_free(&body);
		EXPECT(status == 0, "the repair fails");
	}
	forget_unfinished();
}

const char *
sweep_output(void)
{
	return rig.said.p;
}

bool
sweep_said(const char *text)
{
	return strstr(rig.said.p, text) != NULL;
}

int
sweep_status(void)
{
	return rig.status;
}

/* --- The world --- */

const struct conf *
sweep_conf(void)
{
	return &rig.conf;
}

const char *
sweep_top(void)
{
	return rig.top;
}

void *
sweep_shared(size_t bytes)
{
	char *p = rig.shared + rig.nshared;

	rig.nshared += (bytes + 63) / 64 * 64;
	assert_in_range(rig.nshared, 0, SHARED_BYTES);
	return memset(p, 0, bytes);
}

enum sweep_fault
sweep_struck(void)
{
	return trial->struck ? trial->fault : SWEEP_NONE;
}

void
sweep_cancel(void)
{
	trial->cancelled = true;
}

void
sweep_pass(int64_t ms)
{
	trial->ahead_ms += ms;
}

static int
save_file(const char *path, const struct stat *st, int type, struct FTW *at)
{
	struct saved_file *f;

	if (at->level == 0)
		return 0;
	f = X_APPEND(saved.files, saved.nfiles, saved.cap);
	*f = (struct saved_file){ x_strdup(path), st->st_mode,
		BUF_INIT(FILE_MAX) };
	if (type == FTW_SL) {
		char target[PATH_MAX] = "";

		return readlink(path, target, sizeof target - 1) < 0 ||
		    buf_puts(&f->data, target) != 0;
	}
	return S_ISREG(st->st_mode) ? files_read(&f->data, path, NULL) : 0;
}

void
trial_save_world(void)
{
	assert_int_equal(nftw(".", save_file, 16, FTW_PHYS), 0);
	saved.shared =
	    memcpy(x_calloc(1, rig.nshared), rig.shared, rig.nshared);
	saved.nshared = rig.nshared;
	saved.tasks = rig.tasks;
	saved.ahead_ms = trial->ahead_ms;
}

static void
forget_world(void)
{
	for (size_t i = 0; i < saved.nfiles; i++) {
		x_free(saved.files[i].path);
		buf_free(&saved.files[i].data);
	}
	x_free(saved.files);
	x_free(saved.shared);
	memset(&saved, 0, sizeof saved);
}

static bool
is_saved_folder(const char *path)
{
	for (size_t i = 0; i < saved.nfiles; i++)
		if (S_ISDIR(saved.files[i].mode) &&
		    strcmp(saved.files[i].path, path) == 0)
			return true;
	return false;
}

/* A folder costs more to make than all else in a trial, so those stay. */
static int
remove_file(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st;
	if (at->level == 0 || (type == FTW_DP && is_saved_folder(path)))
		return 0;
	return remove(path);
}

static void
load_file(const struct saved_file *f)
{
	int fd;

	if (S_ISDIR(f->mode)) {
		mkdir(f->path, f->mode);
	} else if (S_ISLNK(f->mode)) {
		assert_int_equal(symlink(f->data.p, f->path), 0);
	} else if (S_ISREG(f->mode)) {
		fd = open(f->path, O_WRONLY | O_CREAT | O_EXCL, f->mode);
		assert_int_equal(write(fd, f->data.p, f->data.len),
		    f->data.len);
		close(fd);
	}
}

void
trial_load_world(void)
{
	assert_int_equal(nftw(".", remove_file, 16, FTW_PHYS | FTW_DEPTH), 0);
	for (size_t i = 0; i < saved.nfiles; i++)
		load_file(&saved.files[i]);
	if (saved.nshared > 0)
		memcpy(rig.shared, saved.shared, saved.nshared);
	rig.nshared = saved.nshared;
	rig.tasks = saved.tasks;
	trial->ahead_ms = saved.ahead_ms;
}

static void
configure(const char *settings)
{
#define HOST(name)                                                             \
	"{ name = \"" name "\"; transport = \"local\"; sudo = \"no\"; }"
	static const char hosts[] =
	    HOST("alpha") ", " HOST("beta") ", " HOST("gamma");
	char *text =
	    x_asprintf("clusters = ( { name = \"c\"; hosts = ( %s ); } );\n%s",
		hosts, settings != NULL ? settings : "");
	struct conf_errors errors;

	conf_free(&rig.conf);
	conf_init(&rig.conf);
	conf_errors_init(&errors);
	begin_job();
	if (confread_text("sweep", text, strlen(text), &rig.conf, &errors) != 0)
		conf_errors_put(&errors, &rig.said);
	conf_errors_free(&errors);
	x_free(text);
	assert_string_equal(rig.said.p, "");
}

/* --- Trials --- */

static void
begin_trial(enum sweep_fault fault, const struct site *site, unsigned call)
{
	static const char *const names[SWEEP_FAULTS] = { "no fault", "fail",
		"lie", "garbage", "lost", "down", "cancel", "kill", "meddle" };

	trial->fault = fault;
	trial->site = site->hash;
	trial->call = call;
	trial->armed = trial->struck = false;
	trial->nsites = trial->logged = 0;
	trial->down[0] = trial->failure[0] = '\0';
	snprintf(trial->title, sizeof trial->title, "%s at %s", names[fault],
	    site->name);
	forget_unfinished();
}

void
sweep_start(const struct sweep *s)
{
	signal(SIGSEGV, report_crash);
	trial->scenario = s;
	begin_trial(SWEEP_NONE, &(struct site){ .name = "the set-up" }, 0);
	forget_world();
	trial_load_world();
	assert_int_equal(mkdir("state", 0700), 0);
	configure(s->settings);
	fake_reset();
	if (s->set_up != NULL)
		s->set_up();
}

static bool
has_task_folder(void)
{
	glob_t found = { 0 };
	bool any = glob("state/task-*", 0, NULL, &found) == 0;

	globfree(&found);
	return any;
}

static void
run_trial(enum sweep_fault fault, const struct site *site, unsigned call)
{
	const struct sweep *s = trial->scenario;
	bool done;

	trial_load_world();
	begin_trial(fault, site, call);
	trial->armed = true;
	done = s->run();
	trial->armed = false;
	trial->down[0] = '\0';
	trial_log("the job has %s\n", done ? "succeeded" : "failed");
	EXPECT(trial->struck || done != s->fails, "it must %s without a fault",
	    s->fails ? "fail" : "succeed");
	if (s->check != NULL)
		s->check(done);
	repair();
	if (s->finish != NULL)
		s->finish(done);
	EXPECT(!has_task_folder(), "a task's folder is left");
	if (getenv("SWEEP_VERBOSE") != NULL)
		printf("%.*sthat was: %s\n\n", (int)trial->logged, trial->log,
		    trial->title);
}

/* make check strikes only the last call of a site: a loop then has something
 * to take back. Returns the number of trials. */
static unsigned
strike_site(const struct site *site)
{
	unsigned trials = 0, faults = site->faults;

	if (!exhaustive() && trial->scenario->faults != 0)
		faults &= trial->scenario->faults;
	for (enum sweep_fault f = SWEEP_FAIL; f < SWEEP_FAULTS; f++)
		for (unsigned call = exhaustive() ? 1 : site->calls;
		     (faults & SWEEP_BIT(f)) != 0 && call <= site->calls;
		     call++, trials++)
			run_trial(f, site, call);
	return trials;
}

void
sweep_run(const struct sweep *s)
{
	static struct site sites[TRIAL_SITES];
	clock_t began = clock();
	unsigned trials = 1;
	size_t n;

	sweep_start(s);
	trial_save_world();
	run_trial(SWEEP_NONE, &(struct site){ .name = "any call" }, 0);
	n = trial->nsites;
	memcpy(sites, trial->sites, n * sizeof *sites);
	for (size_t i = 0; i < n; i++)
		trials += strike_site(&sites[i]);
	print_message("%zu sites, %u trials, %ld ms without children\n", n,
	    trials, (long)((clock() - began) * 1000 / CLOCKS_PER_SEC));
}

static void *
map_shared(size_t bytes)
{
	void *p = mmap(NULL, bytes, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

	assert_true(p != MAP_FAILED);
	return p;
}

int
sweep_enter(void **state)
{
	const char *tmp = getenv("TMPDIR");

	(void)state;
	trial = map_shared(sizeof *trial);
	rig.shared = map_shared(SHARED_BYTES);
	fake_init(map_shared);
	rig.top = x_asprintf("%s/sweep.XXXXXX", tmp != NULL ? tmp : "/tmp");
	rig.home = open(".", O_RDONLY | O_CLOEXEC);
	rig.output = memfd_create("output", MFD_CLOEXEC);
	rig.out = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
	rig.err = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
	buf_init(&rig.said, FILE_MAX);
	conf_init(&rig.conf);
	return mkdtemp(rig.top) == NULL || chdir(rig.top) != 0;
}

int
sweep_leave(void **state)
{
	int rc = fchdir(rig.home);

	(void)state;
	files_remove_tree(rig.top, NULL);
	forget_world();
	forget_unfinished();
	x_free(rig.unfinished);
	x_free(rig.top);
	buf_free(&rig.said);
	conf_free(&rig.conf);
	return rc;
}

__attribute__((constructor)) static void
choose_tests(void)
{
	if (getenv("SWEEP_ONLY") != NULL)
		cmocka_set_test_filter(getenv("SWEEP_ONLY"));
}
