/* Rounds and promotions, with the arguments that core/pools gives them. */
#include "tests/sweep/replicas.h"

#include <string.h>

enum { ROOM_KB = 1 << 20 };

void
replicas_task_init(struct task *t, const char *host)
{
	sweep_task_init(t, host);
	STEP_PUT(&t->args, .cluster = "c", .vm = "db", .copy.uuid = GUEST_UUID,
	    .copy.boot_id = "boot");
}

static struct buf *
add_step(struct task *t, enum taskstep_id id, const struct stepargs *more)
{
	struct buf *args = &task_step(t, TASK_MOVE, id, "the step")->args;

	if (more != NULL)
		stepcodec_write(args, more);
	return args;
}

bool
replicas_round(const char *from, const char *to, const struct stepargs *more)
{
	struct buf record = BUF_INIT(TASK_MAX), *args;
	struct task t;

	replicas_task_init(&t, from);
	args = add_step(&t, TASKSTEP_REPLICATE, more);
	for (size_t i = 0;
	     (more == NULL || more->replica.disks.n == 0) && i < GUEST_DISKS;
	     i++)
		STEP_PUT(args,
		    .replica.disks = ONE_ITEM(replicated_disk,
			guest_path(from, i), guest_path(to, i), "pool", ROOM_KB,
			.volume = guest_text("%s\tid", guest_path(from, i))));
	buf_printf(&record, "%s\n", from);
	STEP_PUT(&record, .move.def_text = guest_definition(to),
	    .move.def_path = GUEST_DEFINITION);
	STEP_PUT(args, .source = from, .target = to,
	    .replica.record = record.p);
	STEP_PUT(&t.args, .replica.host = to);
	buf_free(&record);
	if (guest_host() != NULL) {
		STEP_PUT(&t.args, .domid = GUEST_DOMID, .snap.pause = true);
		task_recovery(&t, TASK_THEN_RESUME);
		task_recovery(&t, TASK_THEN_CLEAN);
	}
	return sweep_task(&t);
}

bool
replicas_promote(const char *host, const struct stepargs *more)
{
	struct task t;

	replicas_task_init(&t, host);
	STEP_PUT(add_step(&t, TASKSTEP_PROMOTE, more), .source = host,
	    .target = host,
	    .replica.outdates = strcmp(host, "alpha") == 0 ? "beta" : "alpha");
	return sweep_task(&t);
}

int
replicas_failover_state(const char *host)
{
	static struct fake_world was;
	int state;

	was = *fake;
	for (size_t i = 0; i < FAKE_HOSTS; i++)
		fake->hosts[i].domains[0].paused = true;
	state = replicas_promote(host, NULL) ? guest_state_of(host, "") : 0;
	*fake = was;
	return state;
}

void
replicas_expect_tidy(const char *from, const char *to)
{
	for (const char *const *host = (const char *[]){ from, to, NULL };
	     *host != NULL; host++)
		EXPECT(fake_count(*host, "/dev/*/xdrep.*") == GUEST_DISKS &&
			fake_count(*host, "/dev/*") == 2 * GUEST_DISKS,
		    "%s has %zu volumes", *host, fake_count(*host, "/dev/*"));
}
