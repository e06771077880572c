#ifndef TESTS_SWEEP_BACKUPS_H
#define TESTS_SWEEP_BACKUPS_H

#include "tests/sweep/fake_borg.h"
#include "tests/sweep/guest.h"

/* The backups of db, for the sweeps of the backup steps. They have its disk
 * root as xvda, whose first and last segments have data. */

#define BACKUPS_CACHE  "state/backup-cache/c/db"
#define BACKUPS_KERNEL "/boot/db-kernel"
#define BACKUPS_REMOTE                                                         \
	"storage = { backup_store = \"ssh://vault/store\"; backup_encrypt = "  \
	"\"no\"; };"
#define BACKUPS_KEEP(last)                                                     \
	"--keep-last=" #last " --keep-daily=0 --keep-weekly=0 "                \
	"--keep-monthly=0 --keep-hourly=0"
/* A line of borg's log. */
#define BACKUPS_LOG(level, id, message)                                        \
	"{\"levelname\": \"" level "\", \"msgid\": \"" id                      \
	"\", \"message\": \"" message "\"}\n"

enum { BACKUPS_SEGMENT = 16 /* chunks */, BACKUPS_LAST_CHUNK = 48 };

enum backups_way {
	BACKUPS_CHANGES, /* of a snapshot, since the last one */
	BACKUPS_STREAM,  /* the whole disk of a stopped VM */
};

/* For the scenario's `fakes`. */
extern const struct sweep_fake backups_fakes[];

/* Begins each set_up: db is on alpha, and has no backup. */
void backups_set_up(void);
/* Begins a test without faults, with that many backups. settings may be NULL.
 */
void backups_start(const char *settings, int backups);
struct fake_file *backups_disk(void);

/* From now on, a call of backups_fakes whose words match the pattern prints
 * those texts and ends so. The latest answer counts. */
void backups_answer(const char *pattern, int status, const char *out,
    const char *errors);
void backups_forget_answers(void);
/* How many calls of backups_fakes have matched since backups_watch. */
void backups_watch(const char *pattern);
unsigned backups_seen(void);

/* Runs a backup job. `more` may be NULL: further arguments, which count. */
bool backups_make(enum backups_way way, const struct stepargs *more);
/* A day later, the end of the disk changes, and it gets a backup, which must
 * succeed. */
void backups_add(void);
/* One step about db, as in BACKUPS_STEP(VERIFY, .backup.refilled = true). */
#define BACKUPS_STEP(id, ...)                                                  \
	backups_step(TASKSTEP_##id,                                            \
	    &(struct stepargs){ .cluster = "c", __VA_ARGS__ })
#define BACKUPS_VERIFY()  BACKUPS_STEP(VERIFY, .vm = "db")
#define BACKUPS_MISSING() BACKUPS_STEP(MISSING, .vm = "db")
bool backups_step(enum taskstep_id id, const struct stepargs *args);
/* Expects that the job has failed, and said that. */
#define BACKUPS_REFUSED(done, text)                                            \
	do {                                                                   \
		EXPECT(!(done), "line %d: it succeeds", __LINE__);             \
		BACKUPS_SAID(text);                                            \
	} while (0)
#define BACKUPS_DONE(done, text)                                               \
	do {                                                                   \
		EXPECT(done, "line %d: it fails", __LINE__);                   \
		BACKUPS_SAID(text);                                            \
	} while (0)
#define BACKUPS_SAID(text)                                                     \
	EXPECT(sweep_said(text), "line %d: it lacks \"%s\"", __LINE__, text)

struct stored_repository *backups_repository(void); /* or NULL */
/* Backups have numbers from 0, in the order in which they were made. */
int backups_made(void);
const char *backups_id(int number);
const char *backups_sum(int number);
struct stored_archive *backups_archive(int number, const char *part);
/* Whether it is in the store, with the data that the disk then had. */
bool backups_is_whole(int number);
/* Whether it is marked as damaged on this machine. */
bool backups_is_marked(int number);
/* Expects that nothing is marked, and that the last job gave no bad verdict. */
void backups_expect_no_blame(void);

bool backups_has_file(const char *path);
void backups_write_file(const char *path, const char *text);

#endif
