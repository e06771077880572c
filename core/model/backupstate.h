#ifndef CORE_BACKUPSTATE_H
#define CORE_BACKUPSTATE_H

#include "core/config/confstore.h"
#include "core/model/notice.h"

/* How a VM's backups and their tests stand, by the journal. */

/* Verdicts of steps on a repository. */
#define BACKUPSTATE_DAMAGED "failed: the backup is damaged"
#define BACKUPSTATE_RUINED  "failed: no backup is intact"
#define BACKUPSTATE_BUSY    "busy"
#define BACKUPSTATE_YIELDED "yielded" /* guard soon repeats that backup */
#define BACKUPSTATE_LOCKED  "its backup waits for a lock"
#define BACKUPSTATE_MISSING "missing: " /* the alarm's text follows */

/* NOTICE_BACKUP, _BEGUN, _TRIED and _VERIFIED are named "STORE/VM", or "VM" for
 * the main store. Returns out. */
const char *
backupstate_name(char out[NOTICE_KEY], const char *store, const char *vm);
/* The text of NOTICE_BACKUP. The first releases left it empty. */
const char *backupstate_place(const struct conf *conf, const char *store);
const struct notice *backupstate_notice(const struct model *m,
    enum notice_kind kind, const struct vm *vm, const char *store);
/* As notice_age_ms. */
int64_t backupstate_age_ms(const struct model *m, enum notice_kind kind,
    const struct vm *vm, const char *store);
/* The same for its newest backup in any store. */
int64_t backupstate_newest_ms(const struct model *m, const struct vm *vm);

/* Its rule, or else the defaults. */
struct conf_backup backupstate_rule(const struct model *m, const struct vm *vm);
struct confstore_list
backupstate_stores(const struct model *m, const struct vm *vm);

/* A verification or a restore test has three results. Its notice has no text if
 * it was good, and this code before the cause if it found out nothing. Any
 * other text is bad, as is every failure that 0.4.0 has stored. */
#define BACKUPSTATE_UNKNOWN "unknown: "

/* Whether that check was bad. n may be NULL, here and in the next. */
bool backupstate_is_bad(const struct notice *n);
/* Why its result is unknown; NULL if it is known. */
const char *backupstate_why_unknown(const struct notice *n);
/* A notice of the VM's last restore test with a known result, if that was bad;
 * else NULL. */
const struct notice *
backupstate_bad_test(const struct model *m, const struct vm *vm);

/* Whether a verification or a restore has found damage there. A good
 * verification ends that, and so does a new backup that is read back. */
bool backupstate_is_suspect(const struct model *m, const struct vm *vm,
    const char *store);
/* The host that should have that store, and reports that it has none; or NULL.
 */
const struct host *
backupstate_lacking_host(const struct model *m, const char *store);
/* Puts that notice under the cluster and name of n. An empty text withdraws it.
 */
void backupstate_put_finding(struct notice n, enum notice_kind kind,
    const char *text, const struct model *m, const struct notice_sink *to);
/* The same for damage, which also counts as a failed verification. */
void backupstate_put_damage(struct notice n, const char *text,
    const struct model *m, const struct notice_sink *to);
/* The same if the inventory shows damage. It needs no host's answer. */
void
backupstate_review_damage(const struct model *m, const struct notice_sink *to);
/* Takes back the backups that the inventory shows to be gone or damaged. The
 * model's notices must be older than that listing. */
void backupstate_review(const struct model *m, const struct notice_sink *to);
/* Withdraws the failed backups and tests of the VMs whose schedule ends with
 * those settings, as no retry will. Damage and the test's verdict stay. */
void backupstate_review_rules(const struct model *m, const struct conf *after,
    const struct notice_sink *to);

/* A host that a backup to that store needs, and that is not live; or NULL. */
const struct host *backupstate_absent_host(const struct model *m,
    const struct vm *vm, const char *store);

/* A test's verdict is stored as "CODE: sentence". An unknown code is a failure.
 */
enum backupstate_result {
	BACKUPSTATE_PASSED,
	BACKUPSTATE_STARTED, /* there was nothing to ask the copy */
	BACKUPSTATE_FAILED,
	BACKUPSTATE_RESULTS,
};

extern const char *const backupstate_results[BACKUPSTATE_RESULTS];
enum backupstate_result backupstate_test_result(const char *verdict);

#endif
