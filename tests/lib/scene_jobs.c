/* The scene's jobs, with hosts and a journal that do what is told here. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/jobs.h"
#include "core/base/mem.h"
#include "tests/lib/scene.h"

/* How far the host comes with it. */
enum fate { NOT_NOTED, NOTED, RUNS, WAITS, FAILS, ENDS, REFUSED };

static void
run(struct scene *s, const struct job_effect *e, enum fate fate)
{
	static const char far[] = "xc: progress: Frames iteration 1: "
	    "43/100   43%\n";
	static const char sorry[] = "libxl: error: libxl_domain.c:1016: "
	    "Unable to reboot domain\nreboot failed (rc=-9)\n";
	static const char waits[] = "ldap1 is ready after 4 s\n"
	    "db1: nothing listens at 10.0.0.5, port 5432\n";
	char id[RUN_ID_MAX + 1];
	struct run_news n = { .id = id, .host = e->run.host };

	snprintf(id, sizeof id, "%s", e->run.id);
	n.what = fate == REFUSED ? RUN_GUARDED : RUN_STARTED;
	n.why = fate == REFUSED ? "its domain is now a different VM" : NULL;
	jobs_news(s->jobs, &n, s->now, s->wall_ms);
	if (fate == REFUSED)
		return;
	n.what = RUN_OUTPUT;
	n.text = fate == FAILS ? sorry : fate == WAITS ? waits : far;
	n.n = strlen(n.text);
	jobs_news(s->jobs, &n, s->now, s->wall_ms);
	n.what = RUN_ENDED;
	n.status = fate == FAILS;
	if (fate == FAILS || fate == ENDS)
		jobs_news(s->jobs, &n, s->now, s->wall_ms);
}

static void
turn(struct scene *s, enum fate fate)
{
	struct mono next = MONO_NEVER;
	struct job_effect e;

	for (int i = 0; i < 8 && fate != NOT_NOTED; i++) {
		jobs_turn(s->jobs, s->model, s->now, s->wall_ms, &next);
		while (jobs_take(s->jobs, &e))
			if (e.type == JOB_WRITE)
				jobs_written(s->jobs, e.seq, NULL, s->now);
			else if (e.type == JOB_START && fate != NOTED)
				run(s, &e, fate);
	}
}

static void
add(struct scene *s, const char *vm, enum request_op op, int to,
    const char *title, enum fate fate)
{
	struct plan p;

	plan_init(&p);
	p.title = x_strdup(title);
	for (size_t i = 0; i < model_nvms(s->model); i++) {
		const struct vm *v = model_vm_at(s->model, i);
		const struct vm_copy *c = vm_main(v);
		struct request r;

		if (strcmp(v->name, vm) != 0 || c == NULL)
			continue;
		request_init(&r, op);
		r.host = c->host;
		r.domid = c->domid;
		r.cluster = v->cluster;
		r.uuid = v->uuid;
		r.name = x_strdup(vm);
		r.to = to >= 0 ? (uint32_t)to : REQUEST_NO_HOST;
		r.arg = to >= 0 ? x_asprintf("%s.example.net",
		    s->conf.hosts[to].name) : NULL;
		plan_add(&p, &r, NULL);
	}
	jobs_add(s->jobs, &p, "alice", s->now, s->wall_ms);
	plan_free(&p);
	turn(s, fate);
	scene_pass(s, 3, 0xf);
}

void
scene_job_saves(struct scene *s, int host, const char *vm, const char *path)
{
	const struct obs_dom *o = scene_find(s, host, vm);
	struct request r;
	struct plan p;

	if (s->jobs == NULL)
		s->jobs = jobs_new(&s->conf, "7f3a2c91");
	s->app.jobs = s->jobs;
	plan_init(&p);
	p.title = x_asprintf("save %s", vm);
	request_init(&r, REQ_SAVE);
	r.host = (uint32_t)host;
	r.domid = o->domid;
	r.uuid = o->uuid;
	r.name = x_strdup(vm);
	r.arg = x_strdup(path);
	r.cluster = model_host(s->model, r.host)->cluster;
	plan_add(&p, &r, NULL);
	jobs_add(s->jobs, &p, "alice", s->now, s->wall_ms);
	plan_free(&p);
	turn(s, ENDS);
	scene_drop(s, host, vm);
	for (int i = 0; i < 3; i++) {
		scene_pass(s, 1, 0xf);
		turn(s, NOTED);
	}
}

void
scene_job_waits(struct scene *s)
{
	struct request r;
	struct plan p;

	s->jobs = jobs_new(&s->conf, "7f3a2c91");
	s->app.jobs = s->jobs;
	plan_init(&p);
	p.title = x_strdup("start-all");
	request_init(&r, REQ_READY);
	r.host = BETA;
	r.arg = x_strdup("db1 (tcp:5432), ldap1 (ping)");
	r.body = x_strdup("- 120 tcp:5432 db1\n- 120 ping ldap1\n");
	r.value = 120;
	plan_add(&p, &r, "before later ones are started");
	request_init(&r, REQ_START);
	r.host = BETA;
	r.name = x_strdup("shop");
	r.arg = x_strdup("/etc/xen/shop.cfg");
	plan_add(&p, &r, "it should run");
	plan_behind(&p, 1, 0);
	jobs_add(s->jobs, &p, "alice", s->now, s->wall_ms);
	plan_free(&p);
	turn(s, WAITS);
	scene_pass(s, 45, 0xf);
}

void
scene_jobs(struct scene *s)
{
	s->jobs = jobs_new(&s->conf, "7f3a2c91");
	s->app.jobs = s->jobs;
	add(s, "ns1", REQ_REBOOT, -1, "reboot ns1 on gamma", FAILS);
	add(s, "win2022", REQ_PAUSE, -1, "pause win2022 on beta", REFUSED);
	add(s, "web1", REQ_MIGRATE, BETA, "migrate web1 to beta", RUNS);
	add(s, "mail", REQ_SHUTDOWN, -1, "shut mail down on beta", RUNS);
	add(s, "web1", REQ_DESTROY, -1, "kill web1 on alpha", NOTED);
	add(s, "test1", REQ_DESTROY, -1, "kill test1 on delta", NOT_NOTED);
}
