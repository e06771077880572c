/* Runs borg on the disk's host, so that only new chunks cross the network. The
 * host has no login to the store: its borg talks through our connection to a
 * `borg serve` here, which may only append to this one repository. */
#include "backends/backup/backup_host.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "backends/repository/borgversion.h"
#include "backends/repository/nonce.h"

enum { TICK_MS = 200 };

/* One direction of the relay. */
struct flow {
	int *from, *to; /* -1 once closed */
	char data[65536];
	size_t start, end;
	int64_t bytes; /* read so far */
};

/* As the step that opened the repository has found it. */
static bool
is_encrypted(const struct repository *r)
{
	return repository_read_cache(r, "encrypted") != NULL;
}

/* Whether the host may run borg. The passphrase opens all stores, and only the
 * hosts under ha enable have it already. */
static bool
is_allowed(const struct repository *r, const char *name)
{
	const struct conf *conf = r->t->conf;
	const uint32_t host = conf_find_host(conf, name);

	if (conf->backup_on_host != TRI_AUTO)
		return conf->backup_on_host == TRI_YES;
	return !is_encrypted(r) ||
	    (host != CONF_NO_HOST &&
		conf->hosts[host].cluster == conf_ha_cluster(conf));
}

int
backup_host_is_able(struct repository *r, const struct disk *d, struct err *err)
{
	const char *version;

	if (!is_allowed(r, d->host) || r->location[0] != '/' ||
	    strcmp(d->format, "raw") != 0)
		return 0;
	version =
	    hostcall(r->t, d->host, TOOL_ARGV("borg_version", d->path), err);
	if (version == NULL)
		return -1;
	return borgversion_is_supported(borgversion_parse(version));
}

static struct pollfd
awaited(const struct flow *f)
{
	return f->start < f->end ? (struct pollfd){ *f->to, POLLOUT, 0 } :
				   (struct pollfd){ *f->from, POLLIN, 0 };
}

/* Once the receiver is gone, data is dropped, so that the sender can end. */
static void
advance(struct flow *f)
{
	ssize_t n;

	if (f->start == f->end) {
		n = read(*f->from, f->data, sizeof f->data);
		if (n == 0 || (n < 0 && errno != EAGAIN)) {
			spawn_close_fd(f->from);
			spawn_close_fd(f->to);
		}
		if (n <= 0)
			return;
		f->start = 0;
		f->end = (size_t)n;
		f->bytes += n;
	}
	n = write(*f->to, f->data + f->start, f->end - f->start);
	if (n >= 0)
		f->start += (size_t)n;
	else if (errno != EAGAIN)
		f->start = f->end;
}

/* Until the host closes its output. */
static int
relay(struct tool *host, struct tool *serve, int64_t bytes, int64_t kb_s,
    struct err *err)
{
	struct flow up = { .from = &host->child.out, .to = &serve->child.in };
	struct flow down = { .from = &serve->child.out, .to = &host->child.in };
	int64_t began = tool_now_ms(), active = began, shown = 0, done = 0;

	while (host->child.out >= 0) {
		struct pollfd p[] = { awaited(&up), awaited(&down),
			{ host->child.err, POLLIN, 0 },
			{ serve->child.err, POLLIN, 0 } };

		if (poll(p, 4, TICK_MS) > 0)
			active = tool_now_ms();
		else if (tool_now_ms() - active > TOOL_STALL_MS)
			return err_set(err, ERR_UNREACHABLE,
			    "%s: no progress for %d s", host->name,
			    TOOL_STALL_MS / 1000);
		if (p[0].revents != 0)
			advance(&up);
		if (p[1].revents != 0)
			advance(&down);
		if (p[2].revents != 0) {
			int64_t logged;

			tool_hear(host);
			logged = borg_progress(&host->errors);
			done = logged > done ? logged : done;
		}
		if (p[3].revents != 0)
			tool_hear(serve);
		mover_progress(&shown, done < bytes ? done : bytes, bytes);
		if (tool_check_cancel(err) != 0 ||
		    (kb_s > 0 &&
			mover_throttle(began, up.bytes, kb_s, err) != 0))
			return -1;
	}
	return 0;
}

/* If borg fails, the reader fails with it, so borg's cause comes first. */
static int
finish_host(struct tool *host, const char *path, char sum[CKSUM_TEXT],
    struct err *err)
{
	int rc = tool_finish(host, NULL, err);
	enum borg_fault fault;

	if (rc != 0 &&
	    (borg_explain(host, &fault, err) || host->status < 0 ||
		host->status == 255))
		return -1;
	if (disk_find_sum(sum, host->errors.len > 0 ? host->errors.p : "", path,
		err) != 0)
		return -1;
	return rc;
}

static int
check_length(struct repository *r, const char *archive, const char *path,
    int64_t bytes, const char *sum, struct err *err)
{
	const char *summed = strchr(sum, ' ');
	struct buf out;
	int rc;

	buf_init(&out, 4096);
	rc = repository_run(r, TOOL_ARGV("list", "--format", "{size}", archive),
	    NULL, &out, TOOL_STALL_MS, err);
	if (rc == 0 &&
	    (out.len == 0 || strtoll(out.p, NULL, 10) != bytes ||
		summed == NULL || strtoll(summed, NULL, 10) != bytes))
		rc = err_set(err, ERR_FAILED, "the copy of %s is incomplete",
		    path);
	buf_free(&out);
	return rc;
}

int
backup_host_store(struct repository *r, const struct disk *d, int64_t bytes,
    const char *archive, const char *const *options, char sum[CKSUM_TEXT],
    struct err *err)
{
	const char *secret =
	    taskrun_text(r->t, "%s\n", is_encrypted(r) ? r->passphrase : "");
	char **words = argvcopy_new(TOOL_ARGV("read_into_borg", d->path,
	    archive, "--log-json", "--progress"));
	struct tool host = TOOL_NONE, serve = TOOL_NONE;
	int rc = -1;

	for (; *options != NULL; options++)
		words = argvcopy_add(words, *options);
	if (nonce_raise_stored(r, err) != 0 ||
	    borg_start(&serve, NULL,
		TOOL_ARGV("serve", "--append-only", "--restrict-to-repository",
		    r->location),
		err) != 0 ||
	    hostcall_start(&host, r->t, d->host, (const char *const *)words,
		SPAWN_PIPES, err) != 0 ||
	    tool_write(&host, secret, strlen(secret), err) != 0 ||
	    relay(&host, &serve, bytes, r->t->conf->backup_kb_s, err) != 0 ||
	    finish_host(&host, d->path, sum, err) != 0 ||
	    tool_finish(&serve, NULL, err) != 0)
		goto out;
	rc = check_length(r, archive, d->path, bytes, sum, err);
out:
	tool_free(&serve);
	tool_free(&host);
	argvcopy_free(words);
	return rc;
}
