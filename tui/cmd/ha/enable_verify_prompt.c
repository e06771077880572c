/* The end of ha enable: the test of the unverified fence devices. It runs
 * ordinary commands, on guard's host, and each asks its own question. */
#include "tui/cmd/ha/enable_verify_prompt.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/base/quote.h"
#include "core/ha/mains.h"
#include "tui/call/parse.h"
#include "tui/cli/forward.h"
#include "tui/cli/nouns.h"
#include "tui/session/hahosts.h"
#include "tui/session/hanode.h"

struct verifying {
	const struct verb_ctx *ctx;
	struct conf conf;
	struct words hosts; /* that have unverified devices */
	struct err err;
};

void
enable_verify_find_guests(struct verify_guests *out, const struct model *m)
{
	FOR_EACH_VM (vm, m) {
		if (vm->ncopies == 0)
			continue;
		words_append(&out->names, vm->name);
		if (out->obstacle.kind == ERR_NONE)
			comeback_check(m, vm, vm->host, COMEBACK_WITH_HOST,
			    &out->obstacle);
	}
}

/* --- The commands --- */

static int
run_here(struct verb_ctx ctx, const struct words *line, struct verb_call *call)
{
	(void)line;
	return verb_dispatch(&ctx, call);
}

/* `words` are the first ones, and end with NULL. `operands` may be NULL. */
static int
run(const struct verb_ctx *ctx, const char *const *words,
    const struct words *operands)
{
	struct verb_call call;
	struct err err;
	struct words line = { 0 };
	int rc;

	while (*words != NULL)
		words_append(&line, *words++);
	for (size_t i = 0; operands != NULL && i < operands->n; i++)
		words_append(&line, operands->v[i]);
	if (parse_line(&call, nouns, &line, &err) == 0)
		rc = forward_command(*ctx, &line, &call, run_here);
	else
		rc = verb_fail(&err);
	verb_call_free(&call);
	words_free(&line);
	return rc;
}

static int
list_hosts(struct verifying *x)
{
	words_free(&x->hosts);
	x->hosts = (struct words){ 0 };
	return hanode_list_unverified(&x->hosts, &x->conf, &x->err);
}

/* For guard's own host, the command ends as soon as a peer has the test. */
static int
verify_host(struct verifying *x, const char *host)
{
	int rc = run(x->ctx,
	    (const char *const[]){
		"fence", "verify", host, "--stuck", "shutdown", NULL },
	    NULL);

	if (rc == 0 && hanode_await_hand_over(&x->conf, host, &x->err) != 0)
		return verb_fail(&x->err);
	return rc;
}

static int
verify_hosts(struct verifying *x)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < x->hosts.n; i++)
		rc = verify_host(x, x->hosts.v[i]);
	if (rc == 0 && list_hosts(x) != 0)
		return verb_fail(&x->err);
	if (rc != 0 || x->hosts.n == 0)
		return rc;
	err_set(&x->err, ERR_FAILED,
	    "the test of the fence device of %s has failed; see journalctl -u "
	    "xendeck-update on the other hosts",
	    x->hosts.v[0]);
	return verb_fail(&x->err);
}

static void
print_restart(const struct words *names)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < names->n; i++) {
		buf_puts(&line, " ");
		quote_argv(&line, (const char *const[]){ names->v[i], NULL });
	}
	fprintf(stderr,
	    "If this is interrupted, start the VMs with: xendeck start%s\n",
	    line.p);
	buf_free(&line);
}

/* A wrong outlet may feed any host. The VMs also start after a failure. */
static int
verify_without_guests(struct verifying *x, const struct verify_guests *g)
{
	int rc, restarted;

	if (g->obstacle.kind != ERR_NONE)
		return verb_fail(&g->obstacle);
	print_restart(&g->names);
	rc =
	    run(x->ctx, (const char *const[]){ "stop", "--", NULL }, &g->names);
	if (rc == ERR_REFUSED)
		return rc;
	if (rc == 0)
		rc = verify_hosts(x);
	restarted = run(x->ctx,
	    (const char *const[]){
		"start", "--if-needed", "--yes", "--", NULL },
	    &g->names);
	return rc != 0 ? rc : restarted;
}

/* --- The question --- */

static bool
has_outlet(const struct words *hosts, const struct conf *conf)
{
	for (size_t i = 0; i < hosts->n; i++) {
		uint32_t host = conf_find_host(conf, hosts->v[i]);

		if (host != CONF_NO_HOST &&
		    mains_has_outlet(&conf->hosts[host]))
			return true;
	}
	return false;
}

static void
print_hosts(const struct words *hosts)
{
	fputc('\n', stderr);
	for (size_t i = 0; i < hosts->n; i++)
		fprintf(stderr, "The fence device of %s is unverified.\n",
		    hosts->v[i]);
}

static void
print_way_on(bool is_armed)
{
	fprintf(stderr,
	    "%s until the devices are verified.\nTo test them, run xendeck ha "
	    "enable at a terminal, or see xendeck help fence verify.\n",
	    is_armed ? "A failover may cut the wrong host" : "HA is not armed");
}

static bool
agrees(bool stops_all)
{
	char line[80];

	fprintf(stderr,
	    "A wrong device would cut the healthy host in a failover. The test "
	    "shuts each\nsuch host down and boots it, after a preview. %s\n"
	    "Verify now? [Y/n] ",
	    stops_all ? "All VMs are down meanwhile." :
			"VMs that cannot migrate\nare down meanwhile.");
	return fgets(line, sizeof line, stdin) != NULL &&
	    strchr("\nyY", line[0]) != NULL;
}

/* `theirs` are the settings that the hosts use. */
static int
offer(struct verifying *x, const struct conf *theirs,
    const struct verify_guests *g)
{
	const uint32_t cluster = conf_ha_cluster(theirs);
	const bool stops_all = g->names.n > 0 && has_outlet(&x->hosts, theirs);
	int rc = 0;

	print_hosts(&x->hosts);
	if (agrees(stops_all))
		rc = stops_all ? verify_without_guests(x, g) : verify_hosts(x);
	if (x->hosts.n == 0 && rc == 0)
		fputs("All fence devices are verified.\n", stderr);
	else if (x->hosts.n > 0)
		print_way_on(cluster != CONF_NO_CLUSTER &&
		    !theirs->clusters[cluster].fence_verified_only);
	return rc;
}

/* Reads the settings that ha enable has saved, and asks the hosts. */
static int
begin(struct verifying *x)
{
	int rc;

	conf_init(&x->conf);
	rc = verb_conf(x->ctx, &x->conf);
	if (rc == 0 && conf_ha_cluster(&x->conf) != CONF_NO_CLUSTER &&
	    list_hosts(x) != 0)
		return verb_fail(&x->err);
	return rc;
}

static void
end(struct verifying *x)
{
	words_free(&x->hosts);
	conf_free(&x->conf);
}

int
enable_verify_prompt(const struct verb_ctx *ctx, const struct verify_guests *g)
{
	struct verifying x = { .ctx = ctx };
	struct conf theirs;
	int rc = begin(&x);

	conf_init(&theirs);
	if (rc == 0 && x.hosts.n > 0) {
		if (conf_self(&x.conf) != CONF_NO_HOST)
			rc = offer(&x, &x.conf, g);
		else if (hahosts_fetch(&theirs, &x.conf, &x.err) == 0)
			rc = offer(&x, &theirs, g);
		else
			rc = verb_fail(&x.err);
	}
	conf_free(&theirs);
	end(&x);
	return rc;
}

void
enable_verify_remind(const struct verb_ctx *ctx)
{
	struct verifying x = { .ctx = ctx };

	if (begin(&x) == 0 && x.hosts.n > 0) {
		print_hosts(&x.hosts);
		print_way_on(false);
	}
	end(&x);
}
