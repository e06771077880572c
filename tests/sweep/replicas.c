/* Rounds and promotions, with the arguments that core/pools gives them. */
#include "tests/sweep/replicas.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "backends/os/spawn.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/str.h"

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
		memset(fake->hosts[i].domains, 0,
		    sizeof fake->hosts[i].domains);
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

void
replicas_set_up_disks(void)
{
	guest_create("alpha");
	guest_start("alpha");
}

void
replicas_set_up(void)
{
	replicas_set_up_disks();
	replicas_expect_round("alpha", "beta");
	fake_discard(guest_disk("alpha", 0), 2, 1);
	fake_scribble(guest_disk("alpha", 0), 8, 2);
	guest_write("alpha");
}

struct fake_file *
replicas_copy(const char *host, size_t disk)
{
	return fake_find(host,
	    guest_text("/dev/%s/replica.db..%s", host, guest_disks[disk]));
}

void
replicas_expect_round(const char *from, const char *to)
{
	int state = guest_newest_state();

	EXPECT(replicas_round(from, to, NULL), "the round fails");
	EXPECT(guest_state_of(to, "replica.db..") >= state,
	    "the round leaves the replica different");
	replicas_expect_tidy(from, to);
}

void
replicas_check_writer(const struct sweep_call *c)
{
	const char *host = c->piped != NULL ? c->piped[0] : c->host;
	const char *token, *writer;
	int lock;

	if (!str_same(c->words[0], "perl") || replicas_copy(host, 1) == NULL ||
	    sweep_struck() == SWEEP_MEDDLE)
		return;
	token = strchr(c->words[4], '=') + 1;
	writer = replicas_record(host).writer;
	EXPECT(strstr(writer, token) != NULL, "the replica's writer is '%s'",
	    writer);
	lock = files_try_lock("state/replica-cache/c/db", FILES_SHARED, NULL);
	EXPECT(lock < 0 || c->piped == NULL, "the replica is not locked");
	spawn_close_fd(&lock);
}

struct copyrecord
replicas_record(const char *host)
{
	struct copyrecord r;

	if (!fake_record(&r, host)) {
		r.vm = "db";
		uuid_parse(&r.uuid, GUEST_UUID);
	}
	return r;
}

uint64_t
replicas_fingerprint(const char *pattern)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < FAKE_HOSTS; i++)
		FOR_EACH_FAKE (f, fake->hosts[i].name)
			if (fnmatch(pattern, f->path, 0) == 0)
				sum += hash_more(fake_digest(f) + i, f->path,
				    strlen(f->path));
	return sum;
}

/* --- Boot files --- */

const char *
replicas_with_kernel(const char *host)
{
	return guest_text("%skernel = \"" REPLICAS_KERNEL "\"\n",
	    guest_definition(host));
}

bool
replicas_has_kernel(const char *host, const char *definition, const char *text)
{
	char path[FAKE_PATH] = "";
	const char *line = strstr(definition, "kernel = ");

	return line != NULL &&
	    sscanf(line, "kernel = %*c%191[^\"']", path) == 1 &&
	    str_same(fake_text(host, path), text);
}

/* PATH PART BYTES */
int
replicas_iso_begin(const struct sweep_call *c)
{
	if (fake_find(c->host, c->words[1]) != NULL)
		return fputs("1\n", c->out) < 0;
	fake_remove(fake_find(c->host, c->words[2]));
	fake_create(c->host, c->words[2], strtoll(c->words[3], NULL, 10));
	return 0;
}

int
replicas_iso_remove(const struct sweep_call *c)
{
	fake_remove(fake_find(c->host, c->words[1]));
	return 0;
}
