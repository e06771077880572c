/* backup sheet: prints or saves the emergency sheet, and notes that it exists.
 * It is no job, because the journal would then hold the passphrase. */
#include "tui/cmd/backup/sheet.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/restore/sheet.h"
#include "tui/cli/verb.h"
#include "tui/session/known.h"
#include "tui/session/passphrase.h"
#include "tui/session/work.h"

enum { PLACE_MAX = 200 };

static int
save(const char *path, const char *text, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600),
	    rc = 0;

	if (fd < 0)
		return err_set(err, ERR_FAILED, "cannot create %.300s: %s",
		    path, strerror(errno));
	if (dprintf(fd, "%s", text) < 0 || fsync(fd) != 0) {
		rc = err_set(err, ERR_FAILED, "cannot write %.300s: %s", path,
		    strerror(errno));
		unlink(path);
	} else {
		puts("Saved the emergency sheet. Print it, and keep it in "
		     "another building.");
	}
	close(fd);
	return rc;
}

/* Each cluster gets its own. */
static int
give_out(struct sheet sheet, const char *path, struct err *err)
{
	const struct conf *conf = model_conf(sheet.m);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	buf_puts(&text, "");
	for (; sheet.cluster < conf->nclusters; sheet.cluster++) {
		if (conf->clusters[sheet.cluster].role != ROLE_XEN)
			continue;
		buf_puts(&text, text.len > 0 ? "\n\n" : "");
		sheet_print(&text, &sheet);
	}
	if (path != NULL && !conf->simulated)
		rc = save(path, text.p, err);
	else if (fputs(text.p, stdout) == EOF || fflush(stdout) != 0)
		rc = err_set(err, ERR_FAILED, "cannot print the sheet: %s",
		    strerror(errno));
	buf_free(&text);
	return rc;
}

static int
record(struct sheet sheet, struct session *s, struct err *err)
{
	char stamp[NOTICE_TEXT];
	struct work *w;
	int rc = -1;

	if (s->conf.read_only || s->conf.simulated)
		return 0;
	if ((w = work_open(s, true, NULL, err)) != NULL) {
		for (; sheet.cluster < s->conf.nclusters; sheet.cluster++) {
			const struct notice n =
			    notice_now(s->model, NOTICE_SHEET, sheet.cluster,
				"", sheet_stamp(stamp, &sheet));

			work_notice(w, &n);
		}
		rc = work_await_noted(w, err);
	}
	work_close(w);
	return rc == 0 ?
	    0 :
	    err_prefix(err,
		"the sheet is complete, but status will still ask for one");
}

/* To be freed. */
static char *
default_store(const struct conf *conf)
{
	char *journal = wiring_journal_path(conf, NULL);
	char *store =
	    x_asprintf("%s/backups", journal != NULL ? dirname(journal) : "");

	x_free(journal);
	return store;
}

/* Reads what backup restore --all would read. Returns the error, or NULL. */
static const char *
try_backups(struct session *s)
{
	verb_read_inventory(s,
	    (struct inventory_want){ .parts = WANT_MANIFEST | WANT_ALL });
	return inventory_of(s->model)->error;
}

/* Without a call, it is the offered one. That tries no store, since a new
 * store's server is not set up yet. */
static int
make(struct session *s, const struct verb_call *call)
{
	const char *path = call != NULL ? verb_call_option(call, "--to") : NULL;
	char machine[256] = "", *store;
	struct sheet sheet = { s->model, .machine = machine };
	struct arena mem = { NULL };
	struct err err;
	int rc;

	if (passphrase_give_sheet(&sheet, &mem, &s->conf, &err) != 0) {
		arena_free(&mem);
		return verb_fail(&err);
	}
	sheet.default_store = store = default_store(&s->conf);
	gethostname(machine, sizeof machine - 1);
	session_await(s, NEED_DEFS);
	known_recall_hosts(s);
	if (call != NULL) {
		sheet.kept_at = verb_call_option(call, "--passphrase-at");
		sheet.fault = try_backups(s);
	}
	rc = give_out(sheet, path, &err);
	if (rc == 0 && sheet.fault != NULL)
		rc = err_set(&err, ERR_FAILED,
		    "keep any earlier sheet, because not all backups could be "
		    "read with this one: %s",
		    sheet.fault);
	if (rc == 0)
		rc = record(sheet, s, &err);
	arena_free(&mem);
	x_free(store);
	return rc == 0 ? 0 : verb_fail(&err);
}

void
verb_sheet_offer(const struct verb_ctx *ctx, const struct verb_call *call)
{
	char answer[16];

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) ||
	    verb_call_flag(call, "--yes") || verb_call_flag(call, "--json"))
		return;
	fflush(stdout);
	fputs("Show the emergency sheet now, to print it? [Y/n] ", stderr);
	if (fgets(answer, sizeof answer, stdin) != NULL &&
	    strchr("yY\n", answer[0]) != NULL)
		session_verb(ctx, NULL, make);
	else
		fputs("To print it later, run: xendeck backup sheet\n", stderr);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const char *place = verb_call_option(call, "--passphrase-at");
	char clean[PLACE_MAX + 1];

	if (place != NULL) {
		utf8_clean(clean, sizeof clean, place, strlen(place));
		if (place[0] == '\0' || strcmp(clean, place) != 0)
			return verb_usage(call->verb,
			    "--passphrase-at: expected one line of at most %d "
			    "bytes",
			    PLACE_MAX);
	}
	return session_verb(ctx, call, make);
}

const struct verb verb_backup_sheet = {
	.name = "backup sheet",
	.title = "Print the emergency sheet",
	.options =
	    OPTIONS({ "--to", "FILE", .file = FILE_NEW,
			.help =
			    "save it in a new file that only you can read" },
		{ "--passphrase-at", "TEXT",
		    .help =
			"say where the passphrase is kept, and leave it out" }),
	.help = "print the emergency sheet, with the passphrase",
	.details =
	    "It has all that a stranger needs after a fire: the cluster's "
	    "name, the stores, the passphrase and the commands.",
	.search = "disaster recovery fire paper key",
	.examples =
	    "backup sheet\n"
	    "backup sheet --to sheet.txt --passphrase-at 'the office safe'",
	.run = run,
	.exact = true,
	.spawn = SPAWN_OUTPUT,
	.subjects = FOR_CLUSTER | FOR_BACKUP,
	.rare = true,
};
