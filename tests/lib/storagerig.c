/* See storagerig.h. The engine's time is virtual, and only one of its steps
 * runs at once. A fault strikes at a numbered call and never after a delay, so
 * a run can be repeated. Meanwhile a second job works in the same pool. */
#include "tests/lib/storagerig.h"

#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/step/files.h"
#include "backends/task/taskexec.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/commands/command.h"
#include "core/model/notice.h"
#include "tests/lib/file.h"
#include "tests/lib/unit.h"
#include "tui/call/call.h"

enum {
	TASK_WORD = 4, /* xendeck -c FILE task NAME */
	HANG_S = 120,
	TURNS_MAX = 1000,
	TEXT_MAX = 1 << 20,
};

/* The job under way. */
struct flight {
	uint64_t id;
	struct fault fault;
	bool struck, cancelled;
	bool started[STORAGERIG_STEPS]; /* and not run yet */
};

const char *
storagerig_fault_name(enum fault_kind kind)
{
	static const char *const names[FAULT_KINDS] = { "none", "rehearsal",
		"fail", "lie", "cancel", "kill", "cut-before", "cut-after",
		"crash" };

	return names[kind];
}

/* The rig inherits the orphans of a killed step, and waits for those too. */
static int
await_all(pid_t pid)
{
	int status;

	assert_int_equal(waitpid(pid, &status, 0), pid);
	while (wait(NULL) > 0)
		continue;
	return WIFSIGNALED(status) ? 128 + WTERMSIG(status) :
				     WEXITSTATUS(status);
}

void
storagerig_sh(const char *command)
{
	pid_t pid = fork();

	if (pid == 0) {
		execlp("sh", "sh", "-ec", command, (char *)NULL);
		_exit(127);
	}
	assert_int_equal(await_all(pid), 0);
}

void
storagerig_enter(struct storagerig *g, uint32_t nhosts)
{
	const char *tmp = getenv("TMPDIR");

	if (tmp == NULL)
		tmp = "/tmp";
	*g = (struct storagerig){ .top = x_asprintf("%s/faults.XXXXXX", tmp),
		.nhosts = nhosts,
		.home = open(".", O_RDONLY | O_CLOEXEC) };
	assert_non_null(mkdtemp(g->top));
	assert_int_equal(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
	g->host = x_asprintf("%s/host", g->top);
	buf_init(&g->log, TEXT_MAX);
	setenv("RIG", g->host, 1);
	storagerig_sh(
	    "tool=$PWD/tests/fixtures/storage/tool; test -x \"$tool\"\n"
	    "mkdir \"$RIG\"; cd \"$RIG/..\"; mkdir bin memo\n"
	    "for name in ssh borg xl xenstore-ls cp sync vgs lvs "
	    "ip xenstore-write; do\n"
	    "ln -s \"$tool\" bin/$name; done; ln -s \"${tool%/*}/guest\" bin");
	assert_int_equal(chdir(g->host), 0);
}

void
storagerig_leave(struct storagerig *g)
{
	assert_int_equal(fchdir(g->home), 0);
	close(g->home);
	files_remove_tree(g->top, NULL);
	jobs_free(g->jobs);
	if (g->w.model != NULL)
		world_free(&g->w);
	buf_free(&g->log);
	x_free(g->host);
	x_free(g->top);
}

static void
configure(struct storagerig *g)
{
	const char *d = g->host;
	char *second = x_asprintf(
	    ", { name = \"h1\"; address = \"h1.invalid\"; sudo = \"no\";\n"
	    "  definitions = [ \"%s/etc1\" ]; }",
	    d);
	char *text = x_asprintf(
	    "clusters = ( { name = \"c\"; hosts = ( { name = \"h0\";\n"
	    "  address = \"h0.invalid\"; sudo = \"no\";\n"
	    "  definitions = [ \"%s/etc\" ]; }%s ); } );\n"
	    "pools = ( { name = \"a\"; type = \"dir\"; location = \"%s/a\"; "
	    "},\n"
	    "  { name = \"b\"; type = \"dir\"; location = \"%s/b\"; } );\n"
	    "storage = { templates = \"%s/templates\";\n"
	    "  backup_store = \"%s/store\"; backup_on_host = false; };\n"
	    "backups = ( { match = \"db\"; every = \"1d\";\n"
	    "  keep_last = 1; keep_daily = 0;\n"
	    "  keep_weekly = 0; keep_monthly = 0;\n"
	    "  freeze = \"touch frozen\"; thaw = \"rm -f frozen\"; } );\n",
	    d, g->nhosts > 1 ? second : "", d, d, d, d);
	struct conf_errors errors;

	model_free(g->w.model);
	conf_free(&g->w.conf);
	conf_errors_init(&errors);
	if (confread_text("rig", text, strlen(text), &g->w.conf, &errors) != 0)
		conf_errors_put(&errors, &g->log);
	conf_errors_free(&errors);
	g->w.model = model_new(&g->w.conf);
	assert_string_equal(g->log.p, "");
	x_free(text);
	x_free(second);
}

static void
observe_definitions(struct storagerig *g, uint32_t host)
{
	struct defset *set = &g->w.defs[host];
	glob_t found = { 0 };

	defset_free(set);
	glob(host == 0 ? "etc/*.cfg" : "etc1/*.cfg", 0, NULL, &found);
	for (; set->n < found.gl_pathc; set->n++) {
		const char *path = found.gl_pathv[set->n];
		char *text = file_text(path);

		set->names[set->n] = NULL;
		set->v[set->n] =
		    (struct def_file){ x_asprintf("%s/%s", g->host, path), text,
			    strlen(text), 1 };
	}
	globfree(&found);
}

static void
attach_disks(struct obs_dom *d, struct storagerig *g, uint32_t host)
{
	struct arena *mem = &g->w.obs[host].mem;

	d->ndisks = 2;
	d->disks = arena_array(mem, d->ndisks, sizeof *d->disks);
	for (size_t i = 0; i < d->ndisks; i++) {
		char *path = x_asprintf("%s/%s/db-%s.img", g->host,
		    host == 0 ? "a" : "b", i == 0 ? "root" : "data");

		d->disks[i] =
		    (struct obs_disk){ .vdev = i == 0 ? "xvda" : "xvdb",
			    .target = arena_strdup(mem, path) };
		x_free(path);
	}
}

static void
observe_guest(struct storagerig *g, uint32_t host)
{
	const char *file = host == 0 ? "running" : "running1";
	char *name = file_text(file);

	world_undom(&g->w, host, 1);
	if (access(file, F_OK) == 0) {
		struct obs_dom *d =
		    world_dom(&g->w, host, 1, 1, *name != '\0' ? name : "db");

		if (g->nhosts > 1)
			attach_disks(d, g, host);
	}
	x_free(name);
}

/* A second passes, and the hosts report. */
static void
observe(struct storagerig *g)
{
	world_pass(&g->w, 1000);
	for (uint32_t host = 0; host < g->nhosts; host++) {
		observe_definitions(g, host);
		observe_guest(g, host);
		world_send(&g->w, host);
	}
}

void
storagerig_reset(struct storagerig *g)
{
	buf_clear(&g->log);
	buf_puts(&g->log, "");
	jobs_free(g->jobs);
	g->jobs = NULL;
	if (g->w.model != NULL)
		world_free(&g->w);
	world_init(&g->w, 1, g->nhosts);
	configure(g);
	notice_follow(g->w.model);
	for (uint32_t host = 0; host < g->nhosts; host++) {
		g->w.obs[host].host.boot_id = "boot";
		world_link(&g->w, host, LINK_LIVE, NULL);
	}
	for (int i = 0; i < 6; i++)
		observe(g);
	g->jobs = jobs_new(&g->w.conf, "first");
}

static void
set_variable(const char *name, char *value)
{
	setenv(name, value, 1);
	x_free(value);
}

static void
enter_step(struct storagerig *g, const char *output, struct fault f)
{
	static const int fatal[] = { SIGSEGV, SIGBUS, SIGILL, SIGFPE };
	int out = open(output, O_WRONLY | O_CREAT | O_TRUNC, 0600);

	for (size_t i = 0; i < sizeof fatal / sizeof fatal[0]; i++)
		signal(fatal[i], SIG_DFL); /* cmocka would go on in this copy */
	dup2(out, STDOUT_FILENO);
	dup2(out, STDERR_FILENO);
	close(out);
	set_variable("PATH",
	    x_asprintf("%s/bin:/usr/bin:/bin:%s", g->top, getenv("PATH")));
	set_variable("TMPDIR", x_strdup(g->top));
	set_variable("BORG_BASE_DIR", x_asprintf("%s/borg", g->host));
	set_variable("RIG_CALLS", x_asprintf("%s/call.%u", g->host, g->runs));
	set_variable("RIG_CALL", x_asprintf("%u", f.call));
	set_variable("RIG_STEP", x_asprintf("%d", (int)getpid()));
	set_variable("GATE_ROOT", x_asprintf("%s/gates", g->host));
	set_variable("FILTER_ROOT", x_asprintf("%s/filter", g->host));
	set_variable("LOCKS_DIR", x_asprintf("%s/locks", g->top));
	setenv("RIG_FAULT", storagerig_fault_name(f.kind), 1);
	alarm(HANG_S);
}

static int
execute(struct storagerig *g, char *const *argv)
{
	return taskexec_run(&g->w.conf, x_asprintf("%s/state", g->host), argv);
}

/* The second job takes a snapshot of a volume that the tests do not see. It
 * must succeed, whatever becomes of the first. */
static _Noreturn void
be_neighbour(struct storagerig *g)
{
	char step[] = "snapshot", host[] = "host=h0";
	char *path = x_asprintf("path=%s/a/.neighbour", g->host);
	char *to = x_asprintf("to=%s/a/.snapshot", g->host);

	enter_step(g, "../neighbour", (struct fault){ 0 });
	set_variable("RIG_CALLS",
	    x_asprintf("%s/call.beside.%u", g->host, g->runs));
	setenv("RIG_NEIGHBOUR", "yes", 1);
	_exit(execute(g, (char *[]){ step, host, path, to, NULL }));
}

static pid_t
start_neighbour(struct storagerig *g)
{
	pid_t pid;

	assert_int_equal(files_write("a/.neighbour", "data\n", 5, NULL), 0);
	if ((pid = fork()) == 0)
		be_neighbour(g);
	return pid;
}

static void
check_neighbour(pid_t pid)
{
	char *copy;
	int status;

	assert_int_equal(waitpid(pid, &status, 0), pid);
	if (status != 0)
		fail_msg("the second job failed: %s",
		    file_text("../neighbour"));
	copy = file_text("a/.snapshot");
	assert_string_equal(copy, "data\n");
	x_free(copy);
	unlink("a/.snapshot");
	unlink("a/.neighbour");
}

/* Returns its status, and leaves what it printed in the file output. */
static int
run_task(struct storagerig *g, const struct request *r, struct fault f)
{
	struct command c = { 0 };
	pid_t pid, neighbour = 0;
	int status;

	assert_int_equal(command_build(&c, &g->w.conf, r, NULL), 0);
	g->runs++;
	fflush(NULL);
	if (f.call > 0)
		neighbour = start_neighbour(g);
	if ((pid = fork()) == 0) {
		enter_step(g, "output", f);
		_exit(execute(g,
		    (char *[]){ c.argv[TASK_WORD], r->body, NULL }));
	}
	if (neighbour > 0)
		check_neighbour(neighbour);
	status = await_all(pid);
	command_free(&c);
	if (status > 128 && status != 128 + SIGKILL && status != 255)
		fail_msg("\"%s\" hung or crashed: status %d", r->arg, status);
	return status;
}

static int
count_calls(const struct storagerig *g)
{
	for (int n = 0;; n++) {
		char name[64];

		snprintf(name, sizeof name, "call.%u.%d", g->runs, n + 1);
		if (unlink(name) != 0)
			return n;
	}
}

void
storagerig_list(struct buf *out, struct storagerig *g,
    const struct inventory_want *want)
{
	struct plan p;

	plan_init(&p);
	pool_plan_listing(&p, want, g->w.model);
	assert_int_equal(run_task(g, &p.steps[0].req, (struct fault){ 0 }), 0);
	assert_int_equal(files_read(out, "output", NULL), 0);
	plan_free(&p);
}

void
storagerig_plan(struct plan *p, struct storagerig *g, const struct verb *v,
    const char *words, struct buf *listing)
{
	char *copy = x_strdup(words), *rest = copy, *argv[16];
	struct inventory_want want;
	struct verb_result result;
	struct verb_call call;
	struct err err = { 0 };
	int argc = 0;

	while ((argv[argc] = strtok_r(rest, " ", &rest)) != NULL)
		argc++;
	if (verb_call_read(&call, v, argc, argv, &err) != 0)
		fail_msg("%s %s: %s", v->name, words, err.msg);
	call.seed = hash_more(HASH_START, words, strlen(words));
	want = verb_call_wants(&call);
	if (listing->len == 0)
		storagerig_list(listing, g, &want);
	inventory_read(g->w.model, listing->p, listing->len);
	if (verb_call_plan(&result, &call, g->w.model, &err) != 0)
		fail_msg("%s %s: %s\n%s", v->name, words, err.msg, g->log.p);
	*p = result.plan;
	assert_in_range(p->n, 1, STORAGERIG_STEPS);
	verb_call_free(&call);
	x_free(copy);
}

/* A step that calls nothing has its fault before or after all of it. */
static int
run_step(struct storagerig *g, const struct request *r, struct fault f)
{
	int status;

	if (r->op == REQ_DEF_WRITE)
		return files_write(r->arg, r->body, strlen(r->body), NULL) != 0;
	if (r->op == REQ_SHUTDOWN && g->nhosts > 1)
		storagerig_sh("../bin/guest write 0; rm running");
	if (!request_runs_task(r))
		return 0;
	if (f.call == 0 && f.kind == FAULT_FAIL)
		return 1;
	status = run_task(g, r, f);
	return f.call == 0 && f.kind == FAULT_KILL ? 128 + SIGKILL : status;
}

static void
tell(struct storagerig *g, const struct job_step *s, struct run_news n)
{
	n.id = s->run_id;
	n.host = s->plan.req.host;
	jobs_news(g->jobs, &n, g->w.now, 1);
}

/* The links keep each file's inode, which is its identity, and the copies its
 * contents. cp -a would replace a file that has links, not write into it. */
static void
save_host(size_t step)
{
	set_variable("RIG_SAVED", x_asprintf("../before.%zu", step));
	storagerig_sh("cd \"$RIG\"; rm -rf $RIG_SAVED; mkdir $RIG_SAVED\n"
		      "cp -al . $RIG_SAVED/links; cp -a . $RIG_SAVED/copies");
}

static void
load_host(size_t step)
{
	set_variable("RIG_SAVED", x_asprintf("../before.%zu", step));
	storagerig_sh("cd \"$RIG\"; rm -rf ./*; cp -al $RIG_SAVED/links/. .\n"
		      "cp -Rf $RIG_SAVED/copies/. .");
}

static void
finish_step(struct storagerig *g, struct flight *f, size_t i)
{
	const struct job_step *s = &jobs_find(g->jobs, f->id)->steps[i];
	bool hit = i == f->fault.step &&
	    (f->fault.kind != FAULT_CANCEL || f->cancelled);
	int status;
	char *text;

	f->started[i] = false;
	if (i < f->fault.step && g->nhosts == 1) {
		tell(g, s, (struct run_news){ .what = RUN_ENDED });
		return;
	}
	unlink("output");
	if (f->fault.kind == FAULT_REHEARSAL)
		save_host(i);
	else if (i > 0 && i == f->fault.step && g->nhosts == 1)
		load_host(i);
	status =
	    run_step(g, &s->plan.req, hit ? f->fault : (struct fault){ 0 });
	if (request_runs_task(&s->plan.req))
		g->calls[i] = count_calls(g);
	text = file_text("output");
	tell(g, s,
	    (struct run_news){
		.what = RUN_OUTPUT, .text = text, .n = strlen(text) });
	tell(g, s, (struct run_news){ .what = RUN_ENDED, .status = status });
	x_free(text);
}

/* A new engine gets what the journal would have of the job. */
static void
crash(struct storagerig *g, struct flight *f, const struct plan *p)
{
	const struct job *old = jobs_find(g->jobs, f->id);
	struct job *job = job_new(old->key, p, "alice", 1);

	job->state = old->state;
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *was = &old->steps[i];
		struct job_step *s = &job->steps[i];

		memcpy(s->run_id, was->run_id, sizeof s->run_id);
		s->tries = was->tries;
		s->began_ms = was->began_ms;
		s->ended_ms = was->ended_ms;
		s->state = was->state;
		s->result = was->result;
		s->status = was->status;
		s->outcome = x_strdup(was->outcome);
		f->started[i] = false; /* until the new engine asks */
	}
	jobs_free(g->jobs);
	g->jobs = jobs_new(&g->w.conf, "second");
	f->id = jobs_adopt(g->jobs, job, g->w.now, 1);
}

static void
take(struct storagerig *g, struct flight *f, const struct job_effect *e)
{
	const struct notice_sink sink = { world_put_in_model, g->w.model };

	if (e->type == JOB_WRITE) {
		const struct job_step *s = &e->job->steps[e->step];

		if (e->record == RECORD_OUTCOME)
			buf_printf(&g->log, "  %zu %s: %s\n", e->step,
			    step_state_name(s->result), s->outcome);
		jobs_notices_of(e, g->w.model, &sink);
		jobs_written(g->jobs, e->seq, NULL, g->w.now);
	} else if (e->type == JOB_START || e->type == JOB_ATTACH) {
		f->started[e->step] = true;
		tell(g, &e->job->steps[e->step],
		    (struct run_news){ .what = RUN_STARTED });
	} else if (e->type == JOB_CANCEL) {
		f->cancelled = true;
	}
}

static void
turn(struct storagerig *g, struct flight *f)
{
	struct mono deadline = MONO_NEVER;
	struct job_effect e;

	for (bool any = true; any;) {
		jobs_turn(g->jobs, g->w.model, g->w.now, 1, &deadline);
		for (any = false; jobs_take(g->jobs, &e); any = true)
			take(g, f, &e);
	}
}

enum job_state
storagerig_run(struct storagerig *g, const struct plan *p, struct fault fault)
{
	struct plan accepted = *p;
	struct flight f = { .fault = fault };

	accepted.risks.allowed = RISK_BIT(RISK_LOSS);
	f.id = jobs_add(g->jobs, &accepted, "alice", g->w.now, 1);
	for (size_t i = 0; i < STORAGERIG_STEPS; i++)
		g->calls[i] = -1;
	for (int n = 0; n < TURNS_MAX && !job_over(jobs_find(g->jobs, f.id));
	     n++) {
		turn(g, &f);
		if (!f.struck && f.started[fault.step]) {
			f.struck = true;
			if (fault.kind == FAULT_CANCEL)
				jobs_cancel(g->jobs, f.id);
			else if (fault.kind == FAULT_CRASH)
				crash(g, &f, p);
			turn(g, &f);
		}
		for (size_t i = 0; i < p->n; i++)
			if (f.started[i])
				finish_step(g, &f, i);
		observe(g);
	}
	assert_true(f.struck || fault.kind == FAULT_NONE);
	return jobs_find(g->jobs, f.id)->state;
}
