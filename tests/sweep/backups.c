/* Backup jobs, with the arguments that core/storage gives them, and what each
 * backup must hold. */
#define _GNU_SOURCE
#include "tests/sweep/backups.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/cksum.h"

enum { BACKUPS_MAX = 16, ANSWERS = 32, DAY_MS = 86400000 };

static struct {
	int n;
	struct made {
		char id[FAKE_NAME], sum[CKSUM_TEXT];
		uint64_t digest;
	} made[BACKUPS_MAX];
	size_t nanswers;
	struct answer {
		const char *pattern, *out, *errors;
		int status;
	} answers[ANSWERS];
	const char *watched;
	unsigned seen;
} * world;

/* --- Fakes --- */

static int
run(const struct sweep_call *c)
{
	char line[4096] = "";

	for (const char *const *w = c->words; *w != NULL; w++)
		snprintf(line + strlen(line), sizeof line - strlen(line),
		    "%.300s ", *w);
	world->seen += fnmatch(world->watched, line, 0) == 0;
	for (const struct answer *a = world->answers + world->nanswers;
	     a-- > world->answers;)
		if (fnmatch(a->pattern, line, 0) == 0) {
			if (strcmp(c->words[0], "read_into_borg") == 0)
				fgetc(c->in); /* the passphrase has come */
			fputs(a->out, c->out);
			fputs(a->errors, c->err);
			return a->status;
		}
	if (strcmp(c->words[0], "borg") == 0)
		return fake_borg(c);
	if (strcmp(c->words[0], "read_into_borg") == 0)
		return fake_borg_on_host(c);
	return fake_run(c);
}

const struct sweep_fake backups_fakes[] = {
	{ "borg", run },
	{ "borg_version", run },
	{ "cat", run },
	{ "cow", run },
	{ "changes", run },
	{ "destroy", run },
	{ "env", run },
	{ "folder_space", run },
	{ "grain", run },
	{ "iso_begin", run },
	{ "read_into_borg", run },
	{ "runs_borg", run },
	{ "size_of", run },
	{ "ssh", run },
	{ "sum", run },
	{ "test_address", run },
	{ "test_boot", run },
	{ "test_close", run },
	{ "test_console", run },
	{ "test_dhcp", run },
	{ "test_remove", run },
	{ "test_run", run },
	{ "test_state", run },
	{ "volume_space", run },
	{ NULL, NULL },
};

void
backups_answer(const char *pattern, int status, const char *out,
    const char *errors)
{
	if (world->nanswers == ANSWERS)
		abort();
	world->answers[world->nanswers++] =
	    (struct answer){ pattern, out, errors, status };
}

void
backups_forget_answers(void)
{
	world->nanswers = 0;
	backups_answer("borg_version *", 0, "", "");
	backups_answer("ssh *", 0, "", ""); /* it allows only borg */
}

void
backups_watch(const char *pattern)
{
	world->watched = pattern;
	world->seen = 0;
}

unsigned
backups_seen(void)
{
	return world->seen;
}

/* --- Jobs --- */

struct fake_file *
backups_disk(void)
{
	return guest_disk("alpha", 0);
}

void
backups_set_up(void)
{
	world = sweep_shared(sizeof *world);
	backups_watch("");
	backups_forget_answers();
	fake_borg_init();
	setenv("BORG_BASE_DIR", sweep_top(), 1);
	setenv("XENDECK_STORE_PERCENT", "101", 1);
	setenv("TZ", "UTC", 1);
	unsetenv("BORG_RSH");
	guest_create("alpha");
	backups_disk()->bytes = (int64_t)(BACKUPS_LAST_CHUNK + 2) * FAKE_CHUNK;
	fake_discard(backups_disk(), 1, 3);
	fake_scribble(backups_disk(), BACKUPS_LAST_CHUNK, 1);
}

void
backups_start(const char *settings, int backups)
{
	static struct sweep s = { .fakes = backups_fakes,
		.set_up = backups_set_up };

	s.settings = settings;
	sweep_start(&s);
	while (backups-- > 0)
		backups_add();
}

static void
sum_up(char sum[CKSUM_TEXT], const struct fake_file *f)
{
	static char block[FAKE_CHUNK];
	struct cksum_state state = { 0 };

	for (int64_t at = 0; at < f->bytes; at += FAKE_CHUNK) {
		fake_read(f, at, block, sizeof block);
		cksum_add(&state, block, sizeof block);
	}
	cksum_format(sum, &state);
}

/* A manifest is the promise that its backup has the disk as it is now. */
static void
note_new_backup(void)
{
	const struct stored_repository *r = backups_repository();
	const struct stored_archive *a =
	    r != NULL && r->n > 0 ? &r->archives[r->n - 1] : NULL;
	struct made *m = &world->made[world->n];

	while (a != NULL && strstr(a->name, ".manifest") == NULL)
		a = a > r->archives ? a - 1 : NULL;
	for (int i = 0; a != NULL && i < world->n; i++)
		if (a == backups_archive(i, "manifest"))
			a = NULL;
	if (a == NULL)
		return;
	snprintf(m->id, sizeof m->id, "%.16s", a->name);
	sum_up(m->sum, backups_disk());
	m->digest = fake_digest(backups_disk());
	EXPECT(backups_is_whole(world->n++),
	    "the backup differs from the disk");
	EXPECT(strstr(stored_text(a), m->sum) != NULL,
	    "the manifest has a wrong checksum");
}

static void
put_changes(struct task *t, struct buf *store)
{
	const char *disk = guest_path("alpha", 0);
	const char *snapshot =
	    guest_text("/dev/alpha/xdtmp.%08x..root", t->token);
	const char *base = guest_text("/dev/alpha/xdbase.%08x..root", t->token);

	STEP_PUT(store, .path = snapshot, .backup.base = base,
	    .backup.unmarked = true);
	STEP_PUT(&t->args,
	    .backup.tracked = ONE_ITEM(tracked_disk, "xvda", disk, snapshot,
		fake_host("alpha")->fill < 90 ? base : ""));
	STEP_PUT(task_recovery(t, TASK_THEN_CLEAN),
	    .recovery.scratch = ONE_TEXT(snapshot));
}

bool
backups_make(enum backups_way way, const struct stepargs *more)
{
	const char *disk = guest_path("alpha", 0);
	struct buf *store;
	struct task t;
	bool done;

	sweep_task_init(&t, "alpha");
	if (more != NULL)
		stepcodec_write(&t.args, more);
	STEP_PUT(&t.args, .cluster = "c", .vm = "db", .disks = ONE_TEXT("xvda"),
	    .snap.idle = ONE_TEXT(disk));
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_OPEN, "open")->args,
	    .backup.def_host = "alpha", .backup.def = GUEST_DEFINITION);
	store = &task_step(&t, TASK_SWITCH, TASKSTEP_STORE, "store")->args;
	STEP_PUT(store, .format = "raw", .backup.origin = disk,
	    .backup.vdev = "xvda");
	if (way == BACKUPS_CHANGES)
		put_changes(&t, store);
	else
		STEP_PUT(store, .path = disk);
	STEP_PUT(&task_step(&t, TASK_FINISH, TASKSTEP_COMMIT, "commit")->args,
	    .backup.consistency = "stopped");
	task_recovery(&t, TASK_THEN_CLEAN);
	done = sweep_task(&t);
	note_new_backup();
	return done;
}

void
backups_add(void)
{
	int before = world->n;

	sweep_pass(DAY_MS);
	fake_scribble(backups_disk(),
	    (int)(backups_disk()->bytes / FAKE_CHUNK) - 1, 1);
	EXPECT(backups_make(BACKUPS_CHANGES, NULL) && world->n == before + 1,
	    "the next backup fails");
}

bool
backups_step(enum taskstep_id id, const struct stepargs *args)
{
	struct task t;
	struct buf *own;

	sweep_task_init(&t, "alpha");
	own = &task_step(&t, TASK_MOVE, id, "the step")->args;
	stepcodec_write(own, args);
	STEP_PUT(own, .vm = "db");
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

/* --- The store --- */

struct stored_repository *
backups_repository(void)
{
	return stored_repository("*/c/db");
}

int
backups_made(void)
{
	return world->n;
}

const char *
backups_id(int number)
{
	return world->made[number].id;
}

const char *
backups_sum(int number)
{
	return world->made[number].sum;
}

struct stored_archive *
backups_archive(int number, const char *part)
{
	return stored_archive(backups_repository(),
	    guest_text("%s.%s", backups_id(number), part));
}

bool
backups_is_whole(int number)
{
	const struct stored_archive *disk = backups_archive(number, "xvda");

	return backups_archive(number, "manifest") != NULL && disk != NULL &&
	    fake_digest(&disk->data) == world->made[number].digest;
}

static bool
has_failed(int number, const char *check)
{
	FILE *f =
	    fopen(guest_text(BACKUPS_CACHE "/%s.%s", backups_id(number), check),
		"re");
	bool failed = f != NULL && fgetc(f) == 'F';

	if (f != NULL)
		fclose(f);
	return failed;
}

bool
backups_is_marked(int number)
{
	return has_failed(number, "verified") || has_failed(number, "tested");
}

void
backups_expect_no_blame(void)
{
	for (int i = 0; i < world->n; i++)
		EXPECT(!backups_is_marked(i), "a good backup is marked");
	EXPECT(!backups_has_file(BACKUPS_CACHE "/damaged"),
	    "a good repository is marked");
	EXPECT(!sweep_said("xendeck-verdict: failed"), "the verdict is bad");
}

bool
backups_has_file(const char *path)
{
	return access(path, F_OK) == 0;
}

void
backups_write_file(const char *path, const char *text)
{
	assert_int_equal(files_write(path, text, strlen(text), NULL), 0);
}
