/* The operator's own commands for a VM: who it is and where is found out, and
 * this process becomes the command, with the terminal and all. What is run is
 * said first: the address in it is what the guest tells. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/safety/safety.h"
#include "core/base/suggest.h"
#include "core/base/units.h"
#include "core/model/vmcommand.h"
#include "tui/cmd/vm/onevm.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_complete.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"

static const struct conf_command *
find(const struct conf *conf, const char *name)
{
	const struct conf_command *c = vmcommand_find(conf, name);
	struct suggest s;
	char hint[200];

	if (c != NULL)
		return c;
	suggest_start(&s, name);
	for (size_t i = 0; i < conf->ncommands; i++)
		suggest_offer(&s, conf->commands[i].name);
	fprintf(stderr, "xendeck: \"commands\" in the configuration has no "
	    "\"%s\"%s\n", name, suggest_text(&s, hint, sizeof hint));
	return NULL;
}

static void
tell(FILE *to, const struct vmcommand *words)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);

	quote_argv(&line, words->argv);
	fprintf(to, "%s\n", line.p != NULL ? line.p : "");
	fflush(to);
	buf_free(&line);
}

static int
become(const struct vmcommand *words)
{
	char *argv[VMCOMMAND_WORDS + 1] = { NULL };

	for (size_t i = 0; i < words->n; i++)
		argv[i] = x_strdup(words->argv[i]);
	fputs("xendeck: ", stderr);
	tell(stderr, words);
	execvp(argv[0], argv);
	fprintf(stderr, "xendeck: %s cannot be run: %s\n", argv[0],
	    strerror(errno));
	for (size_t i = 0; i < words->n; i++)
		x_free(argv[i]);
	return ERR_FAILED;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct conf_command *c;
	const struct vm *vm = NULL;
	struct vmcommand words;
	struct err err = { 0 };
	struct session s;
	struct conf conf;
	int64_t timeout_ms = 0;
	int rc;

	if (verb_call_time(&timeout_ms, call, "--timeout", &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	c = rc == 0 ? find(&conf, call->args.v[0]) : NULL;
	if (c == NULL) {
		conf_free(&conf);
		return rc != 0 ? rc : ERR_USAGE;
	}
	verb_open(ctx, &s, &conf);
	rc = onevm_find(&s, call->args.v[1], timeout_ms, &vm);
	/* What a command does to a VM nobody here knows. */
	if (rc == 0 && safety_writable(&s.conf, vm->cluster, &err) != 0)
		rc = verb_fail(&err);
	if (rc == 0 && vmcommand_of(&words, c, vm, &s.conf, &err) != 0)
		rc = verb_fail(&err);
	session_close(&s);
	if (rc != 0)
		return rc;
	if (!verb_call_flag(call, "--dry-run"))
		return become(&words);
	tell(stdout, &words);
	return 0;
}

const struct verb verb_run = {
	.name = "run",
	.title = "Run a configured command",
	.operands = { { "COMMAND", .type = IS_COMMAND }, OPERAND_VM },
	.options = OPTIONS({ "--dry-run", .help = "only print the command" },
	    OPTION_TIMEOUT),
	.help = "run a configured command for a VM, such as ssh",
	.examples = "run ssh web1",
	.run = run,
	.open = app_lend,
	.line_args = "COMMAND [VM]",
	.complete = command_complete_run,
};
