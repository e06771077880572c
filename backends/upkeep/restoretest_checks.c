/* Every check runs inside the test's network, or logs in through it. So the
 * original, which has the same address, can never answer in place of its copy.
 */
#include "backends/upkeep/restoretest_checks.h"

#include <stdlib.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/hostpair.h"
#include "backends/ssh/sshbatch.h"
#include "core/base/globs.h"
#include "core/base/sshopts.h"

enum {
	PING_MS = 5000,
	LOGIN_MS = 30000,
	OUTPUT_MAX = 64 * 1024,
	NOT_FOUND = 127
};

static bool
runs_in_guest(const struct conf_check *c)
{
	return c->type == CHECK_SERVICE || c->run_on == RUN_ON_TARGET;
}

/* A plugin without the address may ask the host about the original. */
static bool
asks_guest(const struct conf_check *c)
{
	return c->type != CHECK_PLUGIN || runs_in_guest(c) ||
	    strstr(c->command, "{address}") != NULL ||
	    strstr(c->command, "{ip}") != NULL;
}

void
restoretest_checks_init(struct restoretest_checks *c, struct taskrun *t)
{
	const struct conf *conf = t->conf;
	uint32_t cluster = conf_find_cluster(conf, t->args.cluster);
	const char *vm = t->args.vm, *usual, *known;

	*c = (struct restoretest_checks){
		.v = arena_array(&t->mem, conf->nchecks + 1, sizeof *c->v)
	};
	restoretest_net_init(&c->net, t);
	if (t->args.test.nics == 0 || cluster == CONF_NO_CLUSTER)
		return;
	usual = c->net.n > 0 ? c->net.guest[0] : vm;
	known = c->net.n > 0 ?
	    usual :
	    restoretest_net_add(&c->net, t->args.test.reported_ip, false);
	for (const struct conf_check *k = conf->checks;
	     k < conf->checks + conf->nchecks; k++) {
		struct testcheck x = { k,
			.login = k->address != NULL ? k->address : usual };

		if (!conf_about(conf, k->cluster, cluster) ||
		    !globs_match(k->vms, vm))
			continue;
		if ((x.address = restoretest_net_add(&c->net, x.login, true)) ==
		    NULL)
			x.address = known;
		if (x.address == NULL || !asks_guest(k))
			x.state = TESTCHECK_UNUSABLE;
		c->v[c->n++] = x;
	}
}

static void
take_result(struct testcheck *x, int status, const char *output)
{
	check_read(&x->last, status, output, strlen(output));
	if (x->last.state <= SERVICE_WARNING)
		x->state = TESTCHECK_ANSWERED;
}

static int
run_on_host(struct testcheck *x, struct restoretest_checks *c,
    const struct checkrun *e, struct err *err)
{
	struct taskrun *t = c->net.t;
	const char *answer = hostcall_with(t, t->args.host,
	    hostpair_join(t, TOOL_ARGV("test_run", t->args.test.vm), e->argv),
	    (struct hostcall_how){ .more_ms = e->timeout_ms }, err);
	char *output;
	long status;

	if (answer == NULL)
		return -1;
	status = strtol(answer, &output, 10);
	if (output == answer || *output != ' ')
		return err_set(err, ERR_FAILED, "the check gave no result");
	take_result(x, (int)status, output + 1);
	if (status == NOT_FOUND) {
		x->state = TESTCHECK_UNUSABLE;
		c->missing = x->conf->name;
	}
	return 0;
}

/* Of two values for an option, ssh takes the first. */
static int
run_in_guest(struct testcheck *x, struct restoretest_net *net,
    const struct checkrun *e, struct err *err)
{
	char *name = arena_strdup(&net->t->mem, x->login), **ssh;
	const struct conf_host login = { .name = name,
		.address = name,
		.user = x->conf->user,
		.ssh_config = x->conf->ssh_config };
	const struct sshbatch how = { SSHBATCH_UNSHARED,
		.options = SSHOPTS_KEEP_KEYS };
	const char *proxy = restoretest_net_proxy(net, x->address, err);
	struct err why = { 0 };
	struct buf out = BUF_INIT(OUTPUT_MAX);
	int status;

	if (proxy == NULL ||
	    (ssh = sshbatch_argv(&login, how, e->argv, err)) == NULL)
		return -1;
	status = tool_status(hostpair_join(net->t, TOOL_ARGV(ssh[0], proxy),
				 (const char *const *)ssh + 1),
	    &out, e->timeout_ms + LOGIN_MS, &why);
	take_result(x, status, out.len > 0 ? out.p : why.msg);
	buf_free(&out);
	argvcopy_free(ssh);
	return tool_check_cancel(err);
}

static int
run(struct testcheck *x, struct restoretest_checks *c, struct err *err)
{
	const struct vmcommand_about about = { c->net.t->args.vm,
		.ip = x->address, .address = x->address };
	struct checkrun *e = checkrun_new(x->conf->timeout_ms);
	struct err why;
	int rc = 0;

	if (check_add_command(e, x->conf, &about, true, &why) != 0)
		x->state = TESTCHECK_UNUSABLE;
	else if (runs_in_guest(x->conf))
		rc = run_in_guest(x, &c->net, e, err);
	else
		rc = run_on_host(x, c, e, err);
	checkrun_free(e);
	return rc;
}

int
restoretest_checks_run(struct restoretest_checks *c, struct err *err)
{
	static const struct conf_check ping = { .type = CHECK_PING,
		.timeout_ms = PING_MS };

	for (struct testcheck *x = c->v; x < c->v + c->n; x++)
		if (x->state == TESTCHECK_OPEN && run(x, c, err) != 0)
			return -1;
	if (c->net.n == 0 || c->missing != NULL ||
	    (c->n > 0 && c->v[c->n - 1].conf == &ping) ||
	    restoretest_checks_find(c, TESTCHECK_OPEN) != NULL ||
	    restoretest_checks_find(c, TESTCHECK_ANSWERED) != NULL)
		return 0;
	c->v[c->n] = (struct testcheck){ &ping, .address = c->net.guest[0] };
	return run(&c->v[c->n++], c, err);
}

const struct testcheck *
restoretest_checks_find(const struct restoretest_checks *c,
    enum testcheck_state state)
{
	for (size_t i = 0; i < c->n; i++)
		if (c->v[i].state == state)
			return &c->v[i];
	return NULL;
}

static const char *
name_of(const struct conf_check *c, struct taskrun *t)
{
	if (c->type == CHECK_TCP)
		return taskrun_text(t, "on port %d", c->port);
	return c->type == CHECK_PING ? "a ping" :
				       taskrun_text(t, "the check %s", c->name);
}

const char *
restoretest_checks_names(const struct restoretest_checks *c,
    enum testcheck_state state)
{
	const char *names = "";

	for (size_t i = 0; i < c->n; i++)
		if (c->v[i].state == state)
			names = taskrun_text(c->net.t, "%s%s%s", names,
			    names[0] != '\0' ? " and " : "",
			    name_of(c->v[i].conf, c->net.t));
	return names;
}
