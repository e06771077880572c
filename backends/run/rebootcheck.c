/* The check before a plain reboot. xl builds the new domain from the old one's
 * configuration, and not from the definition (reload_domain_config in
 * tools/xl/xl_vmcontrol.c). Both of its runs are those of a job's step, so a
 * login that has sudo only for xl will do. */
#include "backends/run/rebootcheck.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/observe/xljson.h"
#include "backends/os/argvcopy.h"
#include "core/base/buf.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"

extern const char reboot_files_sh[];

enum stage { READS_CONFIG, HAS_CONFIG, CHECKS_FILES };

struct rebootcheck {
	enum stage stage;
	char id[RUN_ID_MAX + 1], files_id[RUN_ID_MAX + 1];
	uint32_t host;
	char *vm;
	struct buf config;
};

static struct rebootcheck *
find(const struct rebootchecks *all, const char *id)
{
	for (size_t i = 0; i < all->n; i++)
		if (str_same(all->v[i].id, id) ||
		    str_same(all->v[i].files_id, id))
			return &all->v[i];
	return NULL;
}

static void
drop(struct rebootchecks *all, struct rebootcheck *c)
{
	x_free(c->vm);
	buf_free(&c->config);
	*c = all->v[--all->n];
}

void
rebootchecks_free(struct rebootchecks *all)
{
	while (all->n > 0)
		drop(all, all->v);
	x_free(all->v);
}

void
rebootchecks_follow(struct rebootchecks *all, const struct request *r,
    const struct run *run, struct mono now)
{
	const uint64_t hash = hash_more(HASH_START, run->id, strlen(run->id));
	struct rebootcheck *c = find(all, run->id);

	if (r->op != REQ_PROBE || !str_begins(r->arg, "reboots "))
		return;
	if (c != NULL)
		drop(all, c);
	c = X_APPEND(all->v, all->n, all->cap);
	*c = (struct rebootcheck){ READS_CONFIG, .host = run->host,
		.vm = x_strdup(r->name != NULL ? r->name : "VM"),
		.config = BUF_INIT(RUN_OUTPUT_MAX) };
	snprintf(c->id, sizeof c->id, "%s", run->id);
	snprintf(c->files_id, sizeof c->files_id, "files-%" PRIx64 "-%" PRIx64,
	    hash, (uint64_t)now.ns);
}

static void
pass_on(const struct rebootchecks *all, const struct rebootcheck *c,
    struct run_news n)
{
	n.id = c->id;
	n.host = c->host;
	all->sink.news(all->sink.arg, &n);
}

/* Ends the check. NULL: xl would build the domain. */
static void
answer(struct rebootchecks *all, struct rebootcheck *c, const char *obstacle)
{
	if (obstacle != NULL) {
		char *text =
		    x_asprintf("%s: %s; run: xendeck reboot %s --cold\n", c->vm,
			obstacle, c->vm);

		pass_on(all, c,
		    (struct run_news){
			RUN_OUTPUT, .text = text, .n = strlen(text) });
		x_free(text);
	}
	pass_on(all, c,
	    (struct run_news){ RUN_ENDED, .status = obstacle != NULL });
	drop(all, c);
}

static struct run
files_run(const struct rebootcheck *c)
{
	return (struct run){
		.id = c->files_id, .host = c->host, .domid = REQUEST_NO_DOMID
	};
}

bool
rebootchecks_news(struct rebootchecks *all, const struct run_news *n)
{
	struct rebootcheck *c = find(all, n->id);
	const bool is_last = n->what != RUN_STARTED && n->what != RUN_OUTPUT;

	if (c == NULL)
		return false;
	if (c->stage == READS_CONFIG && n->what == RUN_OUTPUT) {
		buf_add(&c->config, n->text, n->n);
	} else if (c->stage == READS_CONFIG && n->what == RUN_ENDED &&
	    n->status == 0) {
		c->stage = HAS_CONFIG;
	} else if (c->stage == READS_CONFIG || n->what != RUN_STARTED) {
		const struct run files = files_run(c);

		pass_on(all, c, *n);
		if (is_last && c->stage == CHECKS_FILES)
			runners_forget(all->runners, &files);
		if (is_last)
			drop(all, c);
	}
	return true;
}

static int
check_files(const struct rebootchecks *all, const struct rebootcheck *c,
    const struct xljson_reboot *domain, struct mono now)
{
	char **argv = argvcopy_new((const char *const[]){
	    "sh", "-c", reboot_files_sh, "xendeck-probe", c->vm, NULL });
	struct run run = files_run(c);
	int rc;

	for (size_t i = 0; i < domain->nfiles; i++)
		argv = argvcopy_add(argv, domain->files[i]);
	run.argv = (const char *const *)argv;
	rc = runners_start(all->runners, &run, now);
	argvcopy_free(argv);
	return rc;
}

static void
judge(struct rebootchecks *all, struct rebootcheck *c, struct mono now)
{
	struct xljson_reboot domain;
	struct arena a = { NULL };

	if (xljson_read_reboot(&domain, &a, c->config.p, c->config.len) != 0)
		answer(all, c,
		    "it is unknown whether it would start again, as xl list -l "
		    "shows no configuration of its domain");
	else if (!domain.restarts)
		answer(all, c,
		    "it would stay off, as it was started with an on_reboot "
		    "that does not restart it");
	else if (domain.nfiles == 0)
		answer(all, c, NULL);
	else if (check_files(all, c, &domain, now) != 0)
		answer(all, c,
		    "it is unknown whether it would start again, as its host "
		    "could not be asked for its files");
	else
		c->stage = CHECKS_FILES;
	arena_free(&a);
}

void
rebootchecks_turn(struct rebootchecks *all, struct mono now,
    struct mono *deadline)
{
	for (size_t i = all->n; i-- > 0;)
		if (all->v[i].stage == HAS_CONFIG) {
			judge(all, &all->v[i], now);
			mono_lower(deadline, now); /* the runners' next turn */
		}
}

struct run
rebootchecks_current(const struct rebootchecks *all, const struct run *run)
{
	const struct rebootcheck *c = find(all, run->id);

	return c != NULL && c->stage == CHECKS_FILES ? files_run(c) : *run;
}
