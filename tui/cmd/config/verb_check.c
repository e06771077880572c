/* config check: all errors of a configuration in one run. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/weburl.h"
#include "core/base/words.h"
#include "core/config/conf_print.h"
#include "tui/cli/verb.h"
#include "tui/term/jsonout.h"

static void
print_errors(const struct conf_errors *e)
{
	for (size_t i = 0; i < e->n; i++) {
		jsonout_open("result", "error");
		jsonout_member("file", e->v[i].file);
		jsonout_number("line", e->v[i].line);
		jsonout_member("text", e->v[i].text);
		jsonout_close();
	}
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool json = verb_call_flag(call, "--json");
	struct verb_ctx with = *ctx;
	bool verbose = verb_call_flag(call, "-v");
	struct conf conf;
	int rc;

	if (verbose && json)
		return verb_usage(call->verb, "-v cannot be used with --json");
	if (call->args.n > 0)
		with.conf_path = call->args.v[0];
	with.report = json ? print_errors : NULL;
	conf_init(&conf);
	rc = verb_conf(&with, &conf);
	if (rc == 0 && verbose) {
		char *text = conf_print_text(&conf);

		if (weburl_hide(&text))
			puts("# URLs that end in /... are masked; "
			    "xendeck config get KEY shows one.");
		fputs(text, stdout);
		x_free(text);
	} else if (rc == 0 && json) {
		jsonout_open("result", "ok");
		jsonout_member("file", conf.file);
		jsonout_number("clusters", (int64_t)conf.nclusters);
		jsonout_number("hosts", (int64_t)conf.nhosts);
		jsonout_close();
	} else if (rc == 0) {
		printf("%zu cluster%s, %zu host%s: no errors\n",
		    conf.nclusters, words_plural(conf.nclusters),
		    conf.nhosts, words_plural(conf.nhosts));
	}
	conf_free(&conf);
	return rc;
}

const struct verb verb_config_check = {
	.name = "config check",
	/* The guard of 0.5.0 runs a new program so, before it changes to it. */
	.also = ALSO("check-config"),
	.title = "Check the configuration",
	.operands = { { "FILE", .type = IS_OPTIONAL } },
	.options = OPTIONS(OPTION_JSON,
	    { "-v", .help = "print the configuration with all defaults" }),
	.help = "report all errors in the configuration",
	.examples = "config check\n"
	    "config check -v new.conf",
	.run = run,
	.exact = true,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_OUTPUT,
	.is_local = true,
	.hosts = HOSTS_CONFIGURED,
};
