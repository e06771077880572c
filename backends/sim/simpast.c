/* One table of past jobs feeds both the demo's history and its store, so the
 * two agree. */
#include "backends/sim/simpast.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "backends/sim/simbackup.h"
#include "backends/sim/simpair.h"
#include "backends/sim/simpoints.h"
#include "backends/sim/simstats.h"
#include "backends/sim/simstory.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/xen/diskspec.h"

#define NIGHTLY    "db1 db2 mail web1"
#define VERDICT    "passed: restored and answered on port 25, in 6 min"
#define SNAPSHOT   "snap.before-upgrade..test-mail"
#define AT(h, min) ((h)*60 + (min))

enum { STEP_MS = 41000, SCRATCH_KB = 20 << 20, HOUR_MS = 3600000 };

struct pastjob {
	int days, minute; /* before last night, and of that day in UTC */
	const char *operator, * title;
	enum request_op op;
	const char *host; /* NULL: each VM's own */
	const char *vms;  /* a step for each */
	const char *task; /* the name of a storage step */
	const char *to;
	const char *error; /* NULL: it succeeded */
};

#define BACKUP(age, who, text, names)                                          \
	{                                                                      \
		.days = (age), .minute = AT(2, 30), .operator=(who),           \
		.title = (text), .op = REQ_TASK, .vms = (names),               \
		.task = "commit"                                               \
	}

/* The newest first. */
static const struct pastjob jobs[] = {
	BACKUP(0, "root", "back up 4 VMs", NIGHTLY),
	{ 1, AT(16, 5), "bob", "snapshot /dev/ssd/test-mail", REQ_TASK, NULL,
	    "test-mail", "snapshot", NULL, NULL },
	{ 1, AT(9, 42), "alice", "migrate web1 to adler", REQ_MIGRATE, "falke",
	    "web1", NULL, "adler", NULL },
	BACKUP(1, "root", "back up 4 VMs", NIGHTLY),
	{ 2, AT(14, 31), "bob", "reboot win-print", REQ_REBOOT, NULL,
	    "win-print", NULL, NULL, NULL },
	{ 2, AT(14, 20), "bob", "shut win-print down", REQ_SHUTDOWN, NULL,
	    "win-print", NULL, NULL, "win-print did not shut down in time" },
	BACKUP(2, "root", "back up 4 VMs", NIGHTLY),
	{ 4, AT(11, 15), "alice", "delete web0", REQ_TASK, "adler", "web0",
	    "rename", NULL, NULL },
	BACKUP(5, "alice", "back up web4", "web4"),
	{ 6, AT(17, 50), "alice", "shut web4 down", REQ_SHUTDOWN, NULL, "web4",
	    NULL, NULL, NULL },
	BACKUP(7, "root", "back up 4 VMs", NIGHTLY),
};

enum { NJOBS = sizeof jobs / sizeof jobs[0] };

static int64_t
began_ms(const struct pastjob *j, int64_t wall_ms)
{
	return simstory_moment(wall_ms / 1000, j->days, j->minute) * 1000;
}

static bool
is_backup(const struct pastjob *j)
{
	return j->task != NULL && strcmp(j->task, "commit") == 0;
}

/* The pair has just the VMs that are backed up every night. */
static bool
has_happened(const struct conf *conf, const struct pastjob *j)
{
	return !conf->sim.pair || strcmp(j->vms, NIGHTLY) == 0 ||
	    globs_match(NIGHTLY, j->vms);
}

static const struct conf_host *
host_of(const struct conf *conf, const struct pastjob *j, const char *vm)
{
	const char *host = j->host;

	for (size_t i = 0; host == NULL; i++)
		if (strcmp(conf->sim.vms[i].name, vm) == 0)
			host = conf->sim.vms[i].host;
	return &conf->hosts[conf_find_host(conf, host)];
}

static bool
is_tested(const struct conf *conf, uint32_t cluster, const char *vm)
{
	return confstore_vm_rule(conf, cluster, vm, CONFSTORE_MAIN).test_ms > 0;
}

static bool
is_hourly(const struct conf *conf, uint32_t cluster, const char *vm)
{
	return confstore_vm_rule(conf, cluster, vm, CONFSTORE_MAIN).every_ms ==
	    HOUR_MS;
}

static void
stock_in(struct simworld *w, const struct simvm *v, int64_t when,
    const char *store)
{
	const struct simhost *h = &w->hosts[v->home];
	const int64_t last_night = began_ms(jobs, w->wall_ms);
	const bool is_surge =
	    simpoints_is_surge(v->conf->name, when, w->wall_ms);
	char path[DISK_PATH_MAX];
	struct simstored *s;

	simbackup_open(w, "past", defs_at_path(h->defs, v->path));
	for (size_t i = 0; i < v->ndisks; i++)
		if (diskspec_path(path, &v->disks[i]))
			simbackup_add_disk(w, "past", v->home, "disk",
			    v->disks[i].vdev, path);
	s = simbackup_commit(w, "past",
	    (struct simbackup_key){ h->cluster, v->conf->name, store, "" },
	    when);
	simbackup_set_change(w, s,
	    is_surge ? s->kb * 3 / 4 : simpoints_usual_kb(s->vm, when),
	    is_surge);
	if (when == last_night && store[0] == '\0' &&
	    is_tested(w->conf, h->cluster, s->vm)) {
		s->tested = simbackup_passed(w, when);
		s->verdict = VERDICT;
	}
	if (v->conf->dormant)
		s->consistency = "stopped";
	if (when < last_night)
		s->verified = simbackup_passed(w, last_night);
}

static void
stock_backup(struct simworld *w, const struct simvm *v, int64_t when)
{
	const struct confstore_list l = confstore_of(w->conf,
	    conf_find_backup(w->conf, w->hosts[v->home].cluster,
		v->conf->name));

	for (size_t i = 0; i < l.n; i++)
		stock_in(w, v, when,
		    confstore_is_main(l.v[i]) ? "" : simworld_text(w, l.v[i]));
}

static int
by_time(const void *x, const void *y)
{
	const int64_t *a = x, *b = y;

	return (*a > *b) - (*a < *b);
}

/* Those of its jobs and of its hourly schedule, the oldest first. */
static void
stock_backups(struct simworld *w, const struct simvm *v)
{
	int64_t times[SIMPOINTS_MAX + NJOBS];
	size_t n = 0;

	if (is_hourly(w->conf, w->hosts[v->home].cluster, v->conf->name))
		n = simpoints_times(times, w->wall_ms);
	for (const struct pastjob *j = jobs; j < jobs + NJOBS; j++)
		if (is_backup(j) && has_happened(w->conf, j) &&
		    globs_match(j->vms, v->conf->name))
			times[n++] = began_ms(j, w->wall_ms);
	qsort(times, n, sizeof *times, by_time);
	for (size_t i = 0; i < n; i++)
		if (i == 0 || times[i] != times[i - 1])
			stock_backup(w, v, times[i]);
}

static void
stock_deleted(struct simworld *w, uint32_t host)
{
	static const char text[] =
	    "name = \"web0\"\ntype = \"pvh\"\nmemory = 2048\nvcpus = 2\n"
	    "disk = [ '/dev/vgs/web0,raw,xvda,rw' ]\n"
	    "vif = [ 'mac=00:16:3e:2b:10:c4,bridge=xenbr0' ]\n";

	simstore_add_volume(w, host, "/dev/vgs/deleted.web0..web0",
	    SIMSTORE_DISK_KB);
	for (uint32_t i = 0; i < w->nhosts; i++)
		if (w->hosts[i].cluster == w->hosts[host].cluster)
			simstore_add(w, STORED_FILE, i,
			    "/etc/xen/deleted.web0..web0.cfg.disabled", text);
}

void
simpast_stock(struct simworld *w)
{
	uint32_t adler = simworld_host(w, "adler");

	for (size_t i = 0; i < w->nvms; i++)
		stock_backups(w, &w->vms[i]);
	if (w->conf->sim.pair) {
		simpair_stock(w);
		return;
	}
	stock_deleted(w, adler);
	simstore_add_volume(w, adler, "/dev/vgs/scratch", SCRATCH_KB);
	simstore_snapshot(w, simworld_host(w, "zeisig"), "/dev/ssd/test-mail",
	    "/dev/ssd/" SNAPSHOT);
}

static void
add_step(struct ledger_job *l, const struct conf *conf, const struct pastjob *j,
    const char *vm)
{
	const struct conf_host *h = host_of(conf, j, vm);
	struct ledger_step *s = &l->steps[l->nsteps++];

	*s = (struct ledger_step){ .op = x_strdup(request_op_name(j->op)),
		.host = x_strdup(h->name),
		.cluster = x_strdup(conf->clusters[h->cluster].name),
		.vm = x_strdup(vm),
		.domid = REQUEST_NO_DOMID,
		.to = x_strdup(j->to),
		.arg = x_strdup(j->task != NULL ? j->title : j->to),
		.arg2 = x_strdup(j->task),
		.state = j->error != NULL ? STEP_FAILED : STEP_DONE,
		.outcome = x_strdup(j->error),
		.began_ms = l->ended_ms,
		.ended_ms = l->ended_ms + STEP_MS };
	if (is_backup(j)) {
		x_free(s->arg);
		s->arg = x_asprintf("back up %s", vm);
	}
	l->ended_ms = s->ended_ms;
}

static void
make_job(struct ledger_job *l, const struct conf *conf, const struct pastjob *j,
    int64_t wall_ms)
{
	char vm[GLOBS_WORD];
	size_t n = 0;

	for (const char *s = j->vms; globs_word(&s, vm);)
		n++;
	*l = (struct ledger_job){ .title = x_strdup(j->title),
		.key = x_asprintf("de300000-%td", jobs + NJOBS - j),
		.operator= x_strdup(j->operator),
		.state = j->error != NULL ? JOB_FAILED : JOB_DONE,
		.outcome = x_strdup(j->error),
		.made_ms = began_ms(j, wall_ms),
		.steps = x_calloc(n, sizeof *l->steps) };
	l->ended_ms = l->made_ms;
	for (const char *s = j->vms; globs_word(&s, vm);)
		add_step(l, conf, j, vm);
}

static bool
matches(const struct ledger_job *l, const struct ledger_filter *f)
{
	bool named = f->word == NULL;

	for (size_t i = 0; !named && i < l->nsteps; i++) {
		const struct ledger_step *s = &l->steps[i];

		named = fnmatch(f->word, s->vm, 0) == 0 ||
		    fnmatch(f->word, s->host, 0) == 0 ||
		    (s->to != NULL && strcmp(f->word, s->to) == 0);
	}
	return named && l->made_ms >= f->since_ms &&
	    (f->until_ms == 0 || l->made_ms < f->until_ms) &&
	    (!f->only_open || l->ended_ms == 0) &&
	    (f->by == NULL || strcmp(f->by, l->operator) == 0) &&
	    (f->key == NULL || strcmp(f->key, l->key) == 0);
}

/* The sandbox has a journal instead. */
static bool
has_past(const struct conf *conf)
{
	return conf->sim.demo && !conf->sim.sandbox;
}

void
simpast_jobs(const struct conf *conf, const struct ledger_filter *f,
    int64_t wall_ms, struct ledger_job **v, size_t *n)
{
	*v = x_calloc(NJOBS, sizeof **v);
	*n = 0;
	for (size_t i = 0; has_past(conf) && i < NJOBS; i++) {
		struct ledger_job *l = &(*v)[*n];

		if (!has_happened(conf, &jobs[i]))
			continue;
		make_job(l, conf, &jobs[i], wall_ms);
		if (matches(l, f) && (f->limit == 0 || *n < f->limit))
			++*n;
		else
			ledger_job_free(l);
	}
}

static void
note_backup(struct model *m, uint32_t cluster, const char *vm, int64_t ms,
    int64_t now_ms)
{
	simstory_note_backup(m, cluster, vm,
	    is_hourly(model_conf(m), cluster, vm) ? simstory_hourly_ms(now_ms) :
						    ms);
	if (is_tested(model_conf(m), cluster, vm))
		notice_apply(m,
		    &(struct notice){ NOTICE_VERDICT, cluster, vm, VERDICT,
			ms + NOTICE_LASTING_MS });
}

static void
note_forecast(struct model *m, int64_t now)
{
	struct timeline *t =
	    timeline_new(&(struct timeline_want){ STATS_OF_POOL, 0, "adler/vgs",
			     now - TIMELINE_TREND, now, .unmarked = true },
		now);
	char days[STATS_NUMBER];

	simstats_fill(t, model_conf(m), now);
	notice_apply(m,
	    &(struct notice){ NOTICE_FULL, 0, t->want.name,
		stats_number(days, timeline_days_left(t)),
		now * 1000 + NOTICE_LASTING_MS });
	x_free(t);
}

void
simpast_notices(struct model *m, int64_t wall_ms)
{
	const struct conf *conf = model_conf(m);
	char vm[GLOBS_WORD];

	if (!has_past(conf))
		return;
	if (conf->sim.pair)
		simpair_notices(m, wall_ms);
	else
		note_forecast(m, wall_ms / 1000);
	for (size_t i = NJOBS; i-- > 0;) {
		const struct pastjob *j = &jobs[i];

		for (const char *s = j->vms; is_backup(j) &&
		     has_happened(conf, j) && globs_word(&s, vm);)
			note_backup(m, host_of(conf, j, vm)->cluster, vm,
			    began_ms(j, wall_ms), wall_ms);
		if (str_same(j->task, "snapshot") && has_happened(conf, j))
			notice_apply(m,
			    &(struct notice){ NOTICE_SNAPSHOT,
				host_of(conf, j, j->vms)->cluster, SNAPSHOT, "",
				began_ms(j, wall_ms) + NOTICE_LASTING_MS });
	}
}
