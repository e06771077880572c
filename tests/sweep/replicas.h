#ifndef TESTS_SWEEP_REPLICAS_H
#define TESTS_SWEEP_REPLICAS_H

#include "tests/sweep/guest.h"

/* The jobs that keep a replica of db, for the sweeps of backends/replica. */

/* Both may be NULL: further arguments, which come first and so count. */
bool
replicas_round(const char *from, const char *to, const struct stepargs *more);
bool replicas_promote(const char *host, const struct stepargs *more);
/* Begins a task about db on that host. */
void replicas_task_init(struct task *t, const char *host);

/* The state of the disks that a failover to that host would give; 0 if it
 * fails. It leaves the hosts as they were. */
int replicas_failover_state(const char *host);
/* Each host has one mark of each disk, and nothing else but disk or replica. */
void replicas_expect_tidy(const char *from, const char *to);

/* db runs on alpha; and it also has a replica on beta, which lacks some
 * changes. */
void replicas_set_up_disks(void);
void replicas_set_up(void);
struct fake_file *replicas_copy(const char *host, size_t disk); /* or NULL */
/* A round succeeds, and leaves the replica equal and both hosts tidy. */
void replicas_expect_round(const char *from, const char *to);

/* For before_call: a copy to a replica begins only under the task's claim; and,
 * but for a promotion's, under the lock of this machine. */
void replicas_check_writer(const struct sweep_call *c);

/* An empty one if the host has none. */
struct copyrecord replicas_record(const char *host);
#define SET_RECORD(host, member, value)                                        \
	do {                                                                   \
		struct copyrecord edited = replicas_record(host);              \
		edited.member = (value);                                       \
		fake_put_record(host, &edited);                                \
	} while (0)

/* A hash of the paths and contents that match, on all hosts. */
uint64_t replicas_fingerprint(const char *pattern);
/* The job fails with those words, and changes none of these. */
#define EXPECT_KEPT(pattern, job, words)                                       \
	do {                                                                   \
		uint64_t before = replicas_fingerprint(pattern);               \
		EXPECT(!(job) && sweep_said(words), "no error: %s", words);    \
		EXPECT(replicas_fingerprint(pattern) == before,                \
		    "it has changed %s", pattern);                             \
	} while (0)
/* All volumes and definitions; or also the records. */
#define EXPECT_HARMLESS(job, words) EXPECT_KEPT("/[de]*", job, words)
#define EXPECT_REFUSED(job, words)  EXPECT_KEPT("*", job, words)

/* For a VM that boots a kernel of dom0's. */
#define REPLICAS_KERNEL "/boot/vmlinuz-db"
const char *replicas_with_kernel(const char *host);
/* That of the definition has this text on that host. */
bool
replicas_has_kernel(const char *host, const char *definition, const char *text);
int replicas_iso_begin(const struct sweep_call *c);
int replicas_iso_remove(const struct sweep_call *c);
#define REPLICAS_BOOT_FAKES                                                    \
	{ "iso_begin", replicas_iso_begin },                                   \
	{                                                                      \
		"iso_remove", replicas_iso_remove                              \
	}

#endif
