/* Finds all addresses at which this host can reach a peer, and runs commands
 * over them. A mirror uses the network of the hosts' logins, so both fail
 * together. On any other address, the host must show the key of its usual one.
 */
#include "backends/fence/peer_routes.h"

#include <stdlib.h>

#include "backends/fence/peer_probe.h"
#include "backends/hosts/servercall.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/sshopts.h"
#include "core/base/str.h"

enum { SILENCE_MS = 60000 };

static void
add_address(struct peer_routes *r, const char *address)
{
	if (address == NULL || address[0] == '\0')
		return;
	for (size_t i = 0; i < r->n; i++)
		if (str_same(r->v[i], address))
			return;
	snprintf(r->v[r->n++], PEER_ROUTES_ADDRESS, "%s", address);
}

int
peer_routes_read_nodes(struct nodelist *nodes)
{
	const char *root = getenv("UPDATE_ROOT");
	char *path = x_asprintf("%s/etc/corosync/corosync.conf",
	    root != NULL ? root : "");
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = -1;

	if (files_read(&text, path, NULL) == 0 && text.len > 0)
		rc = nodelist_read(nodes, text.p);
	buf_free(&text);
	x_free(path);
	return rc;
}

void
peer_routes_find(struct peer_routes *r, const struct conf *conf, uint32_t host)
{
	const struct conf_host *h = &conf->hosts[host];
	const struct nodelist_node *node;
	struct nodelist nodes;

	*r = (struct peer_routes){ conf, host, .n = 0 };
	add_address(r, h->address);
	add_address(r, h->migration_address);
	if (peer_routes_read_nodes(&nodes) == 0 &&
	    (node = nodelist_find(&nodes, h->name)) != NULL) {
		add_address(r, node->first);
		add_address(r, node->second);
	}
}

bool
peer_routes_ping(const struct peer_routes *r)
{
	for (size_t i = 0; i < r->n; i++)
		if (peer_probe_ping(r->v[i]))
			return true;
	return false;
}

static void
put_other_address(struct buf *options, const struct peer_routes *r, size_t i)
{
	const struct conf_host *h = &r->conf->hosts[r->host];
	struct arena mem = { NULL };
	const char *known;
	char port[16] = "";
	struct err ignored;

	if (h->port > 0)
		snprintf(port, sizeof port, "-p %d", h->port);
	known = servercall_with(&mem, HOSTEXEC_AT(r->conf, conf_self(r->conf)),
	    TOOL_ARGV("known_name", port, h->address), NULL, 0, &ignored);
	buf_printf(options,
	    SSHOPTS_KEEP_KEYS " -o HostName=%s -o HostKeyAlias=%s", r->v[i],
	    known != NULL ? known : h->address);
	arena_free(&mem);
}

static int
run_at(const struct peer_routes *r, size_t i, const char *const *words,
    struct buf *out, struct err *err)
{
	const struct hostexec to = { r->conf, r->conf->hosts[r->host].name,
		SSHBATCH_UNSHARED };
	struct buf options = BUF_INIT(BUF_UNLIMITED);
	struct tool tool;
	int rc;

	buf_puts(&options, SSHOPTS_URGENT);
	if (i > 0)
		put_other_address(&options, r, i);
	rc = hostexec_start_with(&tool, to, options.p, words, SPAWN_PIPES, err);
	tool.stall_ms = SILENCE_MS;
	if (rc == 0)
		rc = tool_finish(&tool, out, err);
	tool_free(&tool);
	buf_free(&options);
	return rc;
}

/* A ping fails sooner than a login, but a firewall may drop it. */
int
peer_routes_run(const struct peer_routes *r, const char *const *words,
    struct buf *out, struct err *err)
{
	bool tried[PEER_ROUTES_MAX] = { false };

	for (size_t i = 0; i < r->n; i++) {
		tried[i] = peer_probe_ping(r->v[i]);
		if (tried[i] && run_at(r, i, words, out, err) == 0)
			return 0;
	}
	for (size_t i = 0; i < r->n; i++)
		if (!tried[i] && run_at(r, i, words, out, err) == 0)
			return 0;
	return -1;
}
