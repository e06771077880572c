/* ha-node: the hidden command that Pacemaker, systemd and other hosts run on a
 * host. See share/doc/internals/ha.md. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "tui/cli/verb.h"
#include "tui/cmd/fence/commands.h"
#include "tui/cmd/host/commands.h"
#include "tui/guard/upgrade.h"
#include "tui/session/hanode.h"

struct node {
	struct verb_ctx ctx;
	struct conf conf;
	char **words;                 /* the first is the operation */
	const struct conf_host *host; /* the second, with NEEDS_HOST */
	struct err err;
};

/* Each returns an exit code, or -1 with n->err. */

static int
print_rank(struct node *n)
{
	(void)n;
	printf("%" PRId64 "\n", hanode_rank());
	return 0;
}

static int
print_revision(struct node *n)
{
	(void)n;
	printf("%d\n", HASTACK_REVISION);
	return 0;
}

static int
serve(struct node *n)
{
	return hanode_serve(n->words[1], verb_check_conf, &n->err);
}

static int
serve_images(struct node *n)
{
	return hanode_serve_images(&n->err);
}

/* An older caller gives no operand, and accepts no further line. */
static int
check(struct node *n)
{
	struct buf remarks = BUF_INIT(BUF_UNLIMITED);
	int rc = hanode_check(&n->conf, &remarks, &n->err);

	if (rc == 0)
		printf("works\n%s",
		    n->words[1] != NULL && remarks.len > 0 ? remarks.p : "");
	buf_free(&remarks);
	return rc;
}

static int
prepare(struct node *n)
{
	return hanode_prepare(&n->conf, &n->err);
}

static int
check_ready(struct node *n)
{
	return hanode_check_ready(&n->conf, &n->err);
}

static int
agent(struct node *n)
{
	return hanode_fence(&n->conf, n->words[1], n->words[2], n->words[3],
	    n->words[4], &n->err);
}

static int
begin_cut(struct node *n)
{
	enum { MUST_NOT_CUT = 11 }; /* see fence.sh */

	if (hanode_begin_cut(n->host, n->words[2], &n->err) == 0)
		return 0;
	if (n->err.kind != ERR_REFUSED)
		return -1;
	puts(n->err.msg);
	return MUST_NOT_CUT;
}

static int
end_cut(struct node *n)
{
	hanode_end_cut(n->host, n->words[2], strcmp(n->words[3], "off") == 0);
	return 0;
}

static int
print_cut_age(struct node *n)
{
	printf("%" PRId64 "\n", hanode_cut_age_s(n->host));
	return 0;
}

static int
note_test(struct node *n)
{
	return hanode_note_test(n->host, n->words[2], &n->err) == 0 ?
	    check_ready(n) :
	    -1;
}

static int
print_unverified(struct node *n)
{
	for (size_t i = 0; i < n->conf.nhosts; i++) {
		const struct conf_host *h = &n->conf.hosts[i];

		if (!h->is_self && h->nfences > 0 && !hanode_is_verified(h))
			printf("%s ", h->name);
	}
	putchar('\n');
	return 0;
}

static int
fence_peer(struct node *n)
{
	enum { VERDICTS = 100 }; /* see fence_peer.sh */
	const char *resource = getenv("DRBD_RESOURCE");
	int verdict;

	if (resource == NULL)
		return err_set(&n->err, ERR_USAGE, "missing DRBD_RESOURCE");
	verdict = hanode_fence_peer(&n->conf, resource, &n->err);
	return verdict < 0 ? -1 : VERDICTS + verdict;
}

static int
thaw_here(struct node *n)
{
	return hanode_thaw(&n->conf, n->words[1], false, &n->err);
}

static int
thaw_everywhere(struct node *n)
{
	return hanode_thaw(&n->conf, n->words[1], true, &n->err);
}

static int
restore_quorum(struct node *n)
{
	return hanode_restore_quorum(&n->conf, &n->err);
}

static int
keep_reserve(struct node *n)
{
	(void)n;
	hanode_keep_reserve();
	return 0;
}

static int
switch_plug(struct node *n)
{
	if (n->words[1] != NULL)
		return err_set(&n->err, ERR_USAGE,
		    "fence_plug reads its options from standard input, as "
		    "lines such as action=status and ip=ADDRESS");
	return hanode_run_plug_agent(&n->err);
}

static int
guard(struct node *n)
{
	if (hanode_take_over(&n->conf, &n->err) != 0)
		return -1;
	return verb_guard_run(&n->ctx, GUARD_RESOURCE);
}

/* Without quorum, or while a fence fails, Pacemaker starts no guard. The wait
 * lets a fence succeed, or a switch reboot. */
static int
watch(struct node *n)
{
	enum { LOOK_S = 5, LEAST_S = 30, FENCE_DELAYS = 8 };
	int delay_s =
	    n->conf.clusters[conf_ha_cluster(&n->conf)].fence_delay_ms / 1000;
	int64_t rank = hanode_rank();
	struct upgrade *upgrade;

	if (hanode_watch_quorum(&n->err) != 0)
		return -1;
	upgrade = upgrade_new(n->conf.file);
	for (int silent_s = 0; silent_s < LEAST_S + FENCE_DELAYS * delay_s;) {
		int64_t was = rank;

		sleep(LOOK_S);
		if (upgrade_is_ready(upgrade))
			upgrade_exec(upgrade);
		rank = hanode_rank();
		silent_s =
		    rank != was || hanode_runs_guard() ? 0 : silent_s + LOOK_S;
		if (silent_s > delay_s && hanode_fence_fails(&n->conf))
			break;
	}
	upgrade_free(upgrade);
	hanode_rescue(verb_check_conf);
	return verb_guard_run(&n->ctx, GUARD_STAND_IN);
}

static int
release(struct node *n)
{
	uint32_t cluster = conf_ha_cluster(&n->conf);
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (cluster == CONF_NO_CLUSTER)
		return 0;
	verb_ha_switch(&changes, &n->conf.clusters[cluster], false);
	rc = hanode_save(&n->conf, changes.p, &n->err);
	buf_free(&changes);
	return rc;
}

/* The operator's command has ended long ago. */
static void
raise_alarm(struct node *n, const char *what)
{
	enum { DAY_MS = 86400000 };
	char text[NOTICE_TEXT];
	struct session s;
	struct work *w;

	snprintf(text, sizeof text,
	    "the %s of %s has failed; see journalctl -u xendeck-update on "
	    "%s",
	    what, n->words[1], n->conf.hosts[conf_self(&n->conf)].name);
	if (verb_session(&n->ctx, &s, false) != 0)
		return;
	if ((w = work_open(&s, true, NULL, NULL)) != NULL)
		work_notice(w,
		    &(struct notice){ NOTICE_LOST_JOBS,
			conf_ha_cluster(&s.conf), n->words[1], text,
			loop_wall_ms() + DAY_MS });
	work_close(w);
	session_close(&s);
}

static int
take_guard(struct node *n)
{
	return hanode_fetch_guard(&n->conf, &n->err);
}

/* Takes guard over, and then runs a command about its former host. */
static int
run_with_guard(struct node *n, const struct verb *verb, const char *what)
{
	enum { BUSY_HOSTS_MS = 180000 };
	struct verb_call call;
	size_t argc = 0;
	int rc;

	if (take_guard(n) != 0)
		return -1;
	while (n->words[argc] != NULL)
		argc++;
	n->ctx.timeout_ms = BUSY_HOSTS_MS;
	if ((rc = verb_read(&call, verb, argc - 1, n->words + 1)) == 0)
		rc = verb_dispatch(&n->ctx, &call);
	verb_call_free(&call);
	if (rc != 0)
		raise_alarm(n, what);
	return rc;
}

static int
update(struct node *n)
{
	return run_with_guard(n, &verb_update, "update");
}

static int
remove_host(struct node *n)
{
	return run_with_guard(n, &verb_host_remove, "removal");
}

static int
verify(struct node *n)
{
	return run_with_guard(n, &verb_fence_verify,
	    "test of the fence device");
}

static const struct operation {
	const char *name;
	size_t operands; /* at least */
	enum { NEEDS_NOTHING, NEEDS_SETTINGS, NEEDS_HA, NEEDS_HOST } needs;
	int (*run)(struct node *n);
} operations[] = {
	{ "rank", 0, NEEDS_NOTHING, print_rank },
	{ "revision", 0, NEEDS_NOTHING, print_revision },
	{ "reserve", 0, NEEDS_NOTHING, keep_reserve },
	{ "serve", 1, NEEDS_NOTHING, serve },
	{ "images", 0, NEEDS_NOTHING, serve_images },
	{ "plug", 0, NEEDS_NOTHING, switch_plug },
	{ "release", 0, NEEDS_SETTINGS, release },
	{ "check", 0, NEEDS_HA, check },
	{ "prepare", 0, NEEDS_HA, prepare },
	{ "ready", 0, NEEDS_HA, check_ready },
	{ "agent", 4, NEEDS_HA, agent },
	{ "cut-begin", 2, NEEDS_HOST, begin_cut },
	{ "cut-end", 3, NEEDS_HOST, end_cut },
	{ "cut-age", 1, NEEDS_HOST, print_cut_age },
	{ "tested", 2, NEEDS_HOST, note_test },
	{ "unverified", 0, NEEDS_HA, print_unverified },
	{ "fence-peer", 0, NEEDS_HA, fence_peer },
	{ "has-fence-peer", 0, NEEDS_HA, print_revision },
	{ "thaw", 1, NEEDS_HA, thaw_here },
	{ "down", 1, NEEDS_HA, thaw_everywhere },
	{ "quorum", 0, NEEDS_HA, restore_quorum },
	{ "guard", 0, NEEDS_HA, guard },
	{ "watch", 0, NEEDS_HA, watch },
	{ "take-guard", 0, NEEDS_HA, take_guard },
	{ "update", 1, NEEDS_HA, update },
	{ "verify", 1, NEEDS_HA, verify },
	{ "remove", 1, NEEDS_HA, remove_host },
};

static const struct operation *
find_operation(const char *name)
{
	for (size_t i = 0; i < sizeof operations / sizeof *operations; i++)
		if (strcmp(operations[i].name, name) == 0)
			return &operations[i];
	return NULL;
}

static int
run_operation(const struct operation *op, struct node *n)
{
	int rc = op->needs != NEEDS_NOTHING ? verb_conf(&n->ctx, &n->conf) : 0;

	if (rc != 0)
		return rc;
	if (op->needs >= NEEDS_HA &&
	    (conf_self(&n->conf) == CONF_NO_HOST ||
		conf_ha_cluster(&n->conf) == CONF_NO_CLUSTER))
		return err_set(&n->err, ERR_REFUSED,
		    "HA is switched off in " CONF_HA_FOLDER
		    "; run xendeck ha enable on this host");
	if (op->needs == NEEDS_HOST) {
		uint32_t host = conf_find_host(&n->conf, n->words[1]);

		if (host == CONF_NO_HOST)
			return err_set(&n->err, ERR_USAGE,
			    "there is no host '%.100s'", n->words[1]);
		n->host = &n->conf.hosts[host];
	}
	return op->run(n);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct operation *op =
	    call->args.n > 0 ? find_operation(call->args.v[0]) : NULL;
	struct node n = { *ctx, .words = call->args.v };
	char *file;
	int rc;

	if (op == NULL || call->args.n <= op->operands || ctx->demo ||
	    ctx->read_only)
		return verb_usage(call->verb, "is for xendeck's own use");
	n.ctx.conf_path = file = hanode_file();
	/* A routine check must not undo an edit that is under way. */
	if ((op->needs == NEEDS_HA && op->run != check_ready) ||
	    op->run == begin_cut)
		hanode_rescue(verb_check_conf);
	conf_init(&n.conf);
	if ((rc = run_operation(op, &n)) < 0) {
		fprintf(stderr, "%s\n", n.err.msg);
		rc = ERR_FAILED;
	}
	conf_free(&n.conf);
	x_free(file);
	return rc;
}

const struct verb verb_ha_node = {
	.name = "ha-node",
	.operands = { { "WORD", .type = IS_REPEATED | IS_OPTIONAL } },
	.run = run,
	.raw = true,
	.exact = true,
	.is_local = true,
	.hosts = HOSTS_CONFIGURED,
};
