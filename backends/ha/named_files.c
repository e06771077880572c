/* Checks that this host could take guard over with all the files that the
 * settings name. Guard copies only those in the cluster's folder. */
#include "backends/ha/named_files.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "backends/hasync/config_files.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/files.h"
#include "backends/step/hostexec.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "core/config/conffiles.h"

enum { LOGIN_MS = 60000 };

struct check {
	struct buf *rows;
	const struct conf *conf;
	bool with_peers;
	struct buf seen; /* the paths so far, each between newlines */
};

static void
report(struct check *c, const struct conffile *f, const char *fault)
{
	char key[CONFKEY_TEXT];

	buf_printf(c->rows,
	    "health\tfile of %s\twarning %s %s. Put it into " CONF_HA_FOLDER
	    ", which all hosts get, and name it there\n",
	    confkey_text(key, &f->key), f->path, fault);
}

/* A peer reports its own missing files, and an unreachable one has an alarm. */
static bool
differs_on(const struct conf *conf, const char *peer, const char *path,
    const char *sum)
{
	struct buf answer = BUF_INIT(TOOL_CAUSE);
	struct err ignored = { 0 };
	struct tool ssh;
	bool differs;
	int rc = hostexec_start(&ssh,
	    (struct hostexec){ conf, peer, SSHBATCH_UNSHARED },
	    TOOL_ARGV("sh", "-c", "cksum <\"$1\"", "xendeck", path),
	    SPAWN_PIPES, &ignored);

	ssh.stall_ms = LOGIN_MS;
	differs = rc == 0 && tool_finish(&ssh, &answer, &ignored) == 0 &&
	    answer.len > 0;
	if (differs) {
		answer.p[strcspn(answer.p, "\n")] = '\0';
		differs = strcmp(answer.p, sum) != 0;
	}
	tool_free(&ssh);
	buf_free(&answer);
	return differs;
}

static void
compare(struct check *c, const struct conffile *f)
{
	const struct conf *conf = c->conf;
	struct buf text = BUF_INIT(CONFIG_FILES_BYTES);
	char sum[CKSUM_TEXT], *fault = NULL;
	bool is_read =
	    buf_puts(&text, "") == 0 && files_read(&text, f->path, NULL) == 0;

	cksum_text(sum, text.p, text.len);
	for (uint32_t i = 0; is_read && fault == NULL && i < conf->nhosts; i++)
		if (!conf->hosts[i].is_self && !conf_is_server(conf, i) &&
		    differs_on(conf, conf->hosts[i].name, f->path, sum))
			fault =
			    x_asprintf("differs on %s", conf->hosts[i].name);
	if (fault != NULL)
		report(c, f, fault);
	x_free(fault);
	buf_free(&text);
}

static bool
is_new(struct check *c, const char *path)
{
	char *line = x_asprintf("\n%s\n", path);
	bool absent = c->seen.len == 0 || strstr(c->seen.p, line) == NULL;

	if (absent)
		buf_puts(&c->seen, line);
	x_free(line);
	return absent;
}

static int
check_file(void *arg, const struct conffile *f)
{
	struct check *c = arg;

	if (f->on_peers &&
	    conf_find_host(c->conf, f->key.name) == conf_self(c->conf))
		return 0;
	if (!is_new(c, f->path))
		return 0;
	if (access(f->path, R_OK) != 0)
		report(c, f, errno == ENOENT ? "is missing" : "is unreadable");
	else if (c->with_peers && !f->may_differ && !f->on_peers &&
	    !config_files_has_path(c->conf, f->path))
		compare(c, f);
	return 0;
}

void
named_files_check(struct buf *rows, const struct conf *conf, bool with_peers)
{
	struct check c = { rows, conf, with_peers, BUF_INIT(BUF_UNLIMITED) };

	conffiles_each(conf, check_file, &c);
	buf_free(&c.seen);
}
