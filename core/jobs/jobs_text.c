/* Outcomes in words, each one sentence that names the VM and the host and, when
 * all is not well, says why and what to do. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/jobs/job_tell.h"
#include "core/jobs/jobs_priv.h"
#include "core/actions/migrate.h"
#include "core/commands/taskstep.h"
#include "core/xen/xlwords.h"

static const struct row {
	const char *done;   /* after the VM's name; % is the host, @ the target */
	const char *advice; /* when nobody can tell; % is the VM's name */
} rows[REQ_OPS] = {
	[REQ_START] = { "runs on %",
	    "check whether it runs before it is started anywhere else" },
	[REQ_RESTORE] = { "runs on %, restored",
	    "check whether it runs before it is started anywhere else" },
	[REQ_SHUTDOWN] = { "has stopped on %",
	    "it may still stop; wait for it, or kill it" },
	[REQ_REBOOT] = { "has been rebooted on %",
	    "it may still reboot; wait for it, or kill and start it" },
	[REQ_DESTROY] = { "is gone from %",
	    "check whether its domain is gone before it is started anywhere" },
	[REQ_PAUSE] = { "is paused on %", NULL },
	[REQ_RELEASE] = { "runs on %",
	    "check whether it runs before it is started anywhere else" },
	[REQ_RESUME] = { "is unpaused on %", NULL },
	[REQ_UNPAUSE] = { "is no longer paused on %", NULL },
	[REQ_SAVE] = { "is saved and gone from %",
	    "check that the file is complete before you restore it" },
	[REQ_MIGRATE] = { "runs on @ now",
	    "check both hosts, and before any other action run: xendeck repair "
	    "%" },
};

static void add(char *out, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

static void
add(char *out, const char *fmt, ...)
{
	size_t n = strlen(out);
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(out + n, JOBS_TEXT - n, fmt, ap);
	va_end(ap);
}

static void
add_done(char *out, const struct jobs_at *a, const char *what)
{
	const struct request *r = &a->s->plan.req;

	add(out, "%s ", r->name != NULL ? r->name : "it");
	for (; *what != '\0'; what++)
		if (*what == '%' || *what == '@')
			add(out, "%s", jobs_host_name(a->j,
			    *what == '%' ? r->host : r->to));
		else
			add(out, "%c", *what);
}

/* "set the memory of web1 to 512M on alpha" */
static void
add_what(char *out, const struct jobs_at *a)
{
	const struct request *r = &a->s->plan.req;
	const char *host = jobs_host_name(a->j, r->host);
	char what[256];

	if (r->op == REQ_MIGRATE) {
		add(out, "migrate %s from %s to %s",
		    r->name != NULL ? r->name : "?", host,
		    jobs_host_name(a->j, r->to));
		return;
	}
	request_text(what, sizeof what, r);
	if (taskstep_of(r)->id == TASKSTEP_NOTIFY_HERE)
		add(out, "%s", what); /* its host has no part in it */
	else
		add(out, "%s on %s", what, host);
}

/* What ssh between two hosts complained about. */
static bool
explain_ssh(char *out, size_t size, const struct jobs_at *a)
{
	static const char ssh[] = "ssh ";
	const struct request *r = &a->s->plan.req;
	char address[256];

	if (r->arg == NULL || (r->op != REQ_MIGRATE && (r->op != REQ_PROBE ||
	    strncmp(r->arg, ssh, strlen(ssh)) != 0)))
		return false;
	snprintf(address, sizeof address, "%s", r->op == REQ_MIGRATE ? r->arg :
	    r->arg + strlen(ssh));
	address[strcspn(address, "\n")] = '\0';
	return migrate_explain(out, size, a->s->words,
	    jobs_host_name(a->j, r->host), address);
}

/* ": there is no bridge xenbr0 ..." */
static void
add_words(char *out, const struct jobs_at *a)
{
	char why[JOBS_TEXT];

	if (a->s->words != NULL && request_is_local(&a->s->plan.req)) {
		const char *last = a->s->words, *end;

		while ((end = strchr(last, '\n')) != NULL && end[1] != '\0')
			last = end + 1;
		last += strspn(last, " ");
		add(out, ": %.*s", (int)strcspn(last, "\n"), last);
	} else if (a->s->words != NULL && explain_ssh(why, sizeof why, a)) {
		if (why[0] != '\0' && why[strlen(why) - 1] == '.')
			why[strlen(why) - 1] = '\0';
		add(out, ": %s", why);
	} else if (a->s->words != NULL &&
	    xlwords_explain(why, sizeof why, a->s->words))
		add(out, ": %s", why);
	else if (a->s->status >= 128)
		add(out, ": the command was killed by signal %d",
		    a->s->status - 128);
	else if (a->s->status > 0)
		add(out, ": the command exited with %d", a->s->status);
}

static void
add_advice(char *out, const struct jobs_at *a, const char *advice)
{
	const char *name = a->s->plan.req.name;
	const char *hole = strchr(advice, '%');

	if (hole == NULL)
		add(out, "; %s", advice);
	else
		add(out, "; %.*s%s%s", (int)(hole - advice), advice,
		    name != NULL ? name : "NAME", hole + 1);
}

/* That it was made, and why it is gone. */
static void
add_undone(char *out, const struct jobs_at *a)
{
	const char *name = a->s->plan.req.name;

	add(out, "%s does not run on %s: %s; the domain created there never "
	    "ran and was removed", name != NULL ? name : "it",
	    jobs_host_name(a->j, a->s->plan.req.host), a->r->why != NULL ?
	    a->r->why : "another host had it, or could not be checked");
}

/* The runner has taken the progress lines out. */
static bool
has_last_word(const struct job_step *s)
{
	return s->words != NULL && s->words[0] != '\0';
}

void
jobs_text_done(char *out, const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	const char *done = rows[r->op].done;
	size_t later;

	out[0] = '\0';
	if (jobs_undoes(a)) {
		add_undone(out, a);
		return;
	}
	if (jobs_text_ready(out, a))
		return;
	if (step_killed(a->s)) {
		add_done(out, a, "did not shut down in time, and was killed on %");
		return;
	}
	if (r->op == REQ_PROBE) {
		add(out, "the preflight checks passed on %s",
		    jobs_host_name(a->j, r->host));
		return;
	}
	if (r->op == REQ_TASK && !has_last_word(a->s)) {
		add(out, "%s: %s" JOB_NO_NEWS, jobs_host_name(a->j, r->host),
		    r->arg != NULL ? r->arg : "step");
		return;
	}
	if (r->op == REQ_SILENCE || r->op == REQ_UNSILENCE) {
		add(out, "%s is %s", r->arg != NULL ? r->arg : "it",
		    r->op == REQ_SILENCE ? "silenced" : "no longer silenced");
		return;
	}
	if (request_is_local(r) && r->op != REQ_MIGRATE) {
		add(out, "%s", r->op == REQ_HOLD ? "HA is on hold" :
		    r->op == REQ_UNHOLD ? "HA is resumed" :
		    r->op == REQ_CONFIGURE ? "the settings are saved" :
		    r->op == REQ_STOP_NOTE ? "it stays stopped" :
		    r->op == REQ_DEF_NOTE ? "the change is in the journal" :
		    jobs_host_name(a->j, r->host));
		add_words(out, a);
		return;
	}
	if ((r->op == REQ_START || r->op == REQ_RESTORE) &&
	    (r->flags & REQUEST_PAUSED) != 0)
		done = r->op == REQ_START ? "is on %, paused" :
		    "is restored on %, paused";
	if (r->op == REQ_SAVE && (r->flags & REQUEST_LEAVE) != 0)
		done = NULL;
	/* It is let run by a step of its own. */
	if (r->op == REQ_MIGRATE && (r->flags & REQUEST_PAUSED) != 0)
		done = jobs_was_needed_by(a, &later) &&
		    a->n->job->steps[later].run_id[0] != '\0' ? "has left %" :
		    "has arrived on @, paused";
	if (done != NULL) {
		add_done(out, a, done);
	} else {
		add_what(out, a);
		add(out, JOB_NO_NEWS);
	}
	if ((r->op == REQ_PACEMAKER || (r->flags & REQUEST_PACEMAKER) != 0 ||
	    request_runs_task(r)) &&
	    a->s->status == 0 && a->r->said.words[0] != '\0')
		add_words(out, a);
	if (r->op == REQ_RESUME && host_xen_release(model_host(m, r->host)) < 420)
		add(out, "; before Xen 4.20 its next reboot leaves it down");
	if (r->op == REQ_SHUTDOWN && jobs_sight_left(m, r))
		add(out, "; if its stopped domain is left there, kill it to "
		    "remove it");
	if (a->r->gone) {
		add(out, ", though the host has rebooted");
	} else if (!a->r->ended) {
		add(out, ", though the command's exit status was not received");
	} else if (a->s->status != 0) {
		add(out, ", though the command failed");
		add_words(out, a);
	}
}

void
jobs_text_failed(char *out, const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	char *estimate; /* of the time, from the preview */
	char why[CRASH_CAUSE];

	out[0] = '\0';
	if (jobs_text_ready(out, a))
		return;
	if (r->op == REQ_PROBE && !a->r->cancelled) {
		add(out, "the preflight checks failed on %s",
		    jobs_host_name(a->j, r->host));
	} else {
		add(out, "%s", a->r->cancelled ? JOB_GAVE_UP : JOB_COULD_NOT);
		add_what(out, a);
		if (r->op == REQ_TASK && (estimate = strstr(out, ", about ")) != NULL)
			*estimate = '\0';
	}
	if (a->r->never)
		add(out, ": it never started");
	else if (a->r->gone)
		add(out, ": the host has rebooted, and the change is not in "
		    "effect");
	else if (r->op == REQ_REBOOT && jobs_reboot_failed(why, m, r))
		add(out, ": %s. It is down", why);
	else if (!a->r->cancelled || a->s->status < 128) /* else: as was wanted */
		add_words(out, a);
	/* libxl keeps a device whose hotplug script has failed. */
	if ((r->op == REQ_NIC_ATTACH || r->op == REQ_DISK_ATTACH) &&
	    strstr(a->r->said.words, "/scripts/") != NULL)
		add(out, ". If xendeck show lists that device, remove it with "
		    "xendeck %s-detach, or the next reboot fails",
		    r->op == REQ_NIC_ATTACH ? "nic" : "disk");
	/* That nothing is left elsewhere has been seen. */
	if (r->op == REQ_MIGRATE && a->r->ended)
		add(out, "; it is on %s as before",
		    jobs_host_name(a->j, r->host));
}

void
jobs_text_unknown(char *out, const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	char sight[256];

	out[0] = '\0';
	add(out, "result unknown: ");
	add_what(out, a);
	if (a->r->open)
		add(out, a->s->state == STEP_UNHEARD ?
		    ": its host has been unreachable for too long" :
		    ": the command does not exit");
	else if (a->r->gone)
		add(out, ": the host has rebooted");
	else if (a->s->status == 0)
		add(out, ": the command succeeded");
	else
		add_words(out, a);
	if (jobs_sees(r->op)) {
		jobs_sight_text(sight, sizeof sight, m, r);
		add(out, "; %s", sight);
	}
	if (rows[r->op].advice != NULL)
		add_advice(out, a, rows[r->op].advice);
}
