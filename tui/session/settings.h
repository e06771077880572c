#ifndef TUI_SETTINGS_H
#define TUI_SETTINGS_H

#include "core/jobs/jobs.h"
#include "core/model/notice.h"
#include "tui/session/order.h"
#include "tui/session/session.h"

/* Changes to the configuration: how they are planned, saved and taken over. */

/* Adds the steps that test new fence devices and save the
 * changes of core/config/confedit.h. `host` is one of their cluster, or
 * MODEL_NONE. There are no steps if nothing changes, or if the file cannot be
 * written: the result is then incomplete, and has the lines to paste. */
int settings_plan(struct verb_result *out, const char *changes, uint32_t host,
    const struct model *m, struct err *err);
/* The same for a plan that changes Corosync's nodes to match. */
int settings_plan_nodes(struct verb_result *out, const char *changes,
    uint32_t host, const struct model *m, struct err *err);
/* A step needs a host, and must not belong to a read-only cluster. */
uint32_t settings_any_host(const struct conf *conf);
/* A new file beside the configuration; to be freed. */
char *settings_password_file(const struct conf *conf, const char *purpose,
    uint64_t seed);
/* Gives the plan a password, and returns the file that will hold it. */
const char *settings_plan_password(struct plan *p, const char *purpose,
    const char *password, const struct conf *conf);

/* Replaces *out, which may be *saved, by what the files would say with the
 * changes. Those can still be planned and saved for it. */
int settings_draft(struct conf *out, const struct conf *saved,
    const char *changes, struct err *err);

/* For the jobs: before a plan begins, as its REQ_CONFIGURE, and at its end. */
int
settings_begin(const struct plan *p, const struct conf *conf, struct err *err);
int settings_save(struct buf *words, const struct job_effect *e,
    struct jobs *jobs, struct session *s, const struct notice_sink *to);
void settings_end(const struct job *job, const struct conf *conf);

/* The configuration's file without symbolic links, or ""; to be freed. */
char *settings_file(const struct conf *conf);

enum settings_news {
	SETTINGS_SAME,
	SETTINGS_TAKEN,
	SETTINGS_RESTART, /* only a new session can use them */
	SETTINGS_INVALID, /* why has the first error */
};

/* Looks at the files every few seconds, and reports each change once.
 * with_fences: new fence devices need no new session. */
enum settings_news
settings_follow(struct session *s, bool with_fences, struct err *why);
/* After SETTINGS_RESTART: whether a host was added or removed. */
bool settings_have_other_hosts(const struct session *s);

/* The input for a process that goes on with these settings, and how it reads
 * them: as memfile_new and memfile_take. */
int settings_hand_over(const struct conf *conf);
int settings_receive(struct buf *input);

#endif
