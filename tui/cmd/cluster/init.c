/* init: connects to hosts and writes a first configuration. It never replaces
 * one. */
#include <stdio.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/call/call.h"
#include "tui/cli/forward.h"
#include "tui/cli/verb.h"
#include "tui/session/adhoc.h"
#include "tui/session/hahosts.h"
#include "tui/session/session.h"
#include "tui/term/jsonout.h"

static int
read_hosts(struct starter *hosts, const struct verb_ctx *ctx,
    const struct verb_call *call, struct err *err)
{
	if (ctx->demo)
		return err_set(err, ERR_USAGE,
		    "the demo needs no configuration");
	if (ctx->hosts != NULL && starter_add(hosts, ctx->hosts, err) != 0)
		return -1;
	for (size_t i = 0; i < call->args.n; i++)
		if (starter_add(hosts, call->args.v[i], err) != 0)
			return -1;
	if (hosts->n == 0 && !adhoc_add_dom0(hosts))
		return err_set(err, ERR_USAGE,
		    "this machine is not a dom0, so name the hosts");
	return 0;
}

static void
describe(struct starter_host *out, const struct host *h)
{
	snprintf(out->comment, sizeof out->comment,
	    "Xen %.40s, CPUs: %d, memory: %lld MiB, running VMs: %u",
	    h->facts.xen_version != NULL ? h->facts.xen_version : "?",
	    h->facts.cpus, (long long)(h->facts.mem_kb / 1024), h->ncopies);
	fprintf(stderr, "%s: %s\n", out->name, out->comment);
}

static void
discover_ha(struct starter *hosts, const struct conf *conf)
{
	size_t members = hahosts_discover(hosts, conf);

	if (hosts->has_ha)
		fputs("HA is on, so commands will run on guard's host.\n",
		    stderr);
	if (members > hosts->n)
		fprintf(stderr,
		    "xendeck: warning: the cluster has %zu hosts. Name them "
		    "all, so that commands work while one is down\n",
		    members);
}

static int
probe(struct starter *hosts, struct verb_ctx ctx)
{
	struct err err = { 0 };
	char *path = adhoc_write(hosts, &err);
	struct session s;
	int rc;

	if (path == NULL)
		return verb_fail(&err);
	ctx.conf_path = path;
	verb_trust_unknown(&ctx);
	rc = verb_session(&ctx, &s, false);
	x_free(path);
	if (rc != 0)
		return rc;
	session_await(&s, NEED_WORD);
	if (session_complain(&s) > 0) {
		fputs("xendeck: no configuration was written\n", stderr);
		if (!isatty(STDIN_FILENO))
			fputs("xendeck: to be asked about an unknown host key, "
			      "run init in a terminal\n",
			    stderr);
		rc = ERR_UNREACHABLE;
	}
	for (uint32_t i = 0; rc == 0 && i < hosts->n; i++) {
		const struct host *h = model_host(s.model, i);

		starter_name(hosts, i, h->facts.hostname);
		describe(&hosts->hosts[i], h);
	}
	if (rc == 0)
		discover_ha(hosts, &s.conf);
	session_close(&s);
	return rc;
}

static int
save(const struct starter *hosts, const char *path, bool dry, bool json)
{
	struct err err = { 0 };
	struct buf text;

	starter_text(&text, hosts);
	if (!dry && adhoc_save(path, hosts, &err) != 0) {
		verb_fail(&err);
	} else if (json) {
		jsonout_open("text", text.p);
		jsonout_member("file", dry ? NULL : path);
		jsonout_close();
	} else if (dry) {
		fputs(text.p, stdout);
	} else {
		printf("Wrote %s. Next, run: xendeck doctor\n", path);
	}
	buf_free(&text);
	return (int)err.kind;
}

static int
init(struct starter *hosts, const struct verb_ctx *ctx,
    const struct verb_call *call)
{
	bool dry = verb_call_option(call, "--dry-run") != NULL;
	char *path = ctx->conf_path != NULL ? x_strdup(ctx->conf_path) :
					      wiring_conf_path();
	int rc = ERR_FAILED;

	if (!dry && access(path, F_OK) == 0)
		fprintf(stderr,
		    "xendeck: %s already exists; use --dry-run, or -c FILE for "
		    "another file\n",
		    path);
	else
		rc = probe(hosts, *ctx);
	if (rc == 0)
		rc = save(hosts, path, dry,
		    verb_call_option(call, "--json") != NULL);
	if (rc == 0 && !dry)
		forward_note_settings(ctx);
	x_free(path);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct starter hosts = { .n = 0 };
	struct err err = { 0 };
	int rc;

	if (read_hosts(&hosts, ctx, call, &err) != 0)
		rc = verb_usage(call->verb, "%s", err.msg);
	else
		rc = init(&hosts, ctx, call);
	starter_free(&hosts);
	return rc;
}

static const struct verb_option options[] = {
	{ "--dry-run", .help = "only print the configuration" },
	{ "--json", .help = "print JSON" },
	{ .name = NULL },
};

const struct verb verb_init = {
	.name = "init",
	.also = ALSO("cluster create"),
	.title = "Write a first configuration",
	.operands = { { "[USER@]HOST[:PORT]",
	    .type = IS_REPEATED | IS_OPTIONAL } },
	.options = options,
	.help = "connect to hosts and write a first configuration",
	.details = "The hosts form one cluster. A user also applies to the "
		   "hosts after it. Without hosts, it configures this dom0. It "
		   "writes ~/.config/xendeck/xendeck.conf, or the file given "
		   "with -c, and never replaces a configuration. If the hosts "
		   "have HA, commands then run on guard's host.",
	.examples = "init root@adler falke",
	.run = run,
	.is_local = true,
	.hosts = HOSTS_OPERANDS,
};
