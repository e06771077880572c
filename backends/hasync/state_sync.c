/* Keeps the journal and the settings of all hosts up to date, so that guard can
 * move. The journal goes from guard's host to the others. The settings go both
 * ways, as an operator may edit them on any host. */
#include "backends/hasync/state_sync.h"

#include <signal.h>
#include <stdio.h>

#include "backends/fence/peer_probe.h"
#include "backends/hasync/peer_link.h"
#include "backends/monitor/historypipe.h"
#include "backends/step/taskrun.h"
#include "core/base/mem.h"
#include "core/model/notice.h"

enum {
	ROUND_MS = 1000,
	RECONNECT_MS = 5000,
	LAST_ROUND_MS = 10000,
	TAKE_OVER_MS = 45000,
	AWAIT_MS = 20000
};

static int
fetch_settings(struct peer_link *p, const struct local_state *s,
    const char *expected, struct err *err)
{
	struct config_files theirs = { .n = 0 };
	int rc = peer_link_get_files(p, &theirs, err);

	if (rc == 0)
		rc = config_files_store(&theirs, &s->folder, expected, err);
	config_files_free(&theirs);
	return rc;
}

static int
reconcile(struct peer_link *p, const struct local_state *s,
    const struct config_files *ours, const char *theirs, struct err *err)
{
	switch (config_files_compare(ours->history, theirs)) {
	case CONFIG_FILES_SAME: return 0;
	case CONFIG_FILES_EQUAL:
	case CONFIG_FILES_NEWER:
		return peer_link_put_files(p, ours, theirs, err);
	case CONFIG_FILES_OLDER:
		return fetch_settings(p, s, ours->history, err);
	case CONFIG_FILES_FORKED: break;
	}
	return err_set(err, ERR_FAILED,
	    "the settings were changed both on %s and on guard's host; choose "
	    "with xendeck ha sync HOST",
	    p->tool.name);
}

static int
sync_settings(struct peer_link *p, const struct local_state *s, struct err *err)
{
	struct config_files ours = { .n = 0 };
	char *theirs = peer_link_history(p, err);
	int rc = -1;

	if (theirs != NULL && config_files_load(&ours, &s->folder, err) == 0)
		rc = reconcile(p, s, &ours, theirs, err);
	config_files_free(&ours);
	x_free(theirs);
	return rc;
}

/* --- Taking over --- */

/* *rank: of this host's journal, before and after. */
static int
catch_up(struct peer_link *p, const struct local_state *s,
    struct journal_copy *journal, int64_t *rank, struct err *err)
{
	int64_t theirs;

	p->tool.stall_ms = TAKE_OVER_MS;
	if (peer_link_rank(p, &theirs, err) != 0)
		return -1;
	if (theirs >= LOCAL_STATE_GUARD / 2)
		return err_set(err, ERR_REFUSED, "guard runs on %s already",
		    p->tool.name);
	if (peer_link_get_journal(p, journal,
		theirs > *rank ? journal_copy_catch_up : journal_copy_absorb,
		err) != 0)
		return -1;
	if (theirs > *rank)
		*rank = theirs;
	return sync_settings(p, s, err);
}

/* A failover must not wait for the dead host, so only Corosync's members are
 * asked. One that does not answer must not leave the cluster without guard. */
static int
ask_members(const struct local_state *s, const struct conf *conf,
    struct journal_copy *journal, int64_t *rank, struct err *err)
{
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < conf->nhosts; i++) {
		int member = conf->hosts[i].is_self ?
		    0 :
		    peer_probe_member(conf, i, err);
		struct peer_link p;

		if (member < 0)
			return -1;
		if (member == 0)
			continue;
		if (peer_link_open(&p, HOSTEXEC_AT(conf, i), err) != 0 ||
		    catch_up(&p, s, journal, rank, err) != 0) {
			fprintf(stderr, "xendeck: warning: %s\n", err->msg);
			rc = err->kind == ERR_REFUSED ? -1 : 0;
		}
		peer_link_close(&p);
	}
	return rc;
}

int
state_sync_take_over(const struct local_state *s, const struct conf *conf,
    struct err *err)
{
	struct journal_copy *journal = journal_copy_open(s->journal, err);
	int64_t rank = local_state_stored_rank(s);
	char key[NOTICE_KEY];
	int rc = -1;

	notice_key(key, conf,
	    &(struct notice){
		NOTICE_LOST_JOBS, conf_ha_cluster(conf), .name = "" });
	if (journal != NULL && ask_members(s, conf, journal, &rank, err) == 0 &&
	    local_state_claim(s, err) == 0 &&
	    journal_copy_abandon(journal, key, err) == 0)
		rc = local_state_set_rank(s,
		    (rank / LOCAL_STATE_TERM + 2) * LOCAL_STATE_TERM - 1, err);
	journal_copy_close(journal);
	return rc;
}

/* --- In a job --- */

/* The least rank of a copy that has all of this journal's notices. */
static int
rank_of_copy(int64_t *rank, struct err *err)
{
	struct buf tables = BUF_INIT(BUF_UNLIMITED);
	struct journal_copy *journal;
	struct local_state s;
	int64_t serial = 0;
	int rc;

	if (local_state_init(&s, err) != 0 ||
	    (journal = journal_copy_open(s.journal, err)) == NULL)
		return -1;
	rc = journal_copy_read(journal, &tables, &serial, err);
	*rank = local_state_copy_rank(local_state_stored_rank(&s) /
		LOCAL_STATE_TERM,
	    serial);
	journal_copy_close(journal);
	buf_free(&tables);
	return rc;
}

static int
await_rank(struct peer_link *p, int64_t least, struct err *err)
{
	const int64_t end_ms = tool_now_ms() + AWAIT_MS;
	int64_t rank;

	p->tool.stall_ms = AWAIT_MS;
	while (peer_link_rank(p, &rank, err) == 0) {
		if (local_state_is_copy_since(rank, least))
			return 0;
		if (tool_now_ms() >= end_ms)
			return err_set(err, ERR_FAILED,
			    "guard's state has not arrived in %d s; see "
			    "xendeck ha status",
			    AWAIT_MS / 1000);
		if (tool_sleep(ROUND_MS / 4, err) != 0)
			break;
	}
	return -1;
}

/* Waits until guard has copied this journal's notices to the host. */
int
state_sync_step_await(struct taskrun *t, struct err *err)
{
	struct peer_link p;
	int64_t least;
	int rc;

	if (rank_of_copy(&least, err) != 0)
		return -1;
	rc = peer_link_open(&p, HOSTEXEC_OF(t, t->args.host), err);
	if (rc == 0)
		rc = await_rank(&p, least, err);
	peer_link_close(&p);
	return rc == 0 ? 0 : err_prefix(err, "it may still act as before");
}

/* --- While guard runs --- */

/* Before this journal replaces the host's. That deletes no job, so the older
 * ones can wait for the next time. */
static int
meet(struct peer_link *p, struct journal_copy *journal, struct err *err)
{
	if (peer_link_get_journal(p, journal, journal_copy_absorb, err) != 0)
		return -1;
	if (peer_link_get_old_jobs(p, journal, err) == 0)
		return 0;
	fprintf(stderr, "xendeck: warning: older jobs stay on %s\n", err->msg);
	return err->kind == ERR_UNREACHABLE ? -1 : 0;
}

/* It makes one more round when guard ends. */
static int
make_rounds(struct peer_link *p, const struct local_state *s,
    struct journal_copy *journal, int fd, struct err *err)
{
	int64_t term = local_state_stored_rank(s) / LOCAL_STATE_TERM;

	for (bool more = true; more;) {
		more = historypipe_rest(fd, ROUND_MS);
		if (peer_link_put_journal(p, journal, term, err) != 0)
			return -1;
		if (sync_settings(p, s, err) == 0)
			historypipe_report(fd, "");
		else if (err->kind != ERR_UNREACHABLE)
			historypipe_report(fd, err->msg);
		else
			return -1;
	}
	return 0;
}

static int
follow(const struct historypipe_job *job, int fd, struct err *err)
{
	struct journal_copy *journal;
	struct local_state s;
	struct peer_link p;
	int rc;

	if (local_state_init(&s, err) != 0 ||
	    (journal = journal_copy_open(s.journal, err)) == NULL)
		return -1;
	s.folder.check = job->conf->check;
	rc = peer_link_open(&p,
	    (struct hostexec){ job->conf, job->place, NULL }, err);
	if (rc == 0)
		rc = meet(&p, journal, err);
	if (rc == 0)
		rc = make_rounds(&p, &s, journal, fd, err);
	peer_link_close(&p);
	journal_copy_close(journal);
	return rc;
}

static void
run(const struct historypipe_job *job, int fd)
{
	struct err err = { 0 };

	signal(SIGPIPE, SIG_IGN);
	historypipe_report(fd,
	    "copying guard's state to the other hosts; wait about a minute");
	while (follow(job, fd, &err) != 0) {
		err_prefix(&err, "cannot copy guard's state");
		historypipe_report(fd, err.msg);
		if (!historypipe_rest(fd, RECONNECT_MS))
			break;
	}
}

static void
ignore(void *arg, const struct span *s)
{
	(void)arg;
	(void)s;
}

struct backend *
state_sync_new(const struct conf *conf, uint32_t host)
{
	return historypipe_new(&(struct historypipe_job){ run, conf,
				   conf->hosts[host].name, LAST_ROUND_MS },
	    &(struct span_sink){ ignore, NULL });
}
