/* The steps that add a node to Corosync, or remove one. A listed node that is
 * absent costs a vote. So a new one runs before the others learn of it, and one
 * that leaves stops just before they forget it.
 *
 * A pair has a short consensus timeout, and a change of it may reach only one
 * host. So the fence agent's turns are wide from before such a change until
 * both hosts are known to run with the same. */
#include "backends/hasetup/corosync_nodes.h"

#include <string.h>

#include "backends/config/confwrite.h"
#include "backends/hosts/servercall.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/hosts/hacib.h"
#include "core/hosts/hamembers.h"
#include "core/hosts/hostentry.h"

extern const char prune_nodes_sh[];

enum { RETRY_MS = 1000, JOIN_LEAST_MS = 30000, JOIN_TOKENS = 3 };

struct change {
	struct taskrun *t;
	struct err *err;
	struct hastack stack; /* as it will be */
	size_t source;
	const char *text; /* of its corosync.conf */
};

static const char *
name_of(const struct change *c, size_t node)
{
	return hastack_host(&c->stack, node)->name;
}

static int
call(const struct change *c, const char *host, const char *const *words)
{
	return servercall(c->t, host, words, c->err) != NULL ? 0 : -1;
}

static bool
is_down(const struct change *c, const char *host)
{
	return stepcodec_lists(c->t->args.server.down, host);
}

static int
prepare(struct change *c, const struct conf *conf)
{
	struct hastack *h = &c->stack;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (hastack_init(h, conf, c->err) != 0)
		return -1;
	for (size_t i = 0; i < h->n; i++)
		if (!is_down(c, name_of(c, i)) &&
		    servercall_survey(&h->nodes[i], &c->t->mem,
			HOSTEXEC_OF(c->t, name_of(c, i)),
			conf_migration_address(hastack_host(h, (i + 1) % h->n)),
			c->err) != 0)
			return -1;
	c->source = hamembers_source(h);
	rc = hamembers_corosync(&text, h, c->err);
	c->text = arena_strdup(&c->t->mem, text.p);
	buf_free(&text);
	return rc;
}

static int
call_old_nodes(const struct change *c, const char *const *words)
{
	for (size_t i = 0; i < c->stack.n; i++)
		if (!hamembers_is_new(&c->stack, i) &&
		    !is_down(c, name_of(c, i)) &&
		    call(c, name_of(c, i), words) != 0)
			return -1;
	return 0;
}

/* One reload makes all members read their files. */
static int
publish(const struct change *c, const char *text)
{
	if (call_old_nodes(c, TOOL_ARGV("ha_set_nodes", text)) != 0)
		return -1;
	return call_old_nodes(c, TOOL_ARGV("ha_reload"));
}

/* Writes to the CIB what put() makes: hacib_write_turns() or
 * hacib_write_with(). */
static int
write_cib(const struct change *c, enum hacib_turns turns,
    void (*put)(struct buf *, const struct hastack *, enum hacib_turns))
{
	struct buf cib = BUF_INIT(BUF_UNLIMITED);
	int rc;

	put(&cib, &c->stack, turns);
	rc = call(c, name_of(c, c->source), TOOL_ARGV("ha_configure", cib.p));
	buf_free(&cib);
	return rc;
}

static int
configure(const struct change *c)
{
	return write_cib(c, hacib_usual_turns(&c->stack), hacib_write_with);
}

static int
check_turns(const struct change *c, enum hacib_turns turns)
{
	const char *token = servercall(c->t, name_of(c, c->source),
	    TOOL_ARGV("ha_agent_token"), c->err);
	const char *wanted =
	    taskrun_text(c->t, "%d", hacib_token_ms(&c->stack, turns));

	if (token == NULL)
		return -1;
	if (strcmp(token, wanted) != 0)
		return err_set(c->err, ERR_FAILED,
		    "Pacemaker on %s has not taken the fence agent's new "
		    "timing; see journalctl -u pacemaker",
		    name_of(c, c->source));
	return 0;
}

static int
set_turns(const struct change *c, enum hacib_turns turns,
    void (*put)(struct buf *, const struct hastack *, enum hacib_turns))
{
	return write_cib(c, turns, put) == 0 ? check_turns(c, turns) : -1;
}

/* --- Joining --- */

static bool
source_has(const struct change *c, const char *fact)
{
	return c->source < c->stack.n &&
	    server_has(&c->stack.nodes[c->source], "stack", fact);
}

static bool
can_configure(const struct change *c)
{
	return source_has(c, "running") && source_has(c, "revision");
}

static bool
changes_consensus(const struct change *c)
{
	const char *old = c->stack.nodes[c->source].interfaces;

	return (strstr(old, HASTACK_PAIR_LINES) == NULL) !=
	    (strstr(c->text, HASTACK_PAIR_LINES) == NULL);
}

/* Where the turns cannot be widened yet, the plan repeats this step later. */
static void
postpone_short_consensus(struct change *c)
{
	char *text;

	if (c->source == c->stack.n || can_configure(c) ||
	    !changes_consensus(c))
		return;
	text = hamembers_fit_consensus(c->text, false);
	c->text = arena_strdup(&c->t->mem, text);
	x_free(text);
}

static int
start_corosync(const struct change *c)
{
	const char *key = c->source < c->stack.n ?
	    servercall(c->t, name_of(c, c->source), TOOL_ARGV("ha_key"),
		c->err) :
	    servercall(c->t, name_of(c, 0), TOOL_ARGV("ha_new_key"), c->err);

	if (key == NULL)
		return -1;
	for (size_t i = 0; i < c->stack.n; i++)
		if (servercall_with(&c->t->mem,
			HOSTEXEC_OF(c->t, name_of(c, i)),
			TOOL_ARGV("ha_join", c->text,
			    hamembers_is_new(&c->stack, i) ? "new" : "listed"),
			key, strlen(key), c->err) == NULL)
			return -1;
	return 0;
}

static int
await_members(const struct change *c)
{
	int64_t end = tool_now_ms() + JOIN_LEAST_MS +
	    JOIN_TOKENS * (int64_t)hastack_token_ms(&c->stack);
	const char *all = taskrun_text(c->t, "%zu", c->stack.n);

	do {
		const char *count = servercall(c->t, name_of(c, c->source),
		    TOOL_ARGV("ha_members"), c->err);

		if (count != NULL && strcmp(count, all) == 0)
			return 0;
		if (tool_sleep(RETRY_MS, c->err) != 0)
			return -1;
	} while (tool_now_ms() < end);
	return err_set(c->err, ERR_FAILED,
	    "not all hosts have joined. Allow UDP ports 5405 and 5406 between "
	    "them, and see journalctl -u corosync");
}

/* A pair gives its short consensus up before it learns of a third node. */
static int
restore_consensus(const struct change *c)
{
	const char *old = c->stack.nodes[c->source].interfaces;
	char *text = hamembers_fit_consensus(old, false);
	int rc = 0;

	if (c->stack.n > 2 && strcmp(text, old) != 0)
		rc = publish(c, text);
	x_free(text);
	return rc;
}

/* After a failure, the old nodes get their old quorum back. */
static int
extend(const struct change *c)
{
	bool widens = changes_consensus(c) && source_has(c, "revision");
	struct err why;

	if ((!widens ||
		set_turns(c, HACIB_WIDE_TURNS, hacib_write_turns) == 0) &&
	    restore_consensus(c) == 0 && publish(c, c->text) == 0 &&
	    await_members(c) == 0)
		return 0;
	why = *c->err;
	for (size_t i = 0; i < c->stack.n; i++)
		if (hamembers_is_new(&c->stack, i))
			call(c, name_of(c, i), TOOL_ARGV("ha_stop"));
	if (publish(c, c->stack.nodes[c->source].interfaces) == 0 && widens)
		set_turns(c, HACIB_TURNS, hacib_write_turns);
	for (size_t i = 0; i < c->stack.n; i++)
		if (hamembers_is_new(&c->stack, i))
			call_old_nodes(c,
			    TOOL_ARGV("ha_forget_node", name_of(c, i)));
	*c->err = why;
	return -1;
}

static int
start_pacemaker(const struct change *c, bool on_debian_12)
{
	for (size_t i = 0; i < c->stack.n; i++)
		if (hastack_runs_debian_12(&c->stack, i) == on_debian_12 &&
		    call(c, name_of(c, i), TOOL_ARGV("ha_start")) != 0)
			return -1;
	return 0;
}

/* A Pacemaker that began alone could impose its empty CIB on the cluster. */
int
corosync_nodes_step_join(struct taskrun *t, struct err *err)
{
	struct change c = { t, .err = err };

	if (prepare(&c, t->conf) != 0 || hamembers_check(&c.stack, err) != 0)
		return -1;
	postpone_short_consensus(&c);
	if (start_corosync(&c) != 0 ||
	    (c.source < c.stack.n && extend(&c) != 0))
		return -1;
	/* HA counts as armed once Pacemaker runs everywhere, so the fence agent
	 * must have the new hosts by then. It spares them, as they are members.
	 */
	if (can_configure(&c) && configure(&c) != 0)
		return -1;
	/* The older Pacemaker must lead: see backends/ha/mixed_versions.c. */
	return start_pacemaker(&c, true) == 0 ? start_pacemaker(&c, false) : -1;
}

/* --- Leaving --- */

static int
check_rest(const struct change *c)
{
	for (size_t i = 0; i < c->stack.n; i++)
		if (hamembers_is_new(&c->stack, i) ||
		    (!is_down(c, name_of(c, i)) &&
			!server_has(&c->stack.nodes[i], "stack", "quorate")))
			return err_set(c->err, ERR_REFUSED,
			    "Corosync has no quorum on %s; see xendeck ha "
			    "status",
			    name_of(c, i));
	return 0;
}

/* A pair needs its head start before either half can have quorum. */
static int
part(const struct change *c, const char *host)
{
	enum hacib_turns turns =
	    c->stack.n == 2 ? HACIB_WIDE_TURNS : HACIB_NO_TURNS;

	if (check_rest(c) != 0 ||
	    (!is_down(c, host) && call(c, host, TOOL_ARGV("ha_retire")) != 0) ||
	    set_turns(c, turns, hacib_write_with) != 0 ||
	    publish(c, c->text) != 0 || configure(c) != 0)
		return -1;
	return call_old_nodes(c, TOOL_ARGV("ha_forget_node", host));
}

int
corosync_nodes_step_part(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host;
	struct change c = { t, .err = err };
	struct confdraft d;
	struct buf removal = BUF_INIT(BUF_UNLIMITED);
	int rc;

	hostentry_remove(&removal, host);
	rc = confwrite_draft(&d, t->conf, t->conf->stamp, removal.p, err);
	buf_free(&removal);
	if (rc == 0 && (rc = prepare(&c, &d.conf)) == 0)
		rc = part(&c, host);
	confwrite_free(&d);
	return rc;
}

void
corosync_nodes_prune(void)
{
	enum { QUERY_MS = 30000 };

	tool_run(TOOL_ARGV("sh", "-c", prune_nodes_sh), NULL, NULL, QUERY_MS,
	    NULL);
}
