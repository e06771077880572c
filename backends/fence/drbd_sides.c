/* Reads the state of this host's DRBD resources, and keeps the fence handlers'
 * notes about their peers. Nothing here opens a DRBD device, or takes the lock
 * that `drbdsetup primary` holds while the handler runs. The notes are in /run,
 * as the root disk may be full. DRBD does not report when a link was lost, so a
 * proof is dated by a line of the kernel's log, where each later connection
 * shows. */
#include "backends/fence/drbd_sides.h"

#include <stdlib.h>
#include <unistd.h>

#include "backends/fence/peer_routes.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum { QUERY_MS = 20000 };

static const char *
root(void)
{
	const char *path = getenv("UPDATE_ROOT");

	return path != NULL ? path : "";
}

/* To be freed; or NULL and why. */
static char *
output_of(const char *const *argv, struct err *err)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	char *text = NULL;

	buf_puts(&out, "");
	if (tool_run(argv, NULL, &out, QUERY_MS, err) == 0)
		text = x_strdup(out.p);
	buf_free(&out);
	return text;
}

/* Likewise. Even without a resource, the answer has the line "exists -". */
static char *
read_events(struct err *err)
{
	char *events =
	    output_of(TOOL_ARGV("drbdsetup", "events2", "--now", "all"), err);

	if (events == NULL || events[0] != '\0')
		return events;
	x_free(events);
	err_set(err, ERR_FAILED, "drbdsetup events2 prints nothing");
	return NULL;
}

static bool
is_loaded(void)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "%s/proc/drbd", root());
	return access(path, F_OK) == 0;
}

int
drbd_sides_read(struct fencepeer_side *s, const char *name, struct err *err)
{
	char *events = read_events(err);
	const char *rest = events;

	if (events == NULL)
		return -1;
	while (fencepeer_next_side(s, &rest) && !str_same(s->name, name))
		continue;
	x_free(events);
	return 0;
}

/* --- The peer --- */

static bool
names_host(const char *resource, const struct conf *conf, uint32_t host)
{
	char words[2 * PEER_ROUTES_ADDRESS];
	struct peer_routes routes;

	peer_routes_find(&routes, conf, host);
	for (size_t i = 0; i < routes.n; i++) {
		snprintf(words, sizeof words, " %s:", routes.v[i]);
		if (strstr(resource, words) != NULL)
			return true;
	}
	snprintf(words, sizeof words, "on \"%s\"", conf->hosts[host].name);
	return strstr(resource, words) != NULL;
}

/* Our own files are read directly, as drbdadm fails on a typo in any other. A
 * hand-made resource may have a peer outside the cluster. */
uint32_t
drbd_sides_peer(const struct conf *conf, const char *name)
{
	char *path = x_asprintf("%s/etc/drbd.d/xendeck-%s.res", root(), name);
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	bool ours = files_read(&text, path, NULL) == 0;
	uint32_t named = CONF_NO_HOST, other = CONF_NO_HOST;
	size_t nnamed = 0, nothers = 0;

	if (!ours)
		tool_run(TOOL_ARGV("drbdadm", "dump", name), NULL, &text,
		    QUERY_MS, NULL);
	for (uint32_t i = 0; text.len > 0 && i < conf->nhosts; i++) {
		if (conf->hosts[i].is_self || conf_is_server(conf, i))
			continue;
		other = i;
		nothers++;
		if (names_host(text.p, conf, i)) {
			named = i;
			nnamed++;
		}
	}
	buf_free(&text);
	x_free(path);
	if (nnamed == 1)
		return named;
	return ours && nothers == 1 ? other : CONF_NO_HOST;
}

/* --- Proofs --- */

static char *
last_log_line(void)
{
	char *log = output_of(TOOL_ARGV("dmesg"), NULL), *line;
	const char *last = log;

	if (log == NULL)
		return NULL;
	while (*str_next_line(last) != '\0')
		last = str_next_line(last);
	line = x_strdup(last);
	x_free(log);
	return line;
}

int
drbd_sides_list(struct drbd_sides *l, const struct conf *conf, uint32_t peer,
    struct err *err)
{
	struct fencepeer_side side;
	size_t cap = 0;
	char *events;

	*l = (struct drbd_sides){ .log_line = last_log_line() };
	if ((events = read_events(err)) == NULL)
		return is_loaded() ? -1 : 0;
	for (const char *rest = events; fencepeer_next_side(&side, &rest);) {
		if (drbd_sides_peer(conf, side.name) == peer)
			*X_APPEND(l->v, l->n, cap) = side;
	}
	x_free(events);
	return 0;
}

void
drbd_sides_free(struct drbd_sides *l)
{
	x_free(l->v);
	x_free(l->log_line);
}

const char *
drbd_sides_path(char out[PATH_MAX], const char *name, const char *kind)
{
	snprintf(out, PATH_MAX, "%s/run/xendeck-mirror/%s.%s", root(), name,
	    kind);
	return out;
}

void
drbd_sides_note_off(const struct drbd_sides *l)
{
	char path[PATH_MAX];

	if (l->n == 0 || l->log_line == NULL)
		return;
	snprintf(path, sizeof path, "%s/run/xendeck-mirror", root());
	files_make_directories(path, NULL);
	for (size_t i = 0; i < l->n; i++)
		if (!l->v[i].connected)
			files_write(drbd_sides_path(path, l->v[i].name, "off"),
			    l->log_line, strlen(l->log_line), NULL);
}

bool
drbd_sides_was_off(const char *name)
{
	struct buf line = BUF_INIT(TOOL_OUTPUT_MAX);
	char path[PATH_MAX], *log = NULL;
	bool holds;

	/* An empty line dates nothing, as every log would contain it. */
	if (files_read(&line, drbd_sides_path(path, name, "off"), NULL) == 0 &&
	    line.len > 0)
		log = output_of(TOOL_ARGV("dmesg"), NULL);
	holds = log != NULL && fencepeer_is_apart_since(log, line.p, name);
	x_free(log);
	buf_free(&line);
	return holds;
}

bool
drbd_sides_was_diskless(const char *name)
{
	char *log = output_of(TOOL_ARGV("dmesg"), NULL);
	bool was = log != NULL && fencepeer_was_diskless(log, name);

	x_free(log);
	return was;
}
