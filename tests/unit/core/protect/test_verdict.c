/* The verdict on db, which runs on h0 with a backup, and a replica on h1. */
#include <stdio.h>
#include <string.h>

#include "backends/config/confread.h"
#include "core/alarms/alarm_advice.h"
#include "core/alarms/incident_review.h"
#include "core/alarms/urgency.h"
#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/model/pacemaker.h"
#include "core/model/replication.h"
#include "core/model/wanted.h"
#include "core/planner/fleet_model.h"
#include "core/planner/prospect.h"
#include "core/protect/poolfault.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/storage/backup.h"
#include "core/storage/replicator.h"
#include "core/storage/takeover_risk.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define RECORD(role, other, more)                                              \
	"copy\tformat\t1\ncopy\tvm\tdb\ncopy\trole\t" role                     \
	"\ncopy\tgeneration\t1 00000001\ncopy\tsource\th0\ncopy\tpeer\t" other \
	"\tboot\ncopy\tdisk\t/dev/v/a\n" more "copy\tend\t1\n"
#define LISTED  "copies\tlisted\tyes\nlink\tlo\tother\n"
#define BRIDGE  "link\tbr0\tbridge\n"
#define CURRENT RECORD("current", "h1", "") LISTED BRIDGE
#define REPLICA                                                                \
	RECORD("replica", "h0",                                                \
	    "copy\tmark\t20240101T000000Z\ncopy\ttime\t1704067200000\n")       \
	LISTED
#define POOL(host, free) host "\tpool\tthin\tv/t\t1000\t" free "\n"

static const char settings[] =
    "clusters = ( { name = \"c\"; on_host_down = \"auto\"; hosts = (\n"
    "{ name = \"h0\"; fence = ( { agent = \"fence_dummy\"; } ); },\n"
    "{ name = \"h1\"; fence = ( { agent = \"fence_dummy\"; } ); } ); } );\n"
    "storage = { backup_store = \"ssh://root@h1" CONFSTORE_FOLDER "\"; };\n"
    "backups = ( { match = \"db\"; every = \"24 h\"; exclude = \"xvdb\"; } );\n"
    "replicas = ( { match = \"db\"; to = [ \"h1\" ]; every = \"15 min\";\n"
    "max_loss = \"46 min\"; } );\n";

static struct world w;
static int64_t wall_ms;
static const char *facts[2]; /* NULL: that host is down */
static bool has_guard;

static void
note(enum notice_kind kind, const char *name, const char *text)
{
	const struct notice n = notice_now(w.model, kind, 0, name, text);

	notice_apply(w.model, &n);
}

static const struct notice_sink journal = { world_put_notice, &w };

static void
apply(uint32_t host, struct event e)
{
	e.host = host;
	e.at = e.looked = w.now;
	e.wall_ms = wall_ms;
	model_apply(w.model, &e);
}

static void
report(uint32_t host, const char *text)
{
	static const char def[] = "name='db'\nmemory=1024\nvif=['bridge=br0']"
				  "\ndisk=['/dev/v/a,raw,xvda,w']\n";
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, text, strlen(text), -1 },
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
	};
	const struct defs *d = defs_read(NULL, files, host == 0 ? 2 : 1, NULL);

	w.obs[host].t_ns++;
	w.obs[host].seq++;
	apply(host, (struct event){ .type = EVENT_OBS, .u.obs = &w.obs[host] });
	apply(host, (struct event){ .type = EVENT_DEFS, .u.defs = d });
	defs_unref(d);
}

static void
pass(int seconds)
{
	for (int i = 0; i < seconds; i++) {
		struct mono next = MONO_NEVER;

		wall_ms += 1000;
		w.now = mono_add_ms(w.now, 1000);
		for (uint32_t host = 0; host < 2; host++)
			if (facts[host] != NULL)
				report(host, facts[host]);
		model_tick(w.model, w.now, wall_ms, &next);
		if (has_guard)
			note(NOTICE_GUARD, "", "");
	}
	prospects_note_now(w.model);
}

static void
set_host(uint32_t host, const char *its_facts)
{
	facts[host] = its_facts;
	apply(host,
	    (struct event){ .type = EVENT_LINK,
		.u.link = { .state = its_facts != NULL ? LINK_LIVE : LINK_DOWN,
		    .retry = MONO_NEVER } });
	pass(20);
}

/* Only h0 reports. */
static void
begin(bool has_third)
{
	static struct obs_disk disks[] = { { .vdev = "xvda",
					       .target = "/dev/v/a" },
		{ .vdev = "xvdb", .target = "/dev/v/b" } };
	static struct obs_nic nic = { .bridge = "br0" };
	struct conf_errors errs;
	struct obs_dom *d;

	world_init(&w, 1, has_third ? 3 : 2);
	model_free(w.model);
	conf_free(&w.conf);
	conf_init(&w.conf);
	conf_errors_init(&errs);
	assert_int_equal(confread_text("test.conf", settings, strlen(settings),
			     &w.conf, &errs),
	    0);
	conf_errors_free(&errs);
	if (has_third)
		conf_add_host(&w.conf)->name = x_strdup("h2");
	w.model = model_new(&w.conf);
	notice_follow(w.model);
	d = world_dom(&w, 0, 1, 1, "db");
	d->disks = disks;
	d->nics = &nic;
	d->ndisks = d->nnics = 1;
	w.obs[0].host.boot_id = "boot";
	wall_ms = INT64_C(1704067200000);
	has_guard = true;
	facts[1] = NULL;
	set_host(0, CURRENT);
}

static int
set_up(void **state)
{
	(void)state;
	begin(false);
	set_host(1, REPLICA BRIDGE);
	note(NOTICE_BACKUP, "db", "");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static const struct vm *
db(void)
{
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "db");
}

/* A problem has an alarm, nothing else has one, and the filter agrees. */
static void
expect(enum gap_kind kind, enum gap_level level, const char *command)
{
	char text[REMEDY_TEXT];
	struct vm_verdict v;
	const struct gap *g;
	struct vmgaps raised;
	bool alarmed;

	verdict_of(&v, w.model, db());
	g = v.run.kind != GAP_NONE ? &v.run : verdict_worst(&v);
	assert_string_equal(gap_infos[g->kind].name, gap_infos[kind].name);
	assert_int_equal(g->level, level);
	assert_string_equal(remedy_command(text, &g->remedy, w.model), command);
	assert_int_equal(protection_has_gap(w.model, db()),
	    verdict_worst(&v)->kind != GAP_NONE);
	alarmed = kind != GAP_NONE && gap_infos[kind].alarm == GAP_ALARM_OTHER;
	vmgaps_of(&raised, w.model, db());
	for (size_t i = 0; i < raised.n; i++)
		alarmed |= raised.v[i].gap.level == GAP_IS_PROBLEM;
	assert_int_equal(alarmed, level == GAP_IS_PROBLEM);
}

static void
expect_forecast(bool survives, bool passing)
{
	struct prospects p;

	prospects_init(&p, &w.conf);
	prospects_look(&p, w.model, &(struct supposed){ .n = 0 }, false);
	assert_int_equal(p.clusters[0].can.verdict == SURVIVE_YES, survives);
	assert_int_equal(p.clusters[0].passing, passing);
	assert_int_equal(p.hosts[0].passing, passing);
	prospects_free(&p);
}

static void
reboot_h0(void)
{
	world_undom(&w, 0, 1);
	w.obs[0].host.boot_id = "another";
	pass(60);
}

static void
list(const char *text)
{
	inventory_read(w.model, text, strlen(text));
}

/* --- Lost protection --- */

static void
lost_memory_is_an_alarm(void **state)
{
	(void)state;
	expect(GAP_NONE, GAP_IS_CLOSED, "");
	w.obs[1].host.free_kb = 1024;
	pass(1);
	expect(GAP_NO_MEMORY, GAP_IS_PROBLEM, "plan down h0");
	expect_forecast(false, false);
}

static void
a_lost_bridge_is_an_alarm(void **state)
{
	(void)state;
	set_host(1, REPLICA);
	expect(GAP_NO_BRIDGE, GAP_IS_PROBLEM, "doctor");
}

static void
an_attached_disk_does_not_hide_behind_the_first_backup(void **state)
{
	(void)state;
	notice_apply(w.model,
	    &(struct notice){ NOTICE_BACKUP, 0, "db", "", 0 });
	expect(GAP_NO_BACKUP, GAP_IS_PASSING, "backup create db");
	w.obs[0].doms[1].ndisks = 2;
	pass(1);
	expect(GAP_ATTACHED_DISK, GAP_IS_PROBLEM, "");
}

static void
what_nobody_asked_for_is_no_alarm(void **state)
{
	(void)state;
	w.conf.replicas[0].max_loss_ms = 0;
	expect(GAP_NO_MAX_LOSS, GAP_IS_UNASKED, "protect db --max-loss auto");
	w.conf.backups[0].every_ms = 0;
	expect(GAP_NO_SCHEDULE, GAP_IS_UNASKED, "protect db --backup daily");
}

/* --- Routine work --- */

static void
a_first_replica_passes_until_a_round_fails(void **state)
{
	(void)state;
	set_host(1, LISTED BRIDGE);
	expect(GAP_NO_REPLICA, GAP_IS_PASSING, "replicate db");
	expect_forecast(false, true);
	note(NOTICE_REPLICA_TRIED, "h1/db", "no space");
	expect(GAP_ROUND_FAILED, GAP_IS_PROBLEM, "replicate db");
	expect_forecast(false, false);
}

static void
without_guard_no_replica_will_come(void **state)
{
	(void)state;
	has_guard = false;
	set_host(1, LISTED BRIDGE);
	pass(60);
	expect(GAP_NO_REPLICA, GAP_IS_PROBLEM, "replicate db");
}

static void
a_reboot_keeps_the_forecast(void **state)
{
	(void)state;
	world_undom(&w, 0, 1);
	pass(1);
	assert_int_equal(db()->state, VM_GONE);
	expect_forecast(true, false);
	expect(GAP_NONE, GAP_IS_CLOSED, "");
}

static void
maintenance_is_quiet_until_the_replica_stays_old(void **state)
{
	struct maintenance_record r = { "c", "h1", .who = "root",
		.since_ms = wall_ms };
	struct gap g;

	(void)state;
	model_maintain(w.model, &r);
	pass(1);
	expect(GAP_NO_PEER, GAP_IS_PASSING, "maintenance h1 off");
	expect_forecast(false, true);
	note(NOTICE_REPLICA_TRIED, "h1/db", "no space");
	assert_true(verdict_alarm(&g, GAP_ALARM_REPLICA, w.model, db()));
	assert_null(g.away);
	set_host(1, NULL);
	pass(3600);
	note(NOTICE_REPLICA_TRIED, "h1/db", REPLICADUTY_MISSED);
	expect(GAP_NO_PEER, GAP_IS_PASSING, "host show h1");
	r.since_ms = 0;
	model_maintain(w.model, &r);
	set_host(1, REPLICA BRIDGE);
	expect(GAP_REPLICA_TOO_OLD, GAP_IS_PASSING, "replicate db");
	pass(3600);
	expect(GAP_REPLICA_TOO_OLD, GAP_IS_PROBLEM, "replicate db");
}

/* --- Advice --- */

static void
a_backup_waits_for_its_store_and_follows_its_return(void **state)
{
	(void)state;
	notice_apply(w.model,
	    &(struct notice){ NOTICE_BACKUP, 0, "db", "", 0 });
	set_host(1, NULL);
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 0);
	note(NOTICE_BACKUP_TRIED, "db", "the connection broke");
	pass(200);
	set_host(1, REPLICA BRIDGE);
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 1);
	note(NOTICE_BACKUP_TRIED, "db", "no space");
	pass(200);
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 0);
}

/* A new process has no record from h1, and the third host is of no use. */
static void
a_replica_on_an_absent_host_is_not_called_missing(void **state)
{
	struct verdict_refuge refuge;
	struct gap g;

	(void)state;
	world_free(&w);
	begin(true);
	set_host(1, NULL);
	note(NOTICE_REPLICATED, "h1/db", "h0");
	pass(60);
	apply(2,
	    (struct event){ .type = EVENT_LINK, .u.link.state = LINK_LIVE });
	apply(2, (struct event){ .type = EVENT_OBS, .u.obs = &w.obs[2] });
	verdict_failover(&g, &refuge, w.model, db());
	assert_string_equal(gap_infos[g.kind].name, "no-peer");
	assert_ptr_equal(g.away, model_host(w.model, 1));
}

static void
a_host_is_named_only_if_the_planner_has_no_choice(void **state)
{
	struct protection p;

	(void)state;
	protection_failover(&p, w.model, db());
	assert_string_equal(p.brief, "to h1, automatic");
	world_free(&w);
	begin(true);
	set_host(1, REPLICA BRIDGE);
	apply(2,
	    (struct event){ .type = EVENT_LINK, .u.link.state = LINK_LIVE });
	report(2, REPLICA BRIDGE);
	prospects_note_now(w.model);
	protection_failover(&p, w.model, db());
	assert_string_equal(p.brief, "to another host, automatic");
}

static void
an_overdue_backup_blames_the_absent_store(void **state)
{
	struct gap g;

	(void)state;
	set_host(1, NULL);
	note(NOTICE_DOWN, "h1", NOTICE_OFF);
	wall_ms += 21 * INT64_C(86400000);
	pass(1);
	assert_true(verdict_alarm(&g, GAP_ALARM_BACKUP, w.model, db()));
	assert_ptr_equal(g.away, model_host(w.model, 1));
	assert_int_equal(g.remedy.id, REMEDY_POWER_ON);
}

static bool
is_unarmed(const void *arg, const struct alarm *x)
{
	(void)arg;
	return x->kind == ALARM_HA_UNARMED;
}

static void
a_dead_sshd_is_no_dead_guard(void **state)
{
	struct alarms *a = alarms_new(&w.conf);
	struct mono next = MONO_NEVER;
	const struct alarm *x;

	(void)state;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	w.conf.hosts[1].is_self = true;
	has_guard = false;
	set_host(1,
	    REPLICA BRIDGE "crm\tquorum\tyes\ncrm-status\tnode h0\tok online\n"
			   "crm-status\tresource " PACEMAKER_GUARD
			   "\tok Started on h0 (guard)\n");
	for (int seconds = 0; seconds < 400; seconds += 5) {
		pass(5);
		alarms_update(a, w.model, w.now, wall_ms, &next);
	}
	x = alarms_worst(a, is_unarmed, NULL);
	assert_non_null(x);
	assert_non_null(strstr(x->why,
	    "guard runs on h0, but its state does not reach h1"));
	assert_int_equal(alarm_remedy(a, x, w.model).id, REMEDY_CHECK_LOGIN);
	alarms_free(a);
}

/* Another machine has dated the round, with a clock that is years ahead. */
static void
a_replica_is_as_old_as_its_host_says(void **state)
{
	static const int64_t aheads_ms[] = { 0, -3600000, 86400000 };
	static char text[1024];
	struct replica r;

	(void)state;
	for (size_t i = 0; i < sizeof aheads_ms / sizeof *aheads_ms; i++) {
		snprintf(text, sizeof text,
		    RECORD("replica", "h0",
			"copy\tmark\t20240101T000000Z\ncopy\tclock\th0\n"
			"copy\ttime\t1804067200000\ncopy\thost-time\t%lld\n")
			LISTED BRIDGE,
		    (long long)(wall_ms + aheads_ms[i] - 60000));
		facts[1] = text;
		w.obs[1].wall_ms = wall_ms + 1000 + aheads_ms[i];
		pass(1);
		assert_true(replication_newest(&r, w.model, db()));
		assert_int_equal(replication_loss_ms(w.model, &r), 61000);
	}
	/* That machine needs no other clock than its own. */
	strcpy(w.conf.machine, "h0");
	set_host(1, REPLICA BRIDGE);
	set_host(1, text);
	assert_true(replication_newest(&r, w.model, db()));
	assert_int_equal(r.ms, 1804067200000);
}

static void
no_failover_is_advised_of_a_host_that_corosync_sees(void **state)
{
	(void)state;
	set_host(0, NULL);
	expect(GAP_STRANDED, GAP_IS_PROBLEM, "failover h0");
	w.obs[1].host.free_kb = 1024;
	pass(1);
	assert_int_equal(remedy_for_down(w.model, db()).id, REMEDY_MAKE_ROOM);
	set_host(1,
	    REPLICA BRIDGE
	    "crm\tquorum\tyes\ncrm-status\tnode h0\tok online\n");
	expect(GAP_STRANDED, GAP_IS_PROBLEM, "doctor");
	/* Unless it has no hypervisor. */
	for (enum link_trouble t = LINK_NO_REPORT; t <= LINK_NO_XEN; t++) {
		apply(0,
		    (struct event){ .type = EVENT_LINK,
			.u.link = { LINK_DOWN, "why", .retry = MONO_NEVER,
			    .trouble = t } });
		w.obs[1].host.free_kb = 8 << 20;
		pass(1);
		expect(GAP_STRANDED, GAP_IS_PROBLEM,
		    t == LINK_NO_XEN ? "failover h0" : "host show h0");
	}
}

/* Pacemaker starts no guard before it has a proof of its own. */
static void
an_old_proof_does_not_spare_the_confirmation(void **state)
{
	const struct host *peer = model_host(w.model, 0);

	(void)state;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	has_guard = false;
	set_host(0, NULL);
	note(NOTICE_DOWN, "h0", NOTICE_OFF);
	pass(300);
	assert_false(remedy_needs_confirmation(w.model, peer));
	set_host(1,
	    REPLICA BRIDGE
	    "crm\tquorum\tno\ncrm-status\tnode h0\t" PACEMAKER_UNCLEAN "\n");
	assert_true(remedy_needs_confirmation(w.model, peer));
}

static void
a_survivor_chooses_its_copy_only_with_proof(void **state)
{
	(void)state;
	set_host(1, NULL);
	reboot_h0();
	expect(GAP_DOWN, GAP_IS_PROBLEM, "host show h1");
	note(NOTICE_DOWN, "h1", NOTICE_OFF);
	expect(GAP_DOWN, GAP_IS_PROBLEM, "replica choose db --on h0 --start");
}

static void
one_confirmation_serves_only_the_host_that_was_up_last(void **state)
{
	(void)state;
	set_host(1, NULL);
	reboot_h0();
	note(NOTICE_DOWN, "h1", NOTICE_OFF);
	note(NOTICE_OUTLIVED, "h1/another", "h1");
	expect(GAP_DOWN, GAP_IS_PROBLEM, "replica choose db --on h0 --start");
	note(NOTICE_OUTLIVED, "h1/boot", "h1");
	notice_review_down(w.model, &journal);
	expect(GAP_DOWN, GAP_IS_PROBLEM, "failover h1 --confirm-down h1");
	set_host(1, REPLICA BRIDGE);
	notice_review_down(w.model, &journal);
	set_host(1, NULL);
	note(NOTICE_DOWN, "h1", NOTICE_OFF);
	expect(GAP_DOWN, GAP_IS_PROBLEM, "replica choose db --on h0 --start");
}

/* Returns how many incidents there are, and checks the first. */
static size_t
review_pool(enum incident_fate fate, enum remedy_id remedy)
{
	struct incidents all = { .n = 0 };
	size_t n;

	incident_review(&(struct incident_review){ w.model, 0, .to = journal });
	incidents_read(&all, w.model);
	if ((n = all.n) > 0) {
		assert_int_equal(all.v->kind, INCIDENT_POOL);
		assert_int_equal(all.v->vms->fate, fate);
		assert_int_equal(all.v->vms->loss, LOSS_UNKNOWN);
		assert_int_equal(incident_remedy(all.v, w.model).id, remedy);
	}
	incidents_free(&all);
	return n;
}

static void
a_failed_pool_is_one_incident(void **state)
{
	(void)state;
	assert_int_equal(review_pool(FATE_DOWN, REMEDY_NONE), 0);
	for (int i = 0; i < 2; i++) {
		set_host(0, CURRENT "health\tthin v-t\tcritical Fail\n");
		assert_int_equal(review_pool(FATE_DOWN, REMEDY_LEAVE_POOL), 1);
	}
	set_host(0, CURRENT);
	assert_int_equal(review_pool(FATE_RUNNING, REMEDY_ACKNOWLEDGE), 1);
}

static void
a_pool_of_replicas_can_fail_too(void **state)
{
	(void)state;
	list("h0\tlisted\nh1\tlisted\n" POOL("h0", "500") "\tlisted\n");
	assert_true(poolfault_is_on(w.model, 1));
	list("h0\tlisted\nh1\tlisted\n" POOL("h1", "500") "\tlisted\n");
	assert_false(poolfault_is_on(w.model, 1));
	set_host(1, REPLICA "health\tthin v-t\tcritical Fail\n");
	assert_true(poolfault_hits_copy(w.model, db(), 1));
	assert_true(poolfault_is_on(w.model, 1));
	set_host(1, REPLICA "health\tzfs z\tcritical DEGRADED; see zpool\n");
	assert_false(poolfault_is_on(w.model, 1));
	set_host(1, REPLICA "health\tzfs z\tcritical SUSPENDED; see zpool\n");
	assert_false(poolfault_hits_copy(w.model, db(), 1));
	assert_true(poolfault_is_on(w.model, 1));
}

static void
a_first_round_waits_for_the_definition(void **state)
{
	struct jobs *jobs = jobs_new(&w.conf, "test");
	const struct guard_io io = { .model = w.model, .jobs = jobs };
	struct obs_dom *d = world_dom(&w, 0, 2, 2, "big");

	(void)state;
	d->disks = &(struct obs_disk){ .vdev = "xvda", .target = "/dev/v/c" };
	d->ndisks = 1;
	x_replace(&w.conf.replicas[0].match, "big");
	conf_index(&w.conf);
	pass(30);
	assert_false(replicator_is_due(&io, 0));
	pass(120);
	assert_true(replicator_is_due(&io, 0));
	jobs_free(jobs);
}

static void
begin_step_of_move(char *name)
{
	char body[] = "vm=db\nreplica_on=h1\nmirror=/dev/v/a\n";
	struct job_step step = { .plan.req = { .op = REQ_TASK, .body = body } };
	const struct job job = { .steps = &step, .nsteps = 1 };

	step.plan.req.arg2 = name;
	jobs_notices_of(&(struct job_effect){ .record = RECORD_INTENT,
			    .job = &job },
	    w.model, &journal);
}

static void
no_round_comes_between_the_steps_of_a_move(void **state)
{
	struct jobs *jobs = jobs_new(&w.conf, "test");
	const struct guard_io io = { .model = w.model, .jobs = jobs };
	char precopy[] = "precopy", clean[] = "clean";

	(void)state;
	w.obs[1].host.boot_id = "first";
	pass(900);
	begin_step_of_move(precopy);
	assert_false(replicator_is_due(&io, 0));
	begin_step_of_move(clean);
	assert_true(replicator_is_due(&io, 0));

	begin_step_of_move(precopy); /* and its process dies */
	pass(301);
	assert_true(replicator_is_due(&io, 0));
	begin_step_of_move(precopy);
	w.obs[1].host.boot_id = "second";
	pass(1);
	assert_true(replicator_is_due(&io, 0));
	jobs_free(jobs);
}

static void
a_missing_pool_leads_to_the_replica(void **state)
{
	(void)state;
	reboot_h0();
	list("h0\tlisted\nh1\tlisted\n" POOL("h0", "500")
		POOL("h1", "500") "\tlisted\n");
	expect(GAP_DOWN, GAP_IS_PROBLEM, "replica choose db --on h1 --start");
	list("h0\tlisted\nh1\tlisted\n" POOL("h0", "500")
		POOL("h1", "500") "h0\tvolume\t/dev/v/a\t100\n\tlisted\n");
	expect(GAP_DOWN, GAP_IS_PROBLEM, "start db");
	list("h0\tlisted\nh1\tlisted\n\tlisted\n");
	expect(GAP_DOWN, GAP_IS_PROBLEM, "start db");
	list("h1\tlisted\n" POOL("h1", "500") "\tlisted\n");
	expect(GAP_DOWN, GAP_IS_PROBLEM, "start db");
	list("h0\tlisted\nh1\tlisted\n" POOL("h1", "500") "\tlisted\n");
	expect(GAP_POOL_FAILED, GAP_IS_PROBLEM,
	    "replica choose db --on h1 --start");
}

static void
a_vm_that_stays_down_gets_a_listing_and_no_backup(void **state)
{
	const struct wanted wish = wanted_now(w.model, db(), WANTED_RUNNING);

	(void)state;
	wanted_put(&wish, w.model, 0, "db", &journal);
	wall_ms += 2 * INT64_C(86400000);
	pass(1);
	list("h0\tlisted\nh1\tlisted\n\tlisted\n");
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 1);
	assert_false(poolfault_needs_listing(w.model));
	reboot_h0();
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 0);
	assert_true(poolfault_needs_listing(w.model));
	list("h0\tlisted\nh1\tlisted\n\tlisted\n");
	assert_false(poolfault_needs_listing(w.model));
	note(NOTICE_STOPPED, "db", NOTICE_BY_OPERATOR);
	assert_int_equal(backup_due_in_guard(db(), w.model).n, 1);
}

static void
a_failed_pool_is_a_problem_of_its_running_vm(void **state)
{
	(void)state;
	set_host(0, CURRENT "health\tthin v-t\tcritical Fail\n");
	expect(GAP_POOL_FAILED, GAP_IS_PROBLEM,
	    "replica choose db --on h1 --start");
}

static void
a_dead_disk_fails_a_thick_volume(void **state)
{
#define DEAD CURRENT "health\tdevice sdb\tcritical gone\ndead\t/dev/dm-1\tsdb\n"
	(void)state;
	set_host(0, DEAD "real\t/dev/v/a\t/dev/dm-10\n");
	assert_int_equal(review_pool(FATE_DOWN, REMEDY_NONE), 0);
	set_host(0, DEAD "real\t/dev/v/a\t/dev/dm-1\n");
	assert_int_equal(review_pool(FATE_DOWN, REMEDY_LEAVE_POOL), 1);
}

static void
count_fault(void *count, const struct health_fault *f)
{
	assert_non_null(strstr(f->text, "95 % full"));
	++*(int *)count;
}

static void
a_full_pool_without_a_health_row_is_a_fault(void **state)
{
	int count = 0;

	(void)state;
	list("h0\tlisted\nh0\tpool\tzfs\ttank\t1000\t50\nh0\tpool\tlvm\tv\t1000"
	     "\t0\n" POOL("h0", "1") "\tlisted\n");
	health_faults(w.model, 0, count_fault, &count);
	assert_int_equal(count, 1);
}

static enum urgency
urgency_of_pool(const char *listing)
{
	struct alarms *a = alarms_new(&w.conf);
	struct mono next = MONO_NEVER;
	const struct alarm *x;
	enum urgency u;

	w.conf.alarms.min_duration_ms = 0;
	list(listing);
	alarms_update(a, w.model, w.now, wall_ms, &next);
	assert_non_null(x = alarms_about(a, 0, MODEL_NONE));
	u = urgency_of(a, x, w.model);
	alarms_free(a);
	return u;
}

static void
a_pool_at_its_end_is_urgent(void **state)
{
#define ZFS(free) "h0\tlisted\nh0\tpool\tzfs\ttank\t1000\t" free "\n\tlisted\n"
	(void)state;
	assert_int_equal(urgency_of_pool(ZFS("90")), URGENCY_NO_HURRY);
	assert_int_equal(urgency_of_pool(ZFS("0")), URGENCY_ACT_NOW);
}

/* --- The newest copy --- */

static void
expect_advice(const char *wanted)
{
	const struct remedy r = remedy_for_down(w.model, db());
	char text[REMEDY_TEXT];

	if (strstr(remedy_text(text, &r, "xendeck ", w.model), wanted) == NULL)
		fail_msg("no \"%s\" in: %s", wanted, text);
}

/* A backup follows so long after the replica's last round. */
static void
back_up_after(int64_t minutes)
{
	wall_ms += minutes * 60000;
	pass(1);
	note(NOTICE_BACKUP, "db", "");
	pass(280);
}

enum { NINE_DAYS = 9 * 24 * 60 };

static void
no_advice_starts_a_replica_that_a_backup_has_overtaken(void **state)
{
#define FAILED_POOL CURRENT "health\tthin v-t\tcritical Fail\n"
	static const struct {
		int64_t minutes;
		const char *h0; /* its facts */
		bool has_device;
		const char *advice;
	} cases[] = {
		{ 5, NULL, true,
		    "xendeck failover h0 (The backup of db, 5 min old, is "
		    "newer than its replica, 10 min old; to use it, afterwards "
		    "run: xendeck backup restore db --stop --start)" },
		{ NINE_DAYS, NULL, true,
		    "xendeck failover h0 --without db (The backup of db, 5 min "
		    "old, is newer than its replica, 9 d old. Skip each" },
		{ 5, NULL, false, "Run xendeck failover h0 --confirm-down h0" },
		{ NINE_DAYS, NULL, false,
		    "Run xendeck failover h0 --without db --confirm-down h0" },
		{ 5, FAILED_POOL, true, "replica choose db --on h1 --start (" },
		{ NINE_DAYS, FAILED_POOL, true,
		    "xendeck kill db (The backup of db, 5 min old, is newer "
		    "than its replica, 9 d old, so afterwards run: xendeck "
		    "replica choose db --on h1, then xendeck backup restore db "
		    "--stop --start)" },
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		back_up_after(cases[i].minutes);
		set_host(0, cases[i].h0);
		if (!cases[i].has_device)
			note(NOTICE_UNFENCEABLE, "h0", "");
		expect_advice(cases[i].advice);
		tear_down(state);
		set_up(state);
	}
}

static void
a_replica_far_behind_a_backup_is_a_risk(void **state)
{
	static const struct {
		int64_t lead_minutes, dead_minutes;
		bool is_risk;
	} cases[] = {
		{ 5, 0, false },
		{ 5, NINE_DAYS, false },
		{ NINE_DAYS, 0, true },
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct plan p;
		struct task t;

		back_up_after(cases[i].lead_minutes);
		set_host(0, NULL);
		wall_ms += cases[i].dead_minutes * 60000;
		pass(1);
		plan_init(&p);
		task_init(&t, &p, &w.conf, 1);
		STEP_PUT(&t.args, .vm = "db");
		task_step(&t, TASK_SWITCH, TASKSTEP_PROMOTE, "promote");
		task_add(&p, &t, "promote");
		takeover_risk_of_replicas(&p, w.model);
		assert_int_equal(p.risks.why[RISK_STALE] != NULL,
		    cases[i].is_risk);
		plan_free(&p);
		tear_down(state);
		set_up(state);
	}
}

static void
a_forecast_counts_no_backup_that_would_die(void **state)
{
	static const struct {
		const char *store;
		bool is_named;
	} cases[] = {
		{ "ssh://root@h1" CONFSTORE_FOLDER, true },
		{ "/mnt/backups", true },
		{ "ssh://root@h0" CONFSTORE_FOLDER, false },
		{ "ssh://root@h0/var/backups", false },
	};

	(void)state;
	back_up_after(NINE_DAYS);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct fleet f = { .nvms = 0 };

		x_replace(&w.conf.backup_store, cases[i].store);
		fleet_for_failover(&f, w.model, 0);
		assert_int_equal(strstr(f.vms[0].replicas[1],
				     "backup is newer") != NULL,
		    cases[i].is_named);
		fleet_free(&f);
	}
}

static void
a_vm_comes_back_from_its_newest_usable_copy(void **state)
{
	(void)state;
	back_up_after(NINE_DAYS);
	set_host(0, NULL);
	note(NOTICE_DOWN, "h0", NOTICE_OFF);
	expect_advice("xendeck replica choose db --on h1 (The backup of db");
	note(NOTICE_BACKUP_TESTED, "db", "it did not boot");
	assert_int_equal(remedy_for_down(w.model, db()).id, REMEDY_FAILOVER);
	note(NOTICE_BACKUP_TESTED, "db", "");
	note(NOTICE_BACKUP_VERIFIED, "db", "a chunk is bad");
	assert_int_equal(remedy_for_down(w.model, db()).id, REMEDY_FAILOVER);
}

static void
an_old_replica_is_a_gap_beside_its_failing_rounds(void **state)
{
	struct vmgaps all;

	(void)state;
	note(NOTICE_REPLICA_TRIED, "h1/db", "no space");
	vmgaps_of(&all, w.model, db());
	assert_int_equal(all.n, 1);
	assert_int_equal(all.v[0].loss, VMGAP_NEW_REPLICA);
	wall_ms += 3600000;
	pass(1);
	vmgaps_of(&all, w.model, db());
	assert_int_equal(all.n, 2);
	assert_int_equal(all.v[1].loss, VMGAP_FAILOVER);
	assert_int_equal(all.v[1].alarm, GAP_ALARM_REPLICA);
	assert_in_range(wall_ms - all.v[1].good_ms, 14 * 60000, 20 * 60000);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(lost_memory_is_an_alarm),
		TEST(a_pool_at_its_end_is_urgent),
		TEST(no_advice_starts_a_replica_that_a_backup_has_overtaken),
		TEST(a_replica_far_behind_a_backup_is_a_risk),
		TEST(a_forecast_counts_no_backup_that_would_die),
		TEST(a_vm_comes_back_from_its_newest_usable_copy),
		TEST(an_old_replica_is_a_gap_beside_its_failing_rounds),
		TEST(a_lost_bridge_is_an_alarm),
		TEST(an_attached_disk_does_not_hide_behind_the_first_backup),
		TEST(what_nobody_asked_for_is_no_alarm),
		TEST(a_first_replica_passes_until_a_round_fails),
		TEST(without_guard_no_replica_will_come),
		TEST(a_reboot_keeps_the_forecast),
		TEST(maintenance_is_quiet_until_the_replica_stays_old),
		TEST(a_backup_waits_for_its_store_and_follows_its_return),
		TEST(a_replica_on_an_absent_host_is_not_called_missing),
		TEST(a_host_is_named_only_if_the_planner_has_no_choice),
		TEST(an_overdue_backup_blames_the_absent_store),
		TEST(a_dead_sshd_is_no_dead_guard),
		TEST(a_replica_is_as_old_as_its_host_says),
		TEST(no_failover_is_advised_of_a_host_that_corosync_sees),
		TEST(an_old_proof_does_not_spare_the_confirmation),
		TEST(a_survivor_chooses_its_copy_only_with_proof),
		TEST(one_confirmation_serves_only_the_host_that_was_up_last),
		TEST(a_failed_pool_is_one_incident),
		TEST(a_dead_disk_fails_a_thick_volume),
		TEST(a_pool_of_replicas_can_fail_too),
		TEST(a_first_round_waits_for_the_definition),
		TEST(no_round_comes_between_the_steps_of_a_move),
		TEST(a_missing_pool_leads_to_the_replica),
		TEST(a_vm_that_stays_down_gets_a_listing_and_no_backup),
		TEST(a_failed_pool_is_a_problem_of_its_running_vm),
		TEST(a_full_pool_without_a_health_row_is_a_fault),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
