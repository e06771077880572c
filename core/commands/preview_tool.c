/* The command beside a step's words. It is the request's own command or, where
 * that is a script of ours, the one that does the work in it. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/commands/command.h"
#include "core/commands/preview.h"
#include "core/commands/preview_task.h"

enum { TOOL_BYTES = 1 << 16, DOMID_TEXT = 16 };

/* Builds in place of the ID of a domain that earlier steps create. */
static const uint32_t stand_in = REQUEST_LATER_DOMID - 1;

static void
put_word(struct buf *out, const char *word)
{
	char number[DOMID_TEXT];
	const char *const words[] = { word, NULL };

	snprintf(number, sizeof number, "%" PRIu32, stand_in);
	buf_puts(out, out->len > 0 ? " " : "");
	if (strcmp(word, number) == 0)
		buf_puts(out, "DOMID");
	else
		quote_argv(out, words);
}

static void
put_words(struct buf *out, char *const *words)
{
	for (; *words != NULL; words++)
		put_word(out, *words);
}

static void
put_domid(struct buf *out, const struct request *r)
{
	char number[DOMID_TEXT];

	snprintf(number, sizeof number, "%" PRIu32, r->domid);
	put_word(out, number);
}

/* The agents read their action from standard input. */
static void
put_fence(struct buf *out, const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++) {
		buf_puts(out, i > 0 ? ";" : "");
		put_word(out, h->fences[i].agent);
	}
}

/* Most operations of pacemaker.sh edit a copy of the CIB, and push that. */
static const char *
pacemaker_tool(const char *words)
{
	static const char *const tools[][2] = {
		{ "install", "install ..." },
		{ "diff", "crm_simulate ..." },
		{ "cleanup", "crm_resource --cleanup ..." },
		{ "fence", "stonith_admin ..." },
	};

	for (size_t i = 0; i < sizeof tools / sizeof tools[0]; i++)
		if (strncmp(words, tools[i][0], strlen(tools[i][0])) == 0)
			return tools[i][1];
	return "cibadmin --patch ...";
}

/* args: those of the script. A script that only asks or waits has no tool. */
static void
put_scripted(struct buf *out, const struct request *r, char *const *args)
{
	if (r->op == REQ_PACEMAKER || (r->flags & REQUEST_PACEMAKER) != 0) {
		buf_puts(out, pacemaker_tool(r->arg2));
	} else if (r->op == REQ_SAVE || r->op == REQ_DUMP_CORE) {
		put_words(out, args + 2);
		put_word(out, args[0]);
	} else if (r->op == REQ_SHUTDOWN) {
		buf_puts(out, "xl shutdown -F");
		put_domid(out, r);
		if ((r->flags & REQUEST_HARD) != 0) {
			buf_puts(out, "; xl destroy");
			put_domid(out, r);
		}
	} else if (r->op == REQ_SCHED) {
		buf_puts(out, "xl sched-...");
		put_words(out, args);
	} else if (r->op == REQ_DEF_CHECK) {
		buf_puts(out, "xl -N create ...");
	} else if (r->op == REQ_AUTOSTART_OFF || r->op == REQ_AUTOSTART_ON) {
		buf_puts(out, r->arg2 != NULL ? "ln -s ..." : "mv ...");
	} else if (r->op == REQ_HALT_GUESTS) {
		buf_puts(out, "xl shutdown -F ...");
	} else if (r->op == REQ_HALT_TIMER && r->arg != NULL) {
		buf_puts(out, "systemd-run ... true");
	} else if (r->op == REQ_HALT_TIMER || r->op == REQ_HALT_OFF) {
		buf_puts(out, "systemd-run ... poweroff");
	} else if (r->op == REQ_CONNECT && strcmp(r->arg2, "yield") == 0) {
		buf_puts(out, "drbdadm secondary ...");
	} else if (r->op == REQ_CONNECT && strcmp(r->arg2, "single") == 0) {
		buf_puts(out, "drbdadm net-options ...");
	} else if (r->op == REQ_CONNECT && strcmp(r->arg2, "script") == 0) {
		buf_puts(out, "install ... block-drbd");
	} else if (r->op == REQ_CONNECT) {
		buf_puts(out,
		    strncmp(r->arg, "/dev/drbd", strlen("/dev/drbd")) == 0 ?
			"drbdsetup events2 --now all" :
			"iscsiadm ... --login");
	}
}

/* Its options for ssh would fill the line. */
static void
put_migrate(struct buf *out, const struct request *r)
{
	if (r->arg2 != NULL && !request_in_task(r))
		buf_puts(out, "drbdadm net-options ...; ");
	buf_puts(out, "xl migrate ...");
	if ((r->flags & REQUEST_PAUSED) != 0)
		put_word(out, "-p");
	put_domid(out, r);
	put_word(out, (r->flags & REQUEST_CARRIED) != 0 ? "..." : r->arg);
}

static void
put_command(struct buf *out, const struct request *r, const struct conf *conf,
    char *const *argv)
{
	enum { SCRIPT_WORDS = 4 }; /* sh -c SCRIPT NAME */

	if (r->op == REQ_TASK)
		preview_task_tool(out, r);
	else if (r->op == REQ_FENCE && r->body == NULL &&
	    strcmp(r->arg, "confirm") != 0)
		put_fence(out, &conf->hosts[r->host]);
	else if (r->op == REQ_MIGRATE && (r->flags & REQUEST_PACEMAKER) == 0)
		put_migrate(out, r);
	else if (strcmp(argv[0], "sh") == 0)
		put_scripted(out, r, argv + SCRIPT_WORDS);
	else if (!request_is_local(r))
		put_words(out, argv);
}

char *
preview_tool(const struct request *r, const struct conf *conf)
{
	struct request shown = *r;
	struct command c;
	struct buf out = BUF_INIT(TOOL_BYTES);
	struct err err;
	char *text;

	if (r->domid == REQUEST_LATER_DOMID)
		shown.domid = stand_in;
	if (command_build(&c, conf, &shown, &err) != 0)
		return x_asprintf("(%s)", err.msg);
	put_command(&out, &shown, conf, c.argv);
	text = x_strdup(out.len > 0 ? out.p : "");
	buf_free(&out);
	command_free(&c);
	return text;
}
